// Writes types and generic parameters from rustdoc's JSON as Rust. It knows only the forms that our generic items use, and
// throws for any other.

/** Rustdoc writes an enum as an object with one member. Returns `[variant, content]`. */
export const variantOf = (value) => (typeof value === "string" ? [value] : Object.entries(value)[0]);

const angled = (list) => (list.length ? `<${list.join(", ")}>` : "");

export class Syntax {
  #pathOf;

  /** `pathOf(id)` gives the path by which other crates name an item. */
  constructor(pathOf) {
    this.#pathOf = pathOf;
  }

  type(type) {
    const [kind, it] = variantOf(type);
    switch (kind) {
      case "primitive":
      case "generic": return it;
      case "tuple": return `(${this.#types(it)})`;
      case "slice": return `[${this.type(it)}]`;
      case "borrowed_ref": return this.#reference(it);
      case "resolved_path": return this.#path(it);
      case "impl_trait": return `impl ${this.#bounds(it)}`;
      default: throw new Error(`can't write a type of the kind ${kind}: add it to syntax.mjs`);
    }
  }

  /** Declares generic parameters: `<'a, T: Ord>`. */
  parameters(parameters) {
    const declared = ({ name, kind }) => (kind.type?.bounds.length ? `${name}: ${this.#bounds(kind.type.bounds)}` : name);
    const lifetimes = parameters.filter(({ kind }) => kind.lifetime);
    return angled([...lifetimes, ...parameters.filter(isNamedType)].map(declared));
  }

  /** Passes generic parameters on: `<T>`. The compiler infers lifetimes. */
  arguments(parameters) {
    return angled(parameters.filter(isNamedType).map(({ name }) => name));
  }

  /** The `where` clause with a space before it, or nothing. */
  where(predicates) {
    const written = predicates.map(({ bound_predicate: it }) => `${this.type(it.type)}: ${this.#bounds(it.bounds)}`);
    return written.length ? ` where ${written.join(", ")}` : "";
  }

  #reference({ lifetime, is_mutable, type }) {
    const target = type.impl_trait ? `(${this.type(type)})` : this.type(type);
    return `&${lifetime ? `${lifetime} ` : ""}${is_mutable ? "mut " : ""}${target}`;
  }

  #types(types) {
    return types.map((type) => this.type(type)).join(", ");
  }

  #bounds(bounds) {
    const bound = ({ trait_bound: { trait, modifier } }) => `${modifier === "maybe" ? "?" : ""}${this.#path(trait)}`;
    return bounds.map(bound).join(" + ");
  }

  #path({ id, args }) {
    const path = this.#pathOf(id);
    if (args?.parenthesized) {
      const { inputs, output } = args.parenthesized;
      return `${path}(${this.#types(inputs)})${output ? ` -> ${this.type(output)}` : ""}`;
    }
    const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
    const types = given.filter(({ type }) => type).map(({ type }) => this.type(type));
    const equalities = constraints.map(({ name, binding }) => `${name} = ${this.type(binding.equality.type)}`);
    return path + angled([...types, ...equalities]);
  }
}

/** Rustdoc lists each `impl Trait` among the arguments as a synthetic parameter. */
const isNamedType = ({ kind }) => kind.type && !kind.type.is_synthetic;
