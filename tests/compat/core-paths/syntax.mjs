// Writes types and generic parameters from rustdoc's JSON as Rust. It throws for a form that it doesn't know.

/** Rustdoc writes an enum as an object with one member. Returns `[variant, content]`. */
export const variantOf = (value) => (typeof value === "string" ? [value] : Object.entries(value)[0]);

const angled = (list) => (list.length ? `<${list.join(", ")}>` : "");

export const NO_GENERICS = { params: [], where_predicates: [] };

export const joinedGenerics = (...all) => ({
  params: all.flatMap(({ params }) => params),
  where_predicates: all.flatMap(({ where_predicates }) => where_predicates),
});

/** Generics that declare one lifetime. */
export const lifetimeNamed = (name) => ({ ...NO_GENERICS, params: [{ name, kind: { lifetime: { outlives: [] } } }] });

export class Syntax {
  #pathOf;
  #self;
  #elided;

  /**
   * `pathOf(id)` gives the path by which other crates name an item, if they can. `self` is written for `Self`, and `elided` for
   * a lifetime that the source leaves out.
   */
  constructor(pathOf, self = "Self", elided = "'_") {
    this.#pathOf = pathOf;
    this.#self = self;
    this.#elided = elided;
  }

  withSelf(self) {
    return new Syntax(this.#pathOf, self, this.#elided);
  }

  withElided(lifetime) {
    return new Syntax(this.#pathOf, this.#self, lifetime);
  }

  /** A type without a public path is written as `_`. */
  type(type) {
    const [kind, it] = variantOf(type);
    switch (kind) {
      case "primitive": return it === "never" ? "!" : it;
      case "generic": return it === "Self" ? this.#self : it;
      case "tuple": return `(${this.#types(it)}${it.length === 1 ? "," : ""})`;
      case "slice": return `[${this.type(it)}]`;
      case "array": return `[${this.type(it.type)}; ${it.len}]`;
      case "borrowed_ref": return this.#reference(it);
      case "resolved_path": return this.path(it);
      case "qualified_path": return `<${this.type(it.self_type)} as ${this.path(it.trait)}>::${it.name}`;
      case "impl_trait": return `impl ${this.bounds(it)}`;
      case "dyn_trait": return `dyn ${[...it.traits.map((one) => this.#trait(one)), ...(it.lifetime ? [this.#lifetime(it.lifetime)] : [])].join(" + ")}`;
      case "function_pointer": return `${this.#binder(it.generic_params)}fn${this.#call(it.sig.inputs.map(([, input]) => input), it.sig.output)}`;
      default: throw new Error(`can't write a type of the kind ${kind}: add it to syntax.mjs`);
    }
  }

  /** The arrow and the type of a result, or nothing. */
  output(type) {
    return type ? ` -> ${this.type(type)}` : "";
  }

  /** Declares generic parameters: `<'a, T: Ord>`. */
  parameters({ params }) {
    const declared = ({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.lifetime ? kind.lifetime.outlives.join(" + ") : this.bounds(kind.type.bounds);
      return bounds ? `${name}: ${bounds}` : name;
    };
    return angled(inOrder(params).map(declared));
  }

  /** Passes generic parameters on: `<'a, T>`. */
  arguments({ params }) {
    return angled(inOrder(params).map(({ name }) => name));
  }

  /** Passes them to a function: `::<T>`. The compiler infers lifetimes. */
  turbofish({ params }) {
    return this.arguments({ params: params.filter(({ kind }) => !kind.lifetime) }).replace("<", "::<");
  }

  /** The `where` clause with a space before it, or nothing. */
  where({ where_predicates }) {
    const written = where_predicates.map(({ bound_predicate: it, lifetime_predicate: outliving }) =>
      (it ? `${this.#binder(it.generic_params)}${this.type(it.type)}: ${this.bounds(it.bounds)}` : `${outliving.lifetime}: ${outliving.outlives.join(" + ")}`));
    return written.length ? ` where ${written.join(", ")}` : "";
  }

  bounds(bounds) {
    const bound = ({ trait_bound, outlives, use }) => {
      if (use) return `use<${use.map(({ lifetime, param }) => param ?? this.#lifetime(lifetime)).join(", ")}>`;
      return outlives ? this.#lifetime(outlives) : this.#trait(trait_bound);
    };
    return bounds.map(bound).join(" + ");
  }

  /** `more` are further arguments, such as `Item = u8`. */
  path({ id, args }, more = []) {
    const path = this.#pathOf(id);
    if (!path) return "_";
    if (args?.parenthesized) return path + this.#call(args.parenthesized.inputs, args.parenthesized.output);
    const { args: given = [], constraints = [] } = args?.angle_bracketed ?? {};
    const argument = (it) => (it.type ? this.type(it.type) : it.const?.expr ?? this.#lifetime(it.lifetime));
    const constraint = ({ name, binding }) =>
      (binding.equality ? `${name} = ${this.type(binding.equality.type)}` : `${name}: ${this.bounds(binding.constraint)}`);
    return path + angled([...given.map(argument), ...constraints.map(constraint), ...more]);
  }

  #trait({ trait, modifier, generic_params }) {
    return `${this.#binder(generic_params)}${modifier === "maybe" ? "?" : ""}${this.path(trait)}`;
  }

  #binder(params) {
    return params.length ? `for${this.parameters({ params })} ` : "";
  }

  /** Lifetimes that are left out here belong to this call. */
  #call(inputs, output) {
    const inner = this.withElided("'_");
    return `(${inner.#types(inputs)})${inner.output(output)}`;
  }

  #lifetime(name) {
    return !name || name === "'_" ? this.#elided : name;
  }

  #reference({ lifetime, is_mutable, type }) {
    const target = type.impl_trait || type.dyn_trait ? `(${this.type(type)})` : this.type(type);
    return `&${`${this.#lifetime(lifetime)} `.replace("'_ ", "")}${is_mutable ? "mut " : ""}${target}`;
  }

  #types(types) {
    return types.map((type) => this.type(type)).join(", ");
  }
}

/** Lifetimes come first. Rustdoc also lists each `impl Trait` among the inputs, as a synthetic parameter. */
const inOrder = (params) => [
  ...params.filter(({ kind }) => kind.lifetime),
  ...params.filter(({ kind }) => !kind.lifetime && !kind.type?.is_synthetic),
];
