// Writes Rust statements that use all that a crate offers. They only have to compile, so it doesn't matter which crate or module
// defines an item. Each statement needs no other, so the statements of several releases can be merged.
import { Crate, withoutCrate } from "./crate.mjs";
import { shapeLines } from "./shapes.mjs";
import { implies, signatureOf, traitLines, within } from "./signatures.mjs";
import { NO_GENERICS, Syntax, joinedGenerics, lifetimeNamed, variantOf } from "./syntax.mjs";

/** Traits of the compiler that programs can't name, or hardly ever need. */
const UNRECORDED_TRAITS = /::(Freeze|StructuralPartialEq|TrivialClone|Unpin|UnsafeUnpin|UnwindSafe|RefUnwindSafe)$/;

/**
 * Maps the path of each module and item to its statements. `docs` is rustdoc's JSON of the crate, and then of each crate whose
 * items it passes on. Rustdoc leaves out what is `#[doc(hidden)]`.
 */
export function statementsFor(docs) {
  const crate = new Crate(docs), writer = new Writer(crate), statements = new Map();
  for (const { path, names } of crate.modules) {
    statements.set(path, names.map(([name]) => `{ use ${path}::${name}; }`));
    for (const [name, item] of names.filter(([, { inner }]) => !inner.module)) {
      const key = `${path}::${name}`;
      statements.set(key, [...(statements.get(key) ?? []), ...writer.item(withoutCrate(key), item)]);
    }
  }
  return statements;
}

class Writer {
  #crate;
  #syntax;

  constructor(crate) {
    this.#crate = crate;
    this.#syntax = new Syntax((id) => crate.pathOf(id));
  }

  item(path, item) {
    const [kind, it] = variantOf(item.inner), syntax = this.#syntax, first = this.#crate.pathOf(item.id);
    // An item can have several paths. The members of a type or a trait are named only under the first.
    if (path !== first && it.generics && kind !== "function") {
      const [own, same] = [path, first].map((name) => name + syntax.arguments(it.generics));
      if (kind === "trait") return [`{ trait Is: ${same} {} impl<It: ${own}> Is for It {} }`];
      return [within(syntax, it.generics, `let _: fn(${own}) -> ${same} = |it| it;`, [own])];
    }
    switch (kind) {
      case "function":
      case "constant":
      case "static": return signatureOf(syntax, path, item);
      case "type_alias": return [within(syntax, it.generics, `let _: fn(${path}${syntax.arguments(it.generics)}) -> ${syntax.type(it.type)} = |it| it;`)];
      case "trait": return [...traitLines(syntax, path, item, this.#items(it.items)), ...this.#traitImpls(it.implementations.filter((id) => this.#isForeign(id)))];
      case "struct":
      case "enum": return [...this.#shape(path, item, it.generics), ...this.#members(it.impls), ...this.#traitImpls(it.impls)];
      default: throw new Error(`can't record ${path}, a ${kind}: add that kind to program.mjs`);
    }
  }

  #shape(path, item, generics) {
    const type = path + this.#syntax.arguments(generics), syntax = this.#syntax.withSelf(type);
    return shapeLines(syntax, path, type, item, (ids) => this.#items(ids)).map((line) => within(syntax, generics, line, [type]));
  }

  #members(ids) {
    return this.#impls(ids).filter(({ trait }) => !trait).flatMap(({ type, generics, items }) =>
      this.#items(items).flatMap((item) => signatureOf(this.#syntax.withSelf(type), `${type.replace("<", "::<")}::${item.name}`, item, generics)));
  }

  /** One statement for all traits that a type implements under the same conditions. */
  #traitImpls(ids) {
    const groups = new Map();
    for (const { trait, type, generics, items, blanket_impl, is_negative } of this.#impls(ids)) {
      if (!trait || blanket_impl || is_negative || UNRECORDED_TRAITS.test(this.#crate.pathOf(trait.id))) continue;
      const syntax = this.#syntax.withSelf(type).withElided("'any");
      const types = this.#items(items).filter(({ inner }) => inner.assoc_type).map(({ name, inner }) => `${name} = ${syntax.type(inner.assoc_type.type)}`);
      const bound = syntax.path(trait, types), all = joinedGenerics(generics, bound.includes("'any") && !type.includes("'any") ? lifetimeNamed("'any") : NO_GENERICS);
      const key = implies(syntax, all, type, "");
      // `_` is a trait or a type without a public path.
      if (!/\b_\b/.test(key + bound)) groups.set(key, { syntax, all, type, bounds: [...(groups.get(key)?.bounds ?? []), bound] });
    }
    return [...groups.values()].map(({ syntax, all, type, bounds }) => implies(syntax, all, type, bounds.sort().join(" + ")));
  }

  /** Each `impl` with its `type` in Rust. If it leaves out a lifetime, as in `impl Reader<'_>`, that gets a name. */
  #impls(ids) {
    return this.#items(ids).map(({ inner: { impl } }) => {
      const type = this.#syntax.withElided("'any").type(impl.for);
      // Rustdoc's own `impl` of `Send` and `Sync` lacks the bounds of the type.
      const declared = impl.is_synthetic && variantOf(this.#crate.item(impl.for.resolved_path.id).inner)[1].generics;
      const generics = declared ? joinedGenerics(declared, { ...impl.generics, params: [] }) : impl.generics;
      return { ...impl, type, generics: joinedGenerics(generics, type.includes("'any") ? lifetimeNamed("'any") : NO_GENERICS) };
    });
  }

  /** True if an `impl` is for a type of somebody else. Our own types list theirs. */
  #isForeign(id) {
    return !this.#crate.has(this.#crate.item(id).inner.impl.for.resolved_path?.id);
  }

  #items(ids) {
    return ids.map((id) => this.#crate.item(id));
  }
}
