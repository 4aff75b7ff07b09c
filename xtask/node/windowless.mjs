// Runs the playground of a built site in Node.js, in a document without layout.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { GlobalRegistrator } from "@happy-dom/global-registrator";

/** @typedef {import("happy-dom").Element} Element */

/** A page fetches these after its first picture, so they never arrive here. */
const LATER_PARTS = ["causes", "opponent"], LATER_FILES = /glossary\.txt$/;
const NEVER = new Promise(() => {});
/** A page is at rest once it has stayed the same for so many turns of its timers. */
const QUIET_TURNS = 3;
/** Only a page that is stuck takes this many. */
const MAX_TURNS = 10_000;
const BUSY = ".loading, .working, .stage[aria-busy=true], .task[aria-busy=true]";

/** @param {string} site */
export async function openPlayground(site) {
  GlobalRegistrator.register({ url: "https://example.org/play/", settings: { device: { prefersReducedMotion: "reduce" } } });
  /** @type {import("happy-dom").Window & { WebAssembly: any }} */
  const window = /** @type {any} */ (globalThis);
  const { document } = window, instances = new Map();
  /** @type {string | undefined} */
  let panic;
  document.addEventListener("quorate-panic", (/** @type {any} */ event) => { panic = event.detail; });
  Object.assign(window, {
    Window: { [Symbol.hasInstance]: (/** @type {unknown} */ it) => it === window },
    fetch: async (/** @type {URL} */ url) => LATER_FILES.test(String(url)) ? NEVER : { arrayBuffer: () => readFileSync(url) },
  });
  Object.assign(window.history, { pushState() {}, replaceState() {} });
  const module = await window.WebAssembly.compile(readFileSync(join(site, "playground_bg.wasm")));

  /** @param {Element} root */
  async function rest(root) {
    for (let turn = 0, quiet = 0, last = ""; quiet < QUIET_TURNS; turn += 1) {
      await pause(1);
      const now = root.textContent;
      if (panic || turn > MAX_TURNS) throw new Error(panic ?? `The page doesn't come to rest: ${now}`);
      [quiet, last] = [now === last && !now.includes("Counting") && !root.querySelector(BUSY) ? quiet + 1 : 0, now];
    }
  }

  /**
   * One instance for each set of views: it tells which parts those need.
   * @param {string} views
   */
  async function instanceFor(views) {
    const glue = await import(`${pathToFileURL(join(site, "playground.js"))}?${views}`), parts = new Set();
    const locate = (/** @type {string} */ file) => pathToFileURL(join(site, file));
    glue.locateParts(locate, (/** @type {string} */ part) => LATER_PARTS.includes(part) ? NEVER : parts.add(part));
    await glue.default({ module_or_path: module });
    return { glue, parts };
  }

  return {
    /**
     * @param {string} address
     * @param {{ width: number, height: number }} size Of the window.
     * @param {string} views
     * @returns {Promise<{ page: Element, parts: string[] }>} A copy of the page, and the parts that it has loaded.
     */
    async draw(address, { width, height }, views) {
      if (!instances.has(views)) instances.set(views, await instanceFor(views));
      const { glue, parts } = instances.get(views), root = document.createElement("div");
      document.body.append(root);
      Object.defineProperties(document.documentElement, { clientWidth: { value: width, configurable: true }, clientHeight: { value: height, configurable: true } });
      await glue.start(root, address, undefined, true);
      await rest(root);
      root.remove();
      return { page: /** @type {Element} */ (root.firstElementChild?.cloneNode(true)), parts: [...parts] };
    },
  };
}
