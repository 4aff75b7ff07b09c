// Writes the two files that list other files of a finished site. Usage: node publish.mjs SITE_FOLDER
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { WORKER, offlineWorker } from "../../js/command/offline.mjs";
import { filesForWidgets, filesOf, replaced, withoutPlayground } from "../../js/command/widget-files.mjs";

const site = process.argv[2], files = filesOf(site);
const read = (/** @type {string} */ file) => readFileSync(join(site, file));

/** `quorate/element` is embed.js with a literal URL for each file, because bundlers only follow those. */
function element() {
  const needed = filesForWidgets(site).filter((file) => /\.wasm$|^playground\.js$|^figure\.css$/.test(file));
  const rows = [...needed, "module/quorate.js", "module/quorate_bg.wasm"].map((file) => `  "${file}": new URL("./${file}", import.meta.url),\n`);
  const locate = `const FILES = {\n${rows.join("")}};\nconst locate = (name) => FILES[name];`;
  return replaced(withoutPlayground(read("embed.js").toString()), /^const locate ?=.*$/m, locate);
}

writeFileSync(join(site, "element.js"), element());
writeFileSync(join(site, WORKER), offlineWorker(files, read));
