// The results of commands, and the place of the built site.
import { fileURLToPath } from "node:url";

/** @typedef {{ lines: string[], json: unknown, exit?: number }} Result */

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

/** @param {number[]} codes */
export const worst = (codes) => [EXIT.refused, EXIT.failed, EXIT.undecided].find((code) => codes.includes(code)) ?? EXIT.passed;

/**
 * The exit code for some verdicts. Null is undecided.
 * @param {(boolean | null)[]} verdicts
 */
export const exitFor = (verdicts) => worst(verdicts.map((ok) => ok === null ? EXIT.undecided : ok ? EXIT.passed : EXIT.failed));
