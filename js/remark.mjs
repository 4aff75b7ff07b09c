// A remark plugin that turns fenced `quorate` blocks into figures, each with its finished picture. It works for HTML and for MDX.
// See docs/embedding.md.
import { readAttributes } from "./plugins/attributes.mjs";
import { figureOf, scriptOf } from "./plugins/figure.mjs";

/**
 * The parts of a Markdown tree that this reads and writes.
 * @typedef {object} Node
 * @property {string} type
 * @property {Node[]} [children]
 * @property {string | null} [lang]
 * @property {string | null} [meta]
 * @property {string} [value]
 * @property {{ start: { line: number } }} [position]
 * @property {object} [data]
 */
/** What a sanitizer lets through. @typedef {{ tagNames?: string[] | null, attributes?: Record<string, unknown[]> | null, protocols?: Record<string, string[] | null> | null }} Schema */
/** @typedef {{ attachers?: [{ name: string }, ({ sanitize?: boolean | Schema | null } | false)?][] }} Processor */

const SANITIZED = "remark-html would remove this figure or its picture, so it stays a block of code. Give remark-html the option { sanitize: false }.";

/**
 * @param {import("./plugins/figure.mjs").Element} element
 * @returns {Node}
 */
const nodeOf = ({ tagName, properties, children }) => ({ type: "quorate", data: { hName: tagName, hProperties: properties, hChildren: children } });

/**
 * True if a figure survives. Whatever a schema leaves out follows GitHub's rules, which allow neither our element nor its picture.
 * @param {Schema} schema
 */
const keepsFigures = ({ tagNames, attributes, protocols }) =>
  tagNames?.includes("quorate-sim") && attributes?.["quorate-sim"]?.includes("scenario") && protocols && (!protocols.src?.length || protocols.src.includes("data"));

/**
 * True if remark-html follows, and would remove a figure or its picture.
 * @param {Processor | void} processor
 */
const isSanitized = (processor) => processor?.attachers?.some(([plugin, options]) => {
  const sanitize = plugin.name === "remarkHtml" && options !== false && (options?.sanitize ?? true);
  return sanitize === true || sanitize && !keepsFigures(sanitize);
});

/**
 * @this {Processor | void}
 * @param {import("./plugins/figure.mjs").Options} [options]
 */
export default function remarkQuorate(options = {}) {
  return (/** @type {any} */ tree, /** @type {any} */ file) => {
    /** @type {import("./plugins/figure.mjs").Reporter} */
    const reporter = {
      fail: (reason, place) => /** @type {never} */ (file.fail(reason, place)),
      warn(reason, place) {
        file.message(reason, place);
        // Many site generators never show a file's messages.
        console.warn(`${file.path ?? "Markdown"}:${place.line}: warning: ${reason}`);
      },
    };
    let hasFigure = false;
    const visit = (/** @type {Node} */ { children = [] }) => {
      for (const [at, child] of children.entries()) {
        if (child.type !== "code" || child.lang !== "quorate") {
          visit(child);
          continue;
        }
        const line = child.position?.start.line ?? 0;
        const figure = figureOf({ text: child.value ?? "", line, attributes: readAttributes(child.meta ?? "") }, options, reporter);
        if (isSanitized(this)) reporter[options.strict ? "fail" : "warn"](SANITIZED, { line, column: 1 });
        else [children[at], hasFigure] = [nodeOf(figure), true];
      }
    };
    visit(tree);
    if (hasFigure && options.script) tree.children.push(nodeOf(scriptOf(options)));
  };
}
