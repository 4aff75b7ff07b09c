// Lists a site's files in its offline worker. The build does this, and `quorate copy` again after it has changed pages.
import { createHash } from "node:crypto";
import { replaced } from "./widget-files.mjs";

export const WORKER = "offline-worker.js";
const BUILD = /^const BUILD = (.*?);?$/m;

export const hash = (/** @type {Buffer | string} */ bytes) => `sha256-${createHash("sha256").update(bytes).digest("base64")}`;

/** True for the files that the worker keeps for use offline. `toSVG()` needs the module. */
const isKept = (/** @type {string} */ file) => file !== WORKER && !/^module\/(?!quorate\.js|quorate_bg)|preview\.(png|svg)$|\.d\.ts$/.test(file);

/**
 * The worker's script with the hash of each file, so its own text changes with every build.
 * @param {string[]} files
 * @param {(file: string) => Buffer} read
 */
export function offlineWorker(files, read) {
  const hashes = Object.fromEntries(files.filter(isKept).map((file) => [file, hash(read(file))]));
  const build = JSON.stringify({ id: hash(JSON.stringify(hashes)), hashes });
  return replaced(read(WORKER).toString(), BUILD, `const BUILD = ${build};`);
}

/**
 * The hash of each file that a script lists. Undefined if the script isn't our worker.
 * @param {string} script
 * @returns {Record<string, string> | undefined}
 */
export function hashesIn(script) {
  try {
    return JSON.parse(BUILD.exec(script)?.[1] ?? "").hashes;
  } catch {
    return undefined;
  }
}
