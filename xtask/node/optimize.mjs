// Does the work of `wasm-opt -O2` for each file, in place. Usage: node optimize.mjs <file.wasm>…
//
// Binaryen needs two seconds to start, and the page has hundreds of modules, so one process does them all. `-Oz` makes smaller files,
// but they compress worse.
import { readFileSync, writeFileSync } from "node:fs";

// Binaryen warns once per module about the names of labels, which it drops anyway.
const report = console.error;
console.error = (line) => /unknown name subsection/.test(line) || report(line);
const { default: binaryen } = await import("binaryen");

binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(0);
// Inlining turns the copies of a generic function into code that is all different, and so compresses worse.
binaryen.setOneCallerInlineMaxSize(0);
for (const file of process.argv.slice(2)) {
  const module = binaryen.readBinary(readFileSync(file));
  module.optimize();
  // Copies of a generic function compress better next to each other.
  module.runPasses(["reorder-functions-by-name", "strip-producers", "strip-target-features"]);
  writeFileSync(file, module.emitBinary());
  module.dispose();
}
