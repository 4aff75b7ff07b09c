// Reduces an answer of the JavaScript module to facts that a later release must repeat. Wording may change and fields may be
// added, so neither is a fact. A fact has a path, such as `$.lost[].key`, and a short text with all values at that path.
import { createHash } from "node:crypto";

/** These fields hold wording, so only their type counts. The same goes for any string with a space. */
const PROSE = new Set([
  "assumptions", "description", "hint", "label", "link", "message", "name", "note", "reason", "sentence", "summary", "text",
  "title", "version", "why",
]);

/** Lists that may grow and change their order, each with the fields that can identify an item. `$` is the answer itself. */
const KEYED = {
  $: ["id"],
  keyTypes: ["id", "name"],
  levels: ["level"],
  options: ["id"],
  remedies: ["setting"],
  schemes: ["scheme"],
  settings: ["id"],
  verdicts: ["guarantee", "rule"],
};

/** Lists of words that may grow at their end. Only the items that a release had are compared. */
const GROWING = new Set(["keyTypes"]);

/** Longer facts are recorded as a digest. */
const READABLE_CHARS = 44;

const digest = (text) => createHash("sha256").update(text).digest("hex").slice(0, 8);
export const shortened = (text) => (text.length <= READABLE_CHARS ? text : `#${digest(text)}`);

/** Calls a function of the module. A refusal is an answer too, but a panic is thrown. Of a picture, only its kind counts. */
export function answer(quorate, [name, ...args]) {
  try {
    const result = quorate[name](...args);
    if (name === "version") return { isVersion: /^\d+\.\d+\.\d+/.test(result) };
    if (name === "render") return { isSvg: /^<svg[^]*<\/svg>\s*$/.test(result), hasTitle: result.includes("<title") };
    if (name === "mermaid") return { kind: result.split("\n")[0] };
    return result;
  } catch (error) {
    if (!("code" in error)) throw error;
    return { refused: { ...error } };
  }
}

/** Maps each path in an answer to the values there. Lists and objects have a path too. `recorded` has the facts of a release. */
export function valuesByPath(result, recorded = {}) {
  const found = new Map();
  const note = (path, text) => (found.get(path) ?? found.set(path, []).get(path)).push(text);

  function visit(value, path, field) {
    if (Array.isArray(value)) return visitList(value, path, field);
    if (ArrayBuffer.isView(value)) return note(path, `${value.constructor.name} #${digest(value.join())}`);
    if (value === null || typeof value !== "object") return note(path, written(value, field));
    found.set(path, []);
    for (const [name, member] of Object.entries(value)) visit(member, `${path}.${name}`, name);
  }

  function visitList(list, path, field) {
    const key = KEYED[field]?.find((key) => list.every((item) => typeof item?.[key] === "string"));
    if (key) {
      note(path, "list");
      for (const item of list) visit(item, `${path}[${item[key]}]`, "");
    } else if (list.length && list.every((item) => isProse(item, field))) {
      note(path, "list of text");
    } else {
      const length = GROWING.has(field) ? /^list of (\d+)$/.exec(recorded[path])?.[1] : undefined;
      const items = length ? list.slice(0, Number(length)) : list;
      note(path, `list of ${items.length}`);
      for (const item of items) visit(item, `${path}[]`, field === "$" ? "" : field);
    }
  }

  visit(result, "$", "$");
  return found;
}

const isProse = (value, field) => typeof value === "string" && (PROSE.has(field) || /\s/.test(value));

function written(value, field) {
  if (isProse(value, field)) return "text";
  if (typeof value === "string") return `'${value}'`;
  if (typeof value === "bigint") return `${value}n`;
  // The last digits of a fraction depend on the order of the arithmetic.
  return String(typeof value === "number" && !Number.isInteger(value) ? Number(value.toPrecision(9)) : value);
}

/** One fact for each path that has values. */
export function factsInFull(values) {
  const filled = [...values].filter(([, list]) => list.length);
  return Object.fromEntries(filled.map(([path, list]) => [path, shortened(list.join(", "))]));
}

/**
 * One fact for each field near the top and for each verdict, which keeps the record of many large answers small. A digest can't
 * tell an added field from a change, so it covers only `fields`: the paths that the release had.
 */
export function factsInBrief(values, fields) {
  const groups = new Map();
  for (const path of fields.filter((path) => values.get(path)?.length)) {
    const [group] = /^\$(\.verdicts\[[^\]]+\]|\.\w+)?/.exec(path);
    const fact = (path === group ? "" : `${path} `) + values.get(path).join(", ");
    groups.set(group, [...(groups.get(group) ?? []), fact]);
  }
  return Object.fromEntries([...groups].map(([group, facts]) => [group, shortened(facts.join("; "))]));
}
