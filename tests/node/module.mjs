// Imports the npm package as Node.js does. Usage: node --test tests/node/module.mjs (after `cargo xtask build`)
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { DIST } from "./dist.mjs";

const dist = new URL("module/", DIST);

// If the module tried to use a page, these would throw.
for (const name of ["document", "window", "localStorage"]) {
  Object.defineProperty(globalThis, name, {
    configurable: true,
    get() {
      throw new Error(`the module touches ${name}`);
    },
  });
}

const quorate = await import(new URL("node.js", dist));

test("init is not needed, but does no harm", async () => {
  const { default: init, quorum } = quorate;
  assert.equal(quorum({ n: 3, w: 2, r: 2 }).strong, true);
  await init();
  assert.equal(quorum({ n: 3, w: 2, r: 1 }).strong, false);
});

test("the version is that of the package", async () => {
  const { version } = JSON.parse(await readFile(new URL("../../package.json", import.meta.url)));
  assert.equal(quorate.version(), version);
});
