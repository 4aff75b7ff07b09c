// The module under test.
import { readFile } from "node:fs/promises";
import { DIST } from "./dist.mjs";

export const quorate = await import(new URL("module/quorate.js", DIST));
const { memory } = await quorate.default({ module_or_path: await readFile(new URL("module/quorate_bg.wasm", DIST)) });

/** The module's memory in bytes. It never shrinks. */
export const memoryTaken = () => memory.buffer.byteLength;

/** The error that a call throws, or undefined if it returns. */
export function thrown(call) {
  try {
    call();
  } catch (error) {
    return error;
  }
}

/** Repeatable random numbers (xorshift32). */
export function seeded(seed) {
  let x = seed;
  return (below) => {
    x ^= x << 13;
    x ^= x >>> 17;
    x ^= x << 5;
    return (x >>> 0) % below;
  };
}

/** Nodes with these ids. */
export const named = (...ids) => ids.map((id) => ({ id }));
