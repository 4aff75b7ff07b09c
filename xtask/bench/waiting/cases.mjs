// The visits whose waits we measure. All times count from the request for the page.
import { pathToFileURL } from "node:url";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {object} Case
 * @property {string} name
 * @property {[name: string, goal: number, unit: string][]} figures
 * @property {(page: Page, site: import("./server.mjs").Site) => Promise<number[]>} measure
 */

/** Ten a second. */
const MAX_LOOKS = 300;

/**
 * Opens a page, and notes when each condition first holds on the screen.
 * @param {Page} page
 * @param {string} url
 * @param {Record<string, string>} conditions
 * @returns {Promise<(name: string) => Promise<number>>} Waits for a condition, and gives its time in seconds.
 */
async function watch(page, url, conditions) {
  const checks = Object.entries(conditions).map(([name, condition]) => `if (${condition}) setTimeout(() => { seen.${name} ??= performance.now(); });`);
  await page.addInitScript(`window.seen = {}; requestAnimationFrame(function check() { ${checks.join(" ")} requestAnimationFrame(check); });`);
  await page.goto(url, { waitUntil: "commit" });
  return async (name) => {
    // The site's security policy blocks `waitForFunction`.
    for (let left = MAX_LOOKS; left > 0; left -= 1) {
      const time = await page.evaluate(`window.seen?.${name}`);
      if (time) return Number(time) / 1000;
      await page.waitForTimeout(100);
    }
    throw new Error(`${url} never got to “${name}”`);
  };
}

/**
 * A reader who drags a mark as soon as the picture shows. The answer is an edit that can be undone.
 * @param {string} name
 * @param {string} example
 * @param {string} mark A word of its label.
 * @param {number} goal
 * @returns {Case}
 */
const examplePage = (name, example, mark, goal) => ({
  name,
  figures: [["picture", 1, "s"], ["first drag answered", goal, "s"]],
  async measure(page, { url }) {
    const time = await watch(page, `${url}/examples/${example}/`, {
      picture: "document.querySelector('.stage svg') && document.querySelector('.more')",
      answer: "document.querySelector('[name=undo]:enabled')",
    });
    const picture = await time("picture");
    const { x, y, width, height } = await page.evaluate(`document.querySelector('.stage .handle[aria-label*=${mark} i]').getBoundingClientRect().toJSON()`);
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width / 2 + 10, y + height / 2 + 30, { steps: 2 });
    await page.mouse.up();
    return [picture, await time("answer")];
  },
});

/**
 * A post with a figure that has its picture inside, as the remark plugin writes it.
 * @param {string} name
 * @param {string} example
 * @param {number} goal
 * @returns {Case}
 */
const widget = (name, example, goal) => ({
  name,
  figures: [["picture", 1, "s"], ["ready for a press", goal, "s"]],
  async measure(page, site) {
    const { illustrate } = await import(pathToFileURL(`${site.folder}/module/node.js`).href), address = `v=1&s=${example}`;
    const { svg, width, height } = illustrate(address);
    site.add("/post.html", `<!doctype html><meta charset="utf-8"><title>A post</title>
      <quorate-sim scenario="${address}" style="display: block; max-width: 700px; min-height: 600px">
      <img src="data:image/svg+xml;base64,${Buffer.from(svg).toString("base64")}" width="${width}" height="${height}" alt=""></quorate-sim>
      <script type="module" async src="embed.js"></script>`);
    const time = await watch(page, `${site.url}/post.html`, {
      picture: "document.querySelector('img')?.naturalWidth",
      ready: "document.querySelector('quorate-sim')?.shadowRoot?.querySelector('slot[hidden]')",
    });
    return [await time("picture"), await time("ready")];
  },
});

export const CASES = [
  examplePage("page with a ring", "quarter", "token", 3),
  examplePage("page with a timeline", "crash-modes", "crash", 5),
  widget("widget with a ring", "quarter", 3),
  widget("widget with a timeline", "crash-modes", 5),
];
