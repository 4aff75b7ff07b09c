// The site under test: dist/, or the folder in QUORATE_DIST.
import { readFileSync } from "node:fs";
import { pathToFileURL } from "node:url";

const { QUORATE_DIST } = process.env;
export const DIST = QUORATE_DIST ? pathToFileURL(`${QUORATE_DIST}/`) : new URL("../../dist/", import.meta.url);

/** The files that these parts of a release's program need, each once. */
export function filesOfParts(...parts) {
  const table = JSON.parse(readFileSync(new URL("parts/parts.json", DIST), "utf8"));
  return [...new Set(parts.flatMap((part) => table[part]))].map((number) => `parts/${number}.wasm`);
}
