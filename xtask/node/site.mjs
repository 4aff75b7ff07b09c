// Runs the site's generator, compiled to WebAssembly, and writes its files. Usage: node site.mjs <quorate-site.wasm> <folder> [site]
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";

const [program, folder, site = ""] = process.argv.slice(2);
/** @typedef {{ add_to_site(byte: number): void, files(): bigint, memory: { buffer: ArrayBuffer } }} Generator */
// On this target plotters imports functions of a browser, which the generator never calls.
const refuse = () => {
  throw new Error("the site's generator called a function of a browser");
};
const imports = new Proxy({}, { get: () => new Proxy({}, { get: () => refuse }) });
// The types of Node.js leave WebAssembly out.
const { instance } = await /** @type {any} */ (globalThis).WebAssembly.instantiate(readFileSync(program), imports);
const generator = /** @type {Generator} */ (instance.exports);

function generated() {
  try {
    return generator.files();
  } catch (error) {
    console.error(`The site's generator panicked. To see where, run: cargo run -p quorate-site target/pages ${site}`);
    throw error;
  }
}

for (const byte of Buffer.from(site)) generator.add_to_site(byte);
// site/src/main.rs describes the answer.
const answer = BigInt.asUintN(64, generated());
const fields = Buffer.from(generator.memory.buffer, Number(answer >> 32n), Number(answer & 0xffffffffn)).toString().split("\0");
if (fields.length === 1) {
  console.error(fields[0]);
  process.exit(1);
}
for (let at = 0; at < fields.length; at += 2) {
  const file = join(folder, fields[at]);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, fields[at + 1]);
}
