// The checks in tests/everywhere, as WebAssembly in Node.js.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInThisContext } from "node:vm";

const read = (path) => readFileSync(new URL(path, import.meta.url));

test("results are the same as in native code", async () => {
  const run = runInThisContext(read("../everywhere/run.js").toString());
  const { passed, failed } = await run(read("../../target/everywhere.wasm"));
  assert.deepEqual(failed, [], "a result depends on the machine: look for std's floats, usize or HashMap behind it");
  assert.equal(passed.length, read("../everywhere/lib.rs").toString().match(/^fn \w+_everywhere\(/gm).length);
});
