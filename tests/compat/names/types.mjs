// The names in quorate.d.ts, as TypeScript sees them. A type may become an alias or inherit its members.
import ts from "typescript";

export function typeNames(site) {
  const file = site.path("module/quorate.d.ts");
  const program = ts.createProgram([file], { strict: true, lib: ["lib.es2022.d.ts"], types: [] });
  const checker = program.getTypeChecker();
  const source = program.getSourceFile(file);
  const exported = source ? checker.getExportsOfModule(checker.getSymbolAtLocation(source)) : [];
  const declared = (flag) => exported.filter(({ flags }) => flags & flag);
  // wasm-bindgen lists the raw exports of the WebAssembly in `InitOutput`. They are not for programs.
  const types = declared(ts.SymbolFlags.Type);
  const open = types.filter(({ name }) => name !== "InitOutput");
  return {
    "declared function": declared(ts.SymbolFlags.Function).map(({ name }) => name).sort(),
    "type": types.map(({ name }) => name).sort(),
    "member of a type": open.flatMap((symbol) => members(checker, symbol)).sort(),
  };
}

/** The fields of an object, as `Node.id`, and the words of a union, as `HashName 'md5'`. */
function members(checker, symbol) {
  const type = checker.getDeclaredTypeOfSymbol(symbol);
  const isOurs = ({ declarations = [] }) => declarations.some((it) => !it.getSourceFile().fileName.includes("/typescript/lib/"));
  const names = (type.isUnion() ? type.types : [type]).flatMap((variant) => {
    if (variant.isStringLiteral()) return [`${symbol.name} '${variant.value}'`];
    return variant.getProperties().filter(isOurs).map(({ name }) => `${symbol.name}.${name}`);
  });
  return [...new Set(names)];
}
