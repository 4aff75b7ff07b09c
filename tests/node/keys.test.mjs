// `quorate/keys` is the part of the module for hashing and placement.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { named, quorate, thrown } from "./quorate.mjs";

const dist = new URL("../../dist/module/", import.meta.url);
const { exports } = JSON.parse(readFileSync(new URL("package.json", dist)));
const keys = await import(new URL(exports["./keys"].node, dist));

const ring = { scheme: "ring", hash: "murmur3-cassandra" }, nodes = named("a", "b", "c");
const CALLS = {
  hash: { hash: "md5", keys: ["user:42"] },
  owners: { ...ring, nodes, text: "user:42\nü" },
  place: { system: "redis", keys: ["user:42"], nodes: ["a", "b", "c"] },
  systems: undefined,
};

test("it has the functions for hashing and placement, and their types", () => {
  assert.deepEqual(Object.keys(keys).filter((name) => !["default", "initSync"].includes(name)), Object.keys(CALLS));
  const types = readFileSync(new URL(exports["./keys"].types, dist), "utf8");
  for (const name of Object.keys(CALLS)) assert.match(types, new RegExp(`export function ${name}\\(`));
});

test("its answers and errors are those of the whole module", () => {
  for (const [name, options] of Object.entries(CALLS)) assert.deepEqual(keys[name](options), quorate[name](options), name);
  const wrong = { ...ring, hash: "md4", nodes, keys: ["a"] };
  assert.equal(thrown(() => keys.place(wrong)).hint, "md5");
  assert.deepEqual(thrown(() => keys.place(wrong)), thrown(() => quorate.place(wrong)));
});
