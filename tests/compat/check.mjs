// Checks that a build keeps all that earlier releases offered. `cargo xtask test compat` runs this, and compiles core.rs.
// Usage: node tests/compat/check.mjs [--dist FOLDER] [--xtask PROGRAM]
import { readFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { readCorrections } from "./corrections.mjs";
import { changedFacts, missingNames } from "./differences.mjs";
import { namesOf } from "./names/index.mjs";
import { OPTIONS } from "./options.mjs";
import { readReleases } from "./release.mjs";
import { Site } from "./site.mjs";

const read = (file) => readFileSync(new URL(file, import.meta.url), "utf8");

function report(heading, lines) {
  if (!lines.length) return;
  console.log(`\n${heading}\n${lines.join("\n")}\n`);
  process.exitCode = 1;
}

const { dist, xtask } = parseArgs({ options: OPTIONS }).values;
const site = new Site(dist);
const releases = readReleases();
const corrections = readCorrections(read("corrections.txt"));

const names = await namesOf(site, xtask);
const missing = releases.flatMap((release) => missingNames(release, names));
report("Names are gone. Bring them back:", missing);

const changed = [];
for (const release of releases) changed.push(...await changedFacts(release, site));
const unaccepted = changed.filter((line) => !corrections.has(line));
report("Results changed. If the release was wrong, add these lines to tests/compat/corrections.txt:", unaccepted);
const stale = [...corrections].filter((line) => !changed.includes(line));
report("These changes don't occur. Remove them from tests/compat/corrections.txt:", stale);

const count = (part) => releases.flatMap(part).length;
console.log(
  `${releases.map(({ version }) => version).join(", ")}: ` +
  `${count(({ names }) => Object.values(names).flat())} names, ${missing.length} gone; ` +
  `${count(({ calls, addresses }) => [...calls, ...addresses])} calls and ${count(({ links }) => links)} links of tools, ` +
  `${unaccepted.length} results changed, ${changed.length - unaccepted.length} corrected`,
);
