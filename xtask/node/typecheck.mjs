// Checks the types of our JavaScript with TypeScript (`checkJs`, `strict`), except in tests and exempt files.
// The command `tsc` would also report errors in every exempt file that a checked file imports, so this uses its API.
import { join } from "node:path";
import ts from "typescript";
import { ROOT, checkedFiles, isTest, runtimeOf } from "./scope.mjs";

/** @type {ts.CompilerOptions} */
const OPTIONS = {
  allowJs: true,
  checkJs: true,
  strict: true,
  noEmit: true,
  target: ts.ScriptTarget.ES2023,
  module: ts.ModuleKind.Preserve,
  moduleDetection: ts.ModuleDetectionKind.Force,
  typeRoots: [join(ROOT, "node_modules/@types")],
};

const GLOBALS = {
  browser: { lib: ["lib.es2023.d.ts", "lib.dom.d.ts", "lib.dom.iterable.d.ts"], types: [] },
  worker: { lib: ["lib.es2023.d.ts", "lib.webworker.d.ts", "lib.webworker.iterable.d.ts"], types: [] },
  node: { lib: ["lib.es2023.d.ts"], types: ["node"] },
};

const sources = checkedFiles().filter((file) => !isTest(file));
const errors = Object.entries(GLOBALS).flatMap(([runtime, globals]) => {
  const files = sources.filter((file) => runtimeOf(file) === runtime).map((file) => join(ROOT, file));
  const program = ts.createProgram(files, { ...OPTIONS, ...globals });
  return files.flatMap((file) => ts.getPreEmitDiagnostics(program, program.getSourceFile(file)));
});

const host = { getCanonicalFileName: String, getCurrentDirectory: () => ROOT, getNewLine: () => "\n" };
console.log(`${ts.formatDiagnostics(errors, host)}TypeScript checked ${sources.length} files. Errors: ${errors.length}.`);
process.exitCode = errors.length ? 1 : 0;
