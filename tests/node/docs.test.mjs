// Runs the examples in docs/javascript.md. The text after each arrow must be the result of the line.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";
import { DIST } from "./dist.mjs";

const guide = await readFile(new URL("../../docs/javascript.md", import.meta.url), "utf8");
const types = await readFile(new URL("module/quorate.d.ts", DIST), "utf8");
const functions = Object.keys(quorate).filter((name) => /^[a-z]+$|Cluster$|Config$|Keys$|Text$/.test(name) && name !== "default");

for (const [, title, example] of guide.matchAll(/^## ([^\n]+)\n(?:(?!^## ).)*?^```js\n(.*?)^```/gms)) {
  test(`guide: ${title}`, () => {
    const program = example.replace(/^(.*) \/\/ → (.*)$/gm, "assert.deepEqual($1, $2);");
    assert.match(program, /assert/);
    new Function("assert", "thrown", ...functions, program)(assert, thrown, ...functions.map((name) => quorate[name]));
  });
}

test("docs/javascript.md and the types name every function", () => {
  assert.ok(functions.length > 15);
  for (const name of functions.filter((name) => name !== "version")) {
    assert.match(types, new RegExp(`^export function ${name}\\(`, "m"));
    assert.ok(guide.includes(`\`${name}\``), name);
  }
});
