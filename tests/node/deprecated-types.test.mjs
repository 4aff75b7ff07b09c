import assert from "node:assert/strict";
import { test } from "node:test";
import { typeErrors } from "../../xtask/node/typescript.mjs";

test("TypeScript that uses the deprecated types of version 0.1 compiles", () => {
  assert.deepEqual(typeErrors(["tests/node/deprecated-types.ts"], ["--target", "esnext", "--module", "preserve"]), []);
});
