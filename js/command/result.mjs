// The results of commands, and the place of the built site.
import { fileURLToPath } from "node:url";
import { getSystemErrorMap } from "node:util";

/**
 * `bytes` are printed instead of the lines. `afterwards` has warnings, which follow the answer on standard error.
 * @typedef {{ lines: string[], json: unknown, exit?: number, bytes?: Buffer, afterwards?: string[] }} Result
 */

export const EXIT = { passed: 0, failed: 1, refused: 2, undecided: 3 };
export const SITE = fileURLToPath(new URL("../../dist/", import.meta.url));

/** A wrong command or input. */
export class Refusal extends Error {
  /**
   * @param {string} message
   * @param {unknown[]} [errors] The mistakes in the input, for `--json`.
   */
  constructor(message, errors = []) {
    super(message);
    this.errors = errors;
  }
}

/** @type {Record<string, string>} */
const REASONS = {
  EEXIST: "it is a file, not a folder",
  EISDIR: "it is a folder, not a file",
  ENOENT: "its folder doesn't exist",
  ENOTDIR: "a part of its path is a file, not a folder",
};

/**
 * Why a file could not be read or written.
 * @param {unknown} error
 */
export function reasonOf(error) {
  const { code = "", errno = 0, message } = /** @type {NodeJS.ErrnoException} */ (error);
  return REASONS[code] ?? getSystemErrorMap().get(errno)?.[1] ?? message;
}

/** @param {number[]} codes */
export const worst = (codes) => [EXIT.refused, EXIT.failed, EXIT.undecided].find((code) => codes.includes(code)) ?? EXIT.passed;

/**
 * The exit code for some verdicts. Null is undecided.
 * @param {(boolean | null)[]} verdicts
 */
export const exitFor = (verdicts) => worst(verdicts.map((ok) => ok === null ? EXIT.undecided : ok ? EXIT.passed : EXIT.failed));
