// All that programs, pages and scripts of others can name. A later release must keep every name, and may add more.
import { homeLinks } from "./home-links.mjs";
import { typeNames } from "./types.mjs";
import { widgetNames } from "./widget.mjs";
import { xtaskNames } from "./xtask.mjs";

/** The files that others link to or load. Our pages load the rest, and may rename it. */
const ROUTE = /\.html$|^(module\/)?(embed\.js|quorate\.js|quorate_bg\.wasm|quorate\.d\.ts|node\.js|package\.json)$/;

/** Returns a list of names for each kind of name. `xtask` is the path of the compiled program. */
export async function namesOf(site, xtask) {
  return {
    "route": site.files.filter((file) => ROUTE.test(file)),
    "entry of package.json": Object.keys(JSON.parse(site.text("module/package.json") || "{}").exports ?? {}),
    "export of the package": Object.keys(await site.package()),
    "export of quorate.js": Object.keys(await site.program("quorate")),
    "lesson in the stored `lessons`": lessonIds(site),
    "link to the home page": homeLinks(site),
    ...typeNames(site),
    ...widgetNames(site),
    ...xtaskNames(xtask),
  };
}

/** The ids that browsers store for finished lessons. */
const lessonIds = (site) => [...site.text("learn/index.html").matchAll(/data-lesson="([^"]+)"/g)].map(([, id]) => id);
