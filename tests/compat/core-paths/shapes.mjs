// Statements that compile only while a struct or an enum keeps its fields and variants, and their types.
import { variantOf } from "./syntax.mjs";

const isOpen = ({ attrs }) => attrs.includes("non_exhaustive");

/** `type` is the path with its generic arguments. `items(ids)` looks items up. */
export function shapeLines(syntax, path, type, item, items) {
  const shapeOf = (name, it) => new Shape(syntax, name, it, items);
  if (item.inner.struct) {
    const shape = shapeOf(path, item);
    if (shape.isFull) return [`let _ = |it: &${type}| { let ${shape.pattern()} = it; };`, shape.literal(type)];
    return shape.fields.map((field) => `let _: fn(&${type}) -> *const ${field.type} = |it| &raw const it.${field.name};`);
  }
  const { variants: ids, has_stripped_variants } = item.inner.enum;
  const variants = items(ids).map((variant) => shapeOf(`${path}::${variant.name}`, variant));
  const arms = variants.map((shape) => `${shape.pattern()} => {}`).join(" ");
  const payloads = (shape) => [
    `let _ = |it: &${type}| matches!(it, ${shape.pattern()});`,
    ...shape.fields.map((field) =>
      `let _: fn(&${type}) -> *const ${field.type} = |it| match it { ${shape.path} { ${field.name}: it, .. } => it, _ => todo!() };`),
  ];
  return [
    ...(isOpen(item) || has_stripped_variants ? [] : [`let _ = |it: &${type}| match *it { ${arms} };`]),
    ...variants.flatMap((shape) => (shape.isFull ? shape.literal(type) : payloads(shape))),
  ];
}

/** A struct or a variant. It is full if other crates can name all its fields. */
class Shape {
  #form;

  constructor(syntax, path, item, items) {
    const [form, content] = variantOf(variantOf(item.inner)[1].kind);
    // A private or hidden field of a tuple is null.
    const ids = content?.fields ?? content ?? [];
    this.#form = !content ? "unit" : form === "tuple" ? form : "named";
    this.path = path;
    this.isFull = !isOpen(item) && !content?.has_stripped_fields && !ids.includes(null);
    this.fields = items(ids.filter((id) => id !== null)).map(({ name, inner }) => ({ name, type: syntax.type(inner.struct_field) }));
  }

  pattern() {
    if (!this.isFull) return `${this.path} { .. }`;
    if (this.#form === "unit") return this.path;
    if (this.#form === "tuple") return `${this.path}(${this.fields.map(() => "_").join(", ")})`;
    return `${this.path} { ${this.fields.map(({ name }) => `${name}: _`).join(", ")} }`;
  }

  /** Makes a value from fields of the recorded types. */
  literal(type) {
    if (this.#form === "unit") return `let _: ${type} = ${this.path};`;
    const names = this.fields.map(({ name }) => name).join(", ");
    const maker = this.#form === "tuple" ? this.path : `|${names}| ${this.path} { ${names} }`;
    return `let _: fn(${this.fields.map((field) => field.type).join(", ")}) -> ${type} = ${maker};`;
  }
}
