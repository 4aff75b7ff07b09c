import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import ts from "typescript";

const dist = process.env.QUORATE_DIST ?? fileURLToPath(new URL("../../dist", import.meta.url));

test("TypeScript that uses the deprecated types of version 0.1 compiles", () => {
  const program = ts.createProgram([fileURLToPath(new URL("deprecated-types.ts", import.meta.url))], {
    strict: true,
    noEmit: true,
    target: ts.ScriptTarget.ESNext,
    module: ts.ModuleKind.Preserve,
    paths: { quorate: [`${dist}/module/quorate.d.ts`] },
    types: [],
  });
  const errors = ts.getPreEmitDiagnostics(program).map((error) => ts.flattenDiagnosticMessageText(error.messageText, "\n"));
  assert.deepEqual(errors, []);
});
