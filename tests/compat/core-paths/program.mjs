// Writes a Rust program that names every public path of a crate: modules, types, traits, functions, constants, variants,
// methods and fields. The program only has to compile, so it doesn't matter which crate or module defines an item.
import { Crate } from "./crate.mjs";
import { Syntax, variantOf } from "./syntax.mjs";

/** `docs` is rustdoc's JSON of the crate, and then of each crate whose items it passes on. */
export function programFor(docs) {
  const crate = new Crate(docs);
  const writer = new Writer(crate);
  return crate.modules.map((module) => writer.module(module)).join("\n");
}

class Writer {
  #crate;
  #syntax;

  constructor(crate) {
    this.#crate = crate;
    this.#syntax = new Syntax((id) => crate.pathOf(id));
  }

  module({ path, names }) {
    const imports = [...new Set(names.map(([name]) => name))].map((name) => `use ${path}::${name};`);
    // An item can have several paths. Its members are named only under the first.
    const own = names.filter(([name, { id }]) => this.#crate.pathOf(id) === `${path}::${name}`);
    const lines = [...imports, ...own.flatMap(([name, item]) => this.#members(name, item))];
    return `const _: () = {\n${lines.map((line) => `    ${line}\n`).join("")}};\n`;
  }

  #members(name, item) {
    const [kind, it] = variantOf(item.inner);
    if (kind === "trait") return this.#traitMembers(name, it);
    if (kind !== "struct" && kind !== "enum") return [];
    const variants = this.#items(it.variants ?? []).map((variant) => [`${name}::${variant.name}`, variant.inner.variant]);
    const shapes = kind === "enum" ? variants : [[name, it]].filter(() => this.#fields(it).length);
    const matches = shapes.map(([path, shape]) => `matches!(it, ${this.#pattern(path, shape)});`);
    const input = `it: &${name}${this.#syntax.arguments(it.generics.params)}`;
    const inherent = this.#items(it.impls).map(({ inner }) => inner.impl).filter(({ trait }) => !trait);
    return [
      ...this.#function(`${name}_shape`, it.generics, [input], matches),
      ...inherent.flatMap((impl, at) => this.#implMembers(`${name}_impl${at || ""}`, name, impl)),
    ];
  }

  /** `Name { field: _, .. }` fits structs and variants of all three forms, and allows further fields. */
  #pattern(path, shape) {
    return `${path} { ${this.#fields(shape).map(({ name }) => `${name}: _, `).join("")}.. }`;
  }

  #fields({ kind }) {
    const [, content] = variantOf(kind);
    // A private field of a tuple is null.
    return this.#items((content?.fields ?? content ?? []).filter((id) => id !== null));
  }

  #implMembers(label, name, { generics, items, for: type }) {
    const owner = this.#syntax.type(type).replace(/^[\w:]+/, name).replace("<", "::<");
    return this.#associated(label, owner, generics, this.#items(items));
  }

  /** Names the members of a trait through `It`, a type parameter that implements it. */
  #traitMembers(name, { generics, items }) {
    const bounded = `It: ${name}${this.#syntax.arguments(generics.params)}`;
    const params = [...generics.params, { name: bounded, kind: { type: { bounds: [] } } }];
    return this.#associated(`${name}_items`, "It", { ...generics, params }, this.#items(items));
  }

  /** Names the methods, constants and types of `owner`. */
  #associated(label, owner, generics, items) {
    const named = ({ name, inner }) => (inner.assoc_type ? `let _: ${owner}::${name};` : `${owner}::${name};`);
    return [
      ...this.#function(label, generics, [], items.filter((item) => !isGenericMethod(item)).map(named)),
      ...items.filter(isGenericMethod).flatMap((method) => this.#call(`${label}_${method.name}`, owner, generics, method)),
    ];
  }

  /** The compiler accepts a generic method only if it can infer the types, so the method is called, and not just named. */
  #call(label, owner, outer, { name, inner }) {
    const { generics: own, sig } = inner.function;
    const hasImpl = (type) => JSON.stringify(type).includes('"impl_trait"');
    const inputs = sig.inputs.filter(([, type]) => hasImpl(type)).map(([input, type]) => `${input}: ${this.#syntax.type(type)}`);
    const values = sig.inputs.map(([input, type]) => (hasImpl(type) ? input : "todo!()"));
    const method = name + this.#syntax.arguments(own.params).replace("<", "::<");
    const generics = {
      params: [...outer.params, ...own.params],
      where_predicates: [...outer.where_predicates, ...own.where_predicates],
    };
    return this.#function(label, generics, inputs, [`${owner}::${method}(${values.join(", ")});`]);
  }

  #function(name, { params, where_predicates }, inputs, statements) {
    if (!statements.length) return [];
    const head = `fn ${name}${this.#syntax.parameters(params)}(${inputs.join(", ")})${this.#syntax.where(where_predicates)}`;
    return [`${head} {`, ...statements.map((statement) => `    ${statement}`), "}"];
  }

  #items(ids) {
    return ids.map((id) => this.#crate.item(id));
  }
}

function isGenericMethod({ inner }) {
  const generics = inner.function?.generics;
  return generics && (generics.params.some(({ kind }) => kind.type) || generics.where_predicates.length > 0);
}
