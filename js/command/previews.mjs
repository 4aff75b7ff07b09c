// Gives a copy of the site the previews that chats show for its links. They need the site's address, which the package can't know.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { WORKER, offlineWorker } from "./offline.mjs";
import { library } from "./png.mjs";
import { Refusal, SITE } from "./result.mjs";

/** The tags of a site that was built for another address. */
const OLD_TAGS = /\s*<(link rel="canonical"|meta property="og:|meta name="twitter:)[^>]*>/g;

/** True for the drawing of a preview. Chats show no SVG, so a copy never has it. */
export const isDrawnPreview = (/** @type {string} */ file) => /(^|\/)preview\.svg$/.test(file);

/**
 * The address with a slash at its end.
 * @param {string} address
 */
function siteOf(address) {
  const url = URL.canParse(address) ? new URL(address) : undefined;
  if (!url || !/^https?:$/.test(url.protocol) || url.search || url.hash) {
    throw new Refusal(`--address takes the address of the site's folder, such as https://example.org/quorate/. You entered "${address}".`);
  }
  return `${url.origin}${url.pathname.replace(/\/+$/, "")}/`.replace(/[&"]/g, (it) => `&#${it.charCodeAt(0)};`);
}

/**
 * The same tags as xtask/src/page.rs writes.
 * @param {string} html
 * @param {string} page Its address.
 * @param {string} picture The address of its preview.
 */
function withTags(html, page, picture) {
  const title = /<title>([^<]*)/.exec(html)?.[1].replaceAll('"', "&quot;") ?? "Quorate";
  const description = /<meta name="description" content="([^"]*)/.exec(html)?.[1] ?? "";
  const properties = Object.entries({ type: "website", url: page, title, description, image: picture });
  const tags = [
    `<link rel="canonical" href="${page}">`,
    ...properties.map(([name, content]) => `<meta property="og:${name}" content="${content}">`),
    '<meta name="twitter:card" content="summary_large_image">',
  ];
  return html.replace(OLD_TAGS, "").replace("</head>", () => `${tags.join("\n")}\n</head>`);
}

/**
 * Adds a picture for each page that has a drawing, and names the pictures in the pages.
 * @param {Map<string, Buffer>} files The site, by the name of each file.
 * @param {string} address
 */
export async function addPreviews(files, address) {
  const site = siteOf(address);
  const sharp = await library();
  const pages = [...files].filter(([file]) => /(^|\/)index\.html$/.test(file));
  for (const [page, html] of pages) {
    const path = page.replace(/index\.html$/, "");
    const drawing = join(SITE, path, "preview.svg");
    const picture = `${path}preview.png`;
    if (existsSync(drawing)) files.set(picture, await sharp(drawing).png().toBuffer());
    const shown = files.has(picture) ? picture : "preview.png";
    files.set(page, Buffer.from(withTags(html.toString(), site + path, site + shown)));
  }
  files.set(WORKER, Buffer.from(offlineWorker([...files.keys()], (file) => /** @type {Buffer} */ (files.get(file)))));
}
