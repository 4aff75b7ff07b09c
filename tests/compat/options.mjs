// The command line options that check.mjs and record.mjs share.
import { fileURLToPath } from "node:url";

export const inRepository = (path) => fileURLToPath(new URL(`../../${path}`, import.meta.url));
export const TARGET = process.env.CARGO_TARGET_DIR ?? inRepository("target");

export const OPTIONS = {
  /** The folder of the built site. */
  dist: { type: "string", default: process.env.QUORATE_DIST ?? inRepository("dist") },
  /** The compiled `xtask` program. */
  xtask: { type: "string", default: `${TARGET}/debug/xtask` },
};
