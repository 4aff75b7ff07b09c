// Fails if quorate-core offers something that released-core.rs doesn't list. It exports items by name, but a new method or trait
// comes with its type, and would be released by accident. Usage: node tests/compat/public.mjs [--offer]
import { readFileSync, writeFileSync } from "node:fs";
import { coreDocs } from "./core-paths/docs.mjs";
import { grownRecord } from "./core-paths/grow.mjs";

const file = new URL("released-core.rs", import.meta.url), record = readFileSync(file, "utf8");
const grown = grownRecord(record, coreDocs()), known = new Set(record.split("\n"));
const added = grown.split("\n").filter((line) => !known.has(line));
if (process.argv.includes("--offer")) {
  writeFileSync(file, grown);
} else if (added.length) {
  console.error(`quorate-core has new public items:\n${added.slice(0, 40).join("\n")}`);
  console.error("Mark a new method #[doc(hidden)]. To offer them for good, run: node tests/compat/public.mjs --offer");
  process.exitCode = 1;
}
