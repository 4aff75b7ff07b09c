// The command copy: writes the files of widgets, or the whole site, into a folder of another site.
import { readFileSync } from "node:fs";
import { dirname, join, relative, resolve, sep } from "node:path";
import { LIST, listWith, protectFolder } from "./ours.mjs";
import { addPreviews, isDrawnPreview } from "./previews.mjs";
import { Refusal, SITE } from "./result.mjs";
import { filesForWidgets, filesOf, withoutPlayground } from "./widget-files.mjs";
import { makeFolder, writeFiles } from "./writer.mjs";

/**
 * Updates our files in the folder, and leaves all others alone.
 * @param {string} folder
 * @param {{ site?: boolean, address?: string, force?: boolean }} options `address` is where the whole site will be published.
 * @returns {Promise<import("./result.mjs").Result>}
 */
export async function copy(folder, { site: isWhole, address, force }) {
  if (address !== undefined && !isWhole) throw new Refusal("--address needs --site.");
  if (relative(SITE, resolve(folder)).split(sep)[0] !== "..") throw new Refusal(`${folder} is inside Quorate's own site.`);
  const files = isWhole ? wholeSite() : widgets();
  if (address !== undefined) await addPreviews(files, address);
  if (!force) protectFolder(folder, files);

  /** @type {import("./writer.mjs").Files} */
  const targets = new Map(files.entries().map(([file, content]) => [join(folder, file), content]));
  targets.set(join(folder, LIST), listWith(folder, files));
  makeFolder(folder);
  for (const path of targets.keys()) makeFolder(dirname(path));
  writeFiles(targets);

  const bytes = files.values().reduce((sum, content) => sum + content.length, 0);
  const lines = [`Wrote ${files.size} files, ${(bytes / 1e6).toFixed(1)} MB, to ${folder}.`];
  if (!isWhole) lines.push('Load embed.js from there. "Open in Quorate" and toSVG() need the whole site: use --site.');
  return { lines, json: { folder, files: files.size, bytes } };
}

/** @returns {Map<string, Buffer>} */
function wholeSite() {
  // Site generators would turn a Markdown file into a page.
  const names = filesOf(SITE).filter((file) => !file.endsWith(".md") && !isDrawnPreview(file));
  return new Map(names.map((file) => [file, readFileSync(join(SITE, file))]));
}

/** @returns {Map<string, Buffer>} */
function widgets() {
  const files = new Map(filesForWidgets(SITE).map((file) => [file.replace("module/", ""), readFileSync(join(SITE, file))]));
  return files.set("embed.js", Buffer.from(withoutPlayground(String(files.get("embed.js")))));
}
