// What a case of the benchmark is, and the ways to make one.

/**
 * The exports of a program's JavaScript file.
 * @typedef {Record<string, (...values: any[]) => any>} Program
 */

/**
 * @typedef {object} Case
 * @property {string} name
 * @property {string} covers "function check", "picture ring" or "tool cluster".
 * @property {string} program The path of its JavaScript file in the site, without ".js".
 * @property {string} inputs The two inputs in words.
 * @property {[number, number]} sizes
 * @property {(size: number, program: Program) => () => unknown} prepare Makes the input, and returns the work to measure.
 * @property {number} [goal] The highest ratio that meets the goal, if it isn't the usual one.
 * @property {boolean} [isHeadline]
 */

/**
 * @template T
 * @param {number} length
 * @param {(at: number) => T} item
 */
export const list = (length, item) => Array.from({ length }, (_, at) => item(at));

/**
 * The fields of a case that runs at a usual size and at ten times that.
 * @param {number} usual
 * @param {string} unit
 * @returns {Pick<Case, "inputs" | "sizes">}
 */
export function tenfold(usual, unit) {
  const [from, to] = [usual, 10 * usual].map((size) => size.toLocaleString("en"));
  return { inputs: `${from} and ${to} ${unit}`, sizes: [usual, 10 * usual] };
}

/**
 * A case that calls a function of the module. Its name starts with that of the function.
 * @param {string} name
 * @param {number} usual
 * @param {string} unit
 * @param {(size: number) => unknown[]} values The arguments.
 * @returns {Case}
 */
export function call(name, usual, unit, values) {
  const [exported] = name.split(":");
  return {
    name,
    covers: `function ${exported}`,
    program: "quorate",
    ...tenfold(usual, unit),
    prepare(size, quorate) {
      const given = values(size), [address] = given;
      // Most functions skip a setting that they can't read, and would then measure something else.
      const [error] = typeof address === "string" && address.startsWith("v=2") ? quorate.parse(address).errors : [];
      if (error) throw new Error(`${name}: ${error.message}`);
      return () => quorate[exported](...given);
    },
  };
}

/**
 * Returns a function that draws whole numbers below its argument, the same ones every time. It is Park and Miller's generator.
 * @returns {(below: number) => number}
 */
export function dice() {
  let state = 20_000_003;
  return (below) => Math.floor(((state = (state * 48_271) % 0x7fff_ffff) / 0x7fff_ffff) * below);
}
