// Runs the TypeScript compiler.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { ROOT } from "./scope.mjs";

const TSC = join(ROOT, "node_modules/typescript/bin/tsc");

/**
 * The errors of strict TypeScript. One that belongs to a file starts with its path from the root.
 * @param {string[]} files
 * @param {string[]} options
 */
export function typeErrors(files, options) {
  const words = [TSC, "--ignoreConfig", "--strict", "--noEmit", "--pretty", "false", ...options, ...files];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { cwd: ROOT, encoding: "utf8", maxBuffer: Infinity });
  const errors = stdout.split(/\n(?! )/).filter(Boolean);
  if (status !== 0 && !errors.length) throw new Error(`TypeScript failed: ${stderr}`);
  return errors;
}
