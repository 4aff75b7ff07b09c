// Compares the staleness trials of our module with plain JavaScript. Usage: node staleness.mjs <folder of the built site>
// Prints one line per contestant and case: operation, nodes, name, and nanoseconds per point for each round.
import { readFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import { contest } from "./plain_staleness.mjs";

const site = pathToFileURL(`${process.argv[2]}/`);
const { default: init, staleness } = await import(new URL("module/quorate.js", site));
await init({ module_or_path: await readFile(new URL("module/quorate_bg.wasm", site)) });

console.log(contest(staleness));
