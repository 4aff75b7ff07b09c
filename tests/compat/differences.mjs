// Compares a build with the record of a release. Only what the record has is compared, so additions always pass.
import { answer, factsInBrief, factsInFull, shortened, valuesByPath } from "./facts.mjs";
import { restoredState } from "./tool.mjs";

/** A line for each recorded name that `names` lacks. */
export function missingNames(release, names) {
  return Object.entries(release.names).flatMap(([kind, recorded]) => {
    const present = new Set(names[kind]);
    return recorded.filter((name) => !present.has(name)).map((name) => `${release.version} ${kind}: ${name}`);
  });
}

/** Most calls and links are in the records of several releases. Each is asked once, and its answer is compared with all of them. */
const answers = new Map();
function once(question, ask) {
  const key = JSON.stringify(question);
  if (!answers.has(key)) answers.set(key, ask());
  return answers.get(key);
}

/** A line for each recorded fact that `site` doesn't repeat. */
export async function changedFacts(release, site) {
  const quorate = await site.package();
  const valuesOf = (call, facts) => valuesByPath(once([site.path(""), call], () => answer(quorate, call)), facts);
  const inBrief = (call) => factsInBrief(valuesOf(call), release.fields[call[0]]);
  const stateOf = (link) => once([site.path(""), { ...link, facts: undefined }], () => restoredState(site, link));
  const cases = [
    ...release.calls.map(({ call, facts }) => [callLabel(call), facts, () => factsInFull(valuesOf(call, facts))]),
    ...release.addresses.map(({ call, facts }) => [callLabel(call), facts, () => inBrief(call)]),
    ...release.links.map((link) => [`${link.route}#${abridged(link.address)}`, link.facts, () => stateOf(link)]),
  ];
  const lines = [];
  for (const [label, recorded, observe] of cases) {
    lines.push(...(await changes(recorded, observe)).map((change) => `${release.version} ${label} ${change}`));
  }
  return lines;
}

async function changes(recorded, observe) {
  try {
    const facts = await observe();
    const changed = Object.entries(recorded).filter(([path, fact]) => facts[path] !== fact);
    return changed.map(([path, fact]) => `${path}: ${fact} -> ${facts[path] ?? "missing"}`);
  } catch (error) {
    return [`fails: ${error}`];
  }
}

const callLabel = ([name, ...args]) => `${name}(${abridged(JSON.stringify(args).slice(1, -1))})`;

/** Cuts a long text. The digest keeps labels unique, so that a correction fits only one case. */
const abridged = (text) => (text.length <= 120 ? text : `${text.slice(0, 100)}…${shortened(text)}`);
