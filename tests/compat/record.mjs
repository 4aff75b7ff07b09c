// Records what a release offers, in releases/<version>/ and released-core.rs. Run it on the release's commit, after
// `cargo xtask build`.
// Usage: node tests/compat/record.mjs [--dist FOLDER] [--xtask PROGRAM]
import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { BAD_CALLS, addressCalls, goodCalls } from "./calls.mjs";
import { coreDocs } from "./core-paths/docs.mjs";
import { grownRecord } from "./core-paths/grow.mjs";
import { answer, factsInBrief, factsInFull, valuesByPath } from "./facts.mjs";
import { toolLinks } from "./links.mjs";
import { namesOf } from "./names/index.mjs";
import { OPTIONS } from "./options.mjs";
import { refuseIfRecorded, writeRelease } from "./release.mjs";
import { Site } from "./site.mjs";
import { restoredState } from "./tool.mjs";

const { dist, xtask } = parseArgs({ options: OPTIONS }).values;
const site = new Site(dist);
const quorate = await site.package();
const version = quorate.version();
refuseIfRecorded(version);

const names = await namesOf(site, xtask);
const coreFile = new URL("released-core.rs", import.meta.url);
const core = grownRecord(readFileSync(coreFile, "utf8"), coreDocs());
const links = await recordLinks();
writeRelease({ version, names, calls: recordCalls(), ...recordAddresses(), links });
writeFileSync(coreFile, core);
console.log(`recorded tests/compat/releases/${version}, and added to tests/compat/released-core.rs`);

function recordCalls() {
  const words = (type) => names["member of a type"].flatMap((name) => new RegExp(`^${type} '(.*)'$`).exec(name)?.[1] ?? []);
  const good = goodCalls(quorate, words);
  const called = new Set(["default", "initSync", ...good.map(([name]) => name)]);
  const uncalled = Object.keys(quorate).filter((name) => !called.has(name));
  if (uncalled.length) throw new Error(`add calls of ${uncalled.join(", ")} to calls.mjs`);
  return [...good, ...BAD_CALLS].map((call) => {
    const result = answer(quorate, call);
    if (Boolean(result.refused) !== BAD_CALLS.includes(call)) {
      throw new Error(`${JSON.stringify(call).slice(0, 200)}: ${result.refused?.message ?? "was not refused"}`);
    }
    return { call, facts: factsInFull(valuesByPath(result)) };
  });
}

function recordAddresses() {
  // Some views, such as Clocks, have no function in the module. For these, tests/addresses/v1.txt pins the run.
  const answered = addressCalls(quorate, links)
    .map((call) => ({ call, values: valuesByPath(answer(quorate, call)) }))
    .filter(({ values }) => !values.has("$.refused"));
  const fields = {};
  for (const { call: [name], values } of answered) fields[name] = [...new Set([...(fields[name] ?? []), ...values.keys()])].sort();
  return { fields, addresses: answered.map(({ call, values }) => ({ call, facts: factsInBrief(values, fields[call[0]]) })) };
}

async function recordLinks() {
  const recorded = [];
  for (const link of await toolLinks(site)) recorded.push({ ...link, facts: await restoredState(site, link) });
  return recorded;
}
