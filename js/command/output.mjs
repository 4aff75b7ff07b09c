// Prints what commands produce, and keeps them from writing over their input.
import { fstatSync, statSync, writeFileSync } from "node:fs";
import { Refusal } from "./result.mjs";

const STDIN = 0, STDOUT = 1;

/**
 * Writes to standard output. `console.log` would hide a failure.
 * @param {string | Buffer} content A text gets a line end.
 */
export async function print(content) {
  const data = typeof content === "string" ? `${content}\n` : content;
  try {
    // The stream of a file doesn't notice if only a part fits on the disk.
    if (fstatSync(STDOUT).isFile()) writeFileSync(STDOUT, data);
    else await new Promise((resolve, reject) => process.stdout.once("error", reject).write(data, (error) => error ? reject(error) : resolve(null)));
  } catch (error) {
    throw new Refusal(`Can't write the output: ${/** @type {Error} */ (error).message}`);
  }
}

/**
 * Undefined for a wrong path. Reading or writing it then says what is wrong.
 * @param {string} path
 */
export function statusOf(path) {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}

/**
 * Refuses a target that is one of the inputs, under any name. `-` is a standard stream.
 * @param {string[]} targets
 * @param {string[]} inputs
 */
export function protectInputs(targets, inputs) {
  const identity = (/** @type {string} */ name, /** @type {number} */ stream) => {
    const found = name === "-" ? fstatSync(stream, { bigint: true }) : statusOf(name);
    return found?.isFile() ? [`${found.dev}:${found.ino}`] : [];
  };
  const taken = new Set(inputs.flatMap((input) => identity(input, STDIN)));
  const clash = targets.find((target) => identity(target, STDOUT).some((it) => taken.has(it)));
  if (clash) throw new Refusal(`${clash === "-" ? "Standard output" : clash} is the scenario itself. Write the picture to another file.`);
}
