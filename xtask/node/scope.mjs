// The JavaScript files that the step `js` checks, and where each of them runs. ESLint and TypeScript both use this.
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const ROOT = fileURLToPath(new URL("../..", import.meta.url));

/** Folders at the root that hold no source. */
export const FOREIGN = [".git", "dist", "target"];

export const EXEMPT = readFileSync(new URL("exempt.txt", import.meta.url), "utf8")
  .split(/\r?\n/)
  .filter((line) => line && !line.startsWith("#"));

/**
 * Every JavaScript file in a folder of the repository that is not exempt, relative to the root.
 * @returns {string[]}
 */
export function checkedFiles(folder = "") {
  return readdirSync(join(ROOT, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = folder ? `${folder}/${entry.name}` : entry.name;
    if (entry.isDirectory()) return FOREIGN.includes(path) || entry.name === "node_modules" ? [] : checkedFiles(path);
    return /\.[cm]?js$/.test(path) && !EXEMPT.includes(path) ? [path] : [];
  });
}

/** @param {string} file */
export const isTest = (file) => /(^|\/)tests\/|\.test\.[cm]?js$/.test(file);

/**
 * Decides which globals a file may use. `.mjs` and `.cjs` files run in Node.js, except on the site. `.js` files run in a browser.
 * @param {string} file
 * @returns {"browser" | "worker" | "node"}
 */
export function runtimeOf(file) {
  if (!file.startsWith("www/") && !file.endsWith(".js")) return "node";
  return file.endsWith("worker.js") ? "worker" : "browser";
}
