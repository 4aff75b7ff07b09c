// Statements that compile only while a function, a constant or a trait keeps its signature.
import { NO_GENERICS, joinedGenerics, lifetimeNamed, variantOf } from "./syntax.mjs";

/** Declares the generic parameters that a statement uses. It may assume that the types in `given` are well-formed. */
export function within(syntax, generics, statement, given = []) {
  const parameters = syntax.parameters(generics), inputs = given.map((type) => `_: ${type}`).join(", ");
  return parameters ? `{ fn f${parameters}(${inputs})${syntax.where(generics)} { ${statement} } }` : statement;
}

/** `outer` are the generics of the `impl` or the trait that has the item. */
export function signatureOf(syntax, path, { inner }, outer = NO_GENERICS) {
  const [kind, it] = variantOf(inner);
  if (kind === "function") return functionLines(syntax, path, it, outer);
  const type = syntax.withElided("'static").type(it.type);
  return [within(syntax, outer, kind === "static" ? `let _: &${type} = &${path};` : `let _: ${type} = ${path};`)];
}

function functionLines(syntax, name, { sig, generics: own, header }, outer) {
  const path = name + syntax.turbofish(own), inputs = sig.inputs.map(([, type]) => syntax.type(type));
  // Outside its `impl`, a result that borrows from `self` has to say so.
  const isMethod = sig.inputs[0]?.[0] === "self" && sig.inputs[0][1].borrowed_ref;
  const borrowed = isMethod && (sig.inputs[0][1].borrowed_ref.lifetime ?? "'this");
  const output = (borrowed ? syntax.withElided(borrowed) : syntax).output(sig.output);
  const borrows = output.includes("'this");
  if (borrows) inputs[0] = inputs[0].replace("&", "&'this ");

  const generics = joinedGenerics(outer, own);
  const pointer = `let _: ${borrows ? "for<'this> " : ""}fn(${inputs.join(", ")})${output} = ${path};`;
  const hasLifetime = generics.params.some(({ kind }) => kind.lifetime);
  const exact = within(syntax, generics, pointer, hasLifetime ? inputs.filter((input) => /'(?!this|_)/.test(input)).map((input) => input.replace("'this ", "")) : []);

  // A function pointer can't say `impl`, `async` or `const`, so such a function is called by one with the same signature.
  const all = joinedGenerics(generics, borrows ? lifetimeNamed("'this") : NO_GENERICS);
  const head = `${header.is_const ? "const " : ""}${header.is_async ? "async " : ""}fn f${syntax.parameters(all)}`;
  const call = `${path}(${inputs.map((_, at) => `a${at}`).join(", ")})${header.is_async ? ".await" : ""}`;
  const caller = `{ ${head}(${inputs.map((type, at) => `a${at}: ${type}`).join(", ")})${output}${syntax.where(all)} { ${call} } }`;
  if (header.is_async || /\bimpl /.test(pointer)) return [caller];
  return header.is_const ? [exact, caller] : [exact];
}

/** An implementation with only the required items, which a new one or a new supertrait breaks, and then each item's signature. */
export function traitLines(syntax, path, { id, inner: { trait } }, items) {
  const bound = path + syntax.arguments(trait.generics);
  const parameter = { name: "It", kind: { type: { bounds: [{ trait_bound: { trait: { id, args: passedOn(trait.generics) }, generic_params: [] } }] } } };
  const generics = joinedGenerics(trait.generics, { ...NO_GENERICS, params: [parameter] });
  const supertraits = { params: [], where_predicates: [{ bound_predicate: { type: { generic: "Self" }, bounds: trait.bounds, generic_params: [] } }] };
  const required = items.flatMap(({ name, inner }) => {
    const [kind, it] = variantOf(inner);
    if (kind === "assoc_type") return `type ${name} = It::${name};`;
    if (kind === "assoc_const") return it.value ? [] : `const ${name}: ${syntax.type(it.type)} = todo!();`;
    const inputs = it.sig.inputs.map(([input, type]) => `${input === "self" ? input : "_"}: ${syntax.type(type)}`);
    const head = `${it.header.is_async ? "async " : ""}fn ${name}${syntax.parameters(it.generics)}(${inputs.join(", ")})`;
    return it.has_body ? [] : `${head}${syntax.output(it.sig.output)}${syntax.where(it.generics)} { todo!() }`;
  });
  const where = syntax.where(trait.bounds.length ? joinedGenerics(generics, supertraits) : generics);
  const isObject = trait.is_dyn_compatible && !items.some(({ inner }) => inner.assoc_type);
  return [
    `{ struct Own<It>(It); impl${syntax.parameters(generics)} ${bound} for Own<It>${where} { ${required.join(" ")} } }`,
    ...(trait.bounds.length ? [implies(syntax, generics, "It", syntax.withSelf("It").bounds(trait.bounds))] : []),
    ...(isObject ? [within(syntax, trait.generics, `let _: &dyn ${bound};`)] : []),
    ...items.flatMap((item) => {
      const member = `<It as ${bound}>::${item.name}`, bounds = item.inner.assoc_type?.bounds;
      if (!bounds) return signatureOf(syntax.withSelf("It"), member, item, generics);
      return bounds.length ? implies(syntax, generics, member, syntax.bounds(bounds)) : [];
    }),
  ];
}

/** Compiles if the type has these bounds. */
export function implies(syntax, generics, type, bounds) {
  const parameters = syntax.parameters(generics), where = syntax.where(generics);
  return `{ trait Is${parameters}: ${bounds}${where} {} impl${parameters} Is${syntax.arguments(generics)} for ${type}${where} {} }`;
}

const passedOn = ({ params }) =>
  ({ angle_bracketed: { args: params.map(({ name, kind }) => (kind.lifetime ? { lifetime: name } : { type: { generic: name } })) } });
