// Writes the two files that list other files of a finished site. Usage: node publish.mjs SITE_FOLDER
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { filesForWidgets, filesOf, replaced, withoutPlayground } from "../../js/command/widget-files.mjs";

const site = process.argv[2], files = filesOf(site);
const read = (/** @type {string} */ file) => readFileSync(join(site, file));

/** `quorate/element` is embed.js with a literal URL for each file, because bundlers only follow those. */
function element() {
  const needed = filesForWidgets(site).filter((file) => /\.wasm$|^playground\.js$|^figure\.css$/.test(file));
  const rows = [...needed, "quorate.js", "quorate_bg.wasm"].map((file) => `  "${file}": new URL("./${file}", import.meta.url),\n`);
  const locate = `const FILES = {\n${rows.join("")}};\nconst locate = (name) => FILES[name];`;
  return replaced(withoutPlayground(read("embed.js").toString()), /^const locate ?=.*$/m, locate);
}

/** The worker gets the hash of each file, so its own text changes with every build. */
function offlineWorker() {
  const kept = files.filter((file) => !/^module\/|preview\.png$|\.d\.ts$|^offline-worker\.js$/.test(file));
  const hash = (/** @type {Buffer | string} */ bytes) => `sha256-${createHash("sha256").update(bytes).digest("base64")}`;
  const hashes = Object.fromEntries(kept.map((file) => [file, hash(read(file))]));
  const build = JSON.stringify({ id: hash(JSON.stringify(hashes)), hashes });
  return replaced(read("offline-worker.js").toString(), /^const BUILD = .*$/m, `const BUILD = ${build};`);
}

writeFileSync(join(site, "element.js"), element());
writeFileSync(join(site, "offline-worker.js"), offlineWorker());
