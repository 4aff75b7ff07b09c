import assert from "node:assert/strict";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import ts from "typescript";
import { DIST } from "./dist.mjs";

test("strict TypeScript accepts the generated types", () => {
  const types = fileURLToPath(new URL("module/quorate.d.ts", DIST));
  const program = ts.createProgram([types], { strict: true, noEmit: true, target: ts.ScriptTarget.ESNext, types: [] });
  const errors = ts.getPreEmitDiagnostics(program).map((error) => ts.flattenDiagnosticMessageText(error.messageText, "\n"));
  assert.deepEqual(errors, []);
});
