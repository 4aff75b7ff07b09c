// Makes each file smaller with Binaryen, in place. Usage: node optimize.mjs <cache folder> <file.wasm>…
//
// Binaryen needs two seconds to start, so one process does many files.
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join, sep } from "node:path";
import { namedBySimilarity } from "./similar.mjs";

// Binaryen warns once per module about the names of labels, which it drops anyway.
const report = console.error;
console.error = (line) => /unknown name subsection/.test(line) || report(line);
const { default: binaryen } = await import("binaryen");

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(0);
// Inlining turns the copies of a generic function into code that is all different, and so compresses worse.
binaryen.setOneCallerInlineMaxSize(0);

// `wasm-opt -O2` first runs some thirty passes over every function, which LLVM has optimized already. These take half its time, and
// the downloads are about 0.1% larger. `-Oz` makes smaller files, but they compress worse.
const ACROSS_CALLS = [
  "duplicate-function-elimination", "remove-unused-module-elements", "dae-optimizing", "inlining", "remove-unused-module-elements",
];
const IN_FUNCTIONS = [
  "remove-unused-names", "remove-unused-brs", "merge-blocks", "optimize-instructions", "simplify-locals-nostructure", "vacuum",
  "coalesce-locals", "reorder-locals", "rse", "vacuum",
];

/**
 * @param {Uint8Array} program
 * @param {string[]} passes
 */
function after(program, passes) {
  const module = binaryen.readBinary(program);
  module.runPasses(passes);
  const functions = Array.from({ length: module.getNumFunctions() }, (_, at) => module.getFunctionByIndex(at));
  const result = { bytes: module.emitBinary(), imported: functions.filter((it) => binaryen.Function.getBody(it) === 0).length };
  module.dispose();
  return result;
}

/** @param {Uint8Array} program */
function optimized(program) {
  const { bytes, imported } = after(program, [...ACROSS_CALLS, ...IN_FUNCTIONS, "reorder-globals", "strip-producers"]);
  return after(namedBySimilarity(bytes, imported), ["reorder-functions-by-name", "strip-target-features"]).bytes;
}

const [cache, ...files] = process.argv.slice(2);
const recipe = ["optimize.mjs", "similar.mjs", "../../node_modules/binaryen/package.json"].map((file) => readFileSync(new URL(file, import.meta.url))).join();
mkdirSync(cache, { recursive: true });
for (const file of files) {
  // The cache has the last result for each file name, followed by a hash of what it was made from.
  const program = readFileSync(file), hash = createHash("sha256").update(recipe).update(program).digest();
  const kept = join(cache, file.split(sep).slice(-3).join("-"));
  let entry = existsSync(kept) ? readFileSync(kept) : Buffer.alloc(0);
  if (!entry.subarray(-hash.length).equals(hash)) {
    entry = Buffer.concat([optimized(program), hash]);
    // Another build may be reading the cache.
    writeFileSync(`${kept}.${process.pid}`, entry);
    renameSync(`${kept}.${process.pid}`, kept);
  }
  writeFileSync(file, entry.subarray(0, -hash.length));
}
