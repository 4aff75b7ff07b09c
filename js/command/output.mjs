// Writes what commands produce. A write that fails is an error, and no write destroys the input.
import { fstatSync, statSync, writeFileSync } from "node:fs";
import { basename } from "node:path";
import { Refusal } from "./result.mjs";

const STDIN = 0, STDOUT = 1;

/**
 * Writes to standard output. `console.log` would hide a failure.
 * @param {string} text
 */
export async function print(text) {
  try {
    // The stream of a file doesn't notice if only a part fits on the disk.
    if (fstatSync(STDOUT).isFile()) writeFileSync(STDOUT, `${text}\n`);
    else await new Promise((resolve, reject) => process.stdout.once("error", reject).write(`${text}\n`, (error) => error ? reject(error) : resolve(null)));
  } catch (error) {
    throw new Refusal(`Can't write the output: ${/** @type {Error} */ (error).message}`);
  }
}

/**
 * Refuses a file whose name claims another format than SVG, or which is the source under any name. `-` is a standard stream.
 * @param {string} file
 * @param {string | undefined} source Undefined for a link.
 */
export function checkSvgTarget(file, source) {
  const identity = (/** @type {string} */ name, /** @type {number} */ stream) => {
    const found = name === "-" ? fstatSync(stream, { bigint: true }) : statSync(name, { bigint: true, throwIfNoEntry: false });
    return found?.isFile() ? `${found.dev}:${found.ino}` : undefined;
  };
  const target = identity(file, STDOUT);
  if (target && source !== undefined && target === identity(source, STDIN)) {
    throw new Refusal(`${file === "-" ? "Standard output" : file} is the scenario itself. Write the SVG to another file.`);
  }
  // `tmp.` and ten characters is a name from mktemp.
  if (!/^[^.]*$|\.(svg|xml|tmp)$|^tmp\.\w{10}$/i.test(basename(file))) throw new Refusal("render writes SVG. Give the file the ending .svg.");
}
