// The record of one release: a folder in releases/. Each file is optional, and none changes once it is written.
//
//   names.json       the names that others can use, by kind
//   calls.jsonl      calls of the JavaScript module, with the facts of each answer in full
//   addresses.jsonl  calls with addresses of the playground, with the facts in brief
//   fields.json      for each function in addresses.jsonl, the paths that its facts cover
//   links.jsonl      links of the tools, with the state that each restores
import { existsSync, mkdirSync, readFileSync, readdirSync, writeFileSync } from "node:fs";

const RELEASES = new URL("releases/", import.meta.url);

export function readReleases() {
  return readdirSync(RELEASES).sort().map((version) => {
    const text = (name) => {
      const file = new URL(`${version}/${name}`, RELEASES);
      return existsSync(file) ? readFileSync(file, "utf8") : "";
    };
    const object = (name) => JSON.parse(text(`${name}.json`) || "{}");
    const list = (name) => text(`${name}.jsonl`).split("\n").filter(Boolean).map((line) => JSON.parse(line));
    return {
      version,
      names: object("names"),
      calls: list("calls"),
      addresses: list("addresses"),
      fields: object("fields"),
      links: list("links"),
    };
  });
}

export function refuseIfRecorded(version) {
  if (!existsSync(new URL(version, RELEASES))) return;
  throw new Error(`${version} is recorded already, and a record never changes. Raise the version and build again.`);
}

export function writeRelease({ version, names, calls, addresses, fields, links }) {
  const object = (value) => `${JSON.stringify(value, null, 2)}\n`;
  const list = (items) => items.map((item) => `${JSON.stringify(item)}\n`).join("");
  const files = {
    "names.json": object(names),
    "calls.jsonl": list(calls),
    "addresses.jsonl": list(addresses),
    "fields.json": object(fields),
    "links.jsonl": list(links),
  };
  // This throws if the folder exists.
  mkdirSync(new URL(version, RELEASES));
  for (const [name, text] of Object.entries(files)) writeFileSync(new URL(`${version}/${name}`, RELEASES), text);
}
