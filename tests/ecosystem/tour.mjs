// The steps of a reader through the whole site, for WebKit. Some go on from the one before.
import assert from "node:assert/strict";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { KEY, inside, until } from "./browser.mjs";

const find = (selector) => `document.querySelector(${JSON.stringify(selector)})`;

export function tour(page, site) {
  const says = (selector, pattern) => page.wait(`${pattern}.test(${find(selector)}.textContent)`);
  async function open(path) {
    await page.go("about:blank");
    await page.go(site + path);
    if (/^play|^challenges\/./.test(path)) await page.wait(find("#app:not([aria-busy]) .stage:not([aria-busy=true]) svg"));
  }
  async function changes(expression, act) {
    const before = await page.wait(expression);
    await act();
    await page.wait(`${expression} !== ${JSON.stringify(before)}`);
  }
  async function download(button, ending) {
    await page.press(find(`dialog[open] [name=${button}]`));
    await until(ending, async () => readdirSync(page.downloads).some((name) => name.endsWith(ending) && statSync(join(page.downloads, name)).size > 1000));
  }
  /** Drags a mark until the challenge is solved. */
  async function solve(mark, right, down) {
    await page.press(find(mark), right, down);
    await says(".podium:focus", /Solved/);
    assert.equal(await page.js(find(".menu")), null);
    await page.press(find("[name=back-to-picture]"));
    await says(".task .victory", /Solved/);
  }
  const middle = (selector) => page.wait(`(({ x, y, width, height }) => [x + width / 2, y + height / 2])(${find(selector)}.getBoundingClientRect())`);

  return {
    async "the search answers"() {
      await open("");
      await page.press(find("header [name=search]"));
      await page.wait(find("#search input:focus"));
      await page.key("split brain");
      await says("#search", /two leaders/i);
    },
    async "a guess has its title inside its box, and a slider changes the figure"() {
      await open("learn/single-server/");
      assert.ok(await page.js(`${find(".guess legend")}.getBoundingClientRect().top - ${find(".guess")}.getBoundingClientRect().top > 10`));
      await page.press(find(".guess label"));
      await changes(`${find("section:has(.guess) figure")}.textContent`, () => page.press(find("section:has(.guess) .slider [type=range]"), 40));
    },
    async "no drag of a token opens its menu, but a press does"() {
      await open("play/#v=2&s=quarter");
      for (let drag = 0; drag < 8; drag += 1) {
        await changes("location.hash", () => page.press(find("[data-part=token-4-0]"), drag % 2 ? 34 : -30, 0));
        assert.equal(await page.js(find(".menu")), null, `drag ${drag + 1}`);
      }
      await page.press(find("[data-part=token-4-0]"));
      await page.wait(find(".menu"));
      await page.press(find(".menu [name=close]"));
    },
    "undo takes a drag back": () => changes("location.hash", () => page.press(find("header [name=undo]"))),
    async "the stage plays"() {
      await open("play/#v=2&s=split-brain");
      await changes(`${find(".stage")}.innerHTML`, () => page.press(find("[name=play]")));
    },
    async "the editor runs a typed line"() {
      await page.press(find("[name=edit]"));
      await page.press(inside(".editor", ".cm-line"));
      await page.chord(KEY.control, KEY.end);
      await page.key(`${KEY.enter}at 140 ms n3 crashes `);
      await page.wait("/140.kill.n3/.test(location.hash)");
    },
    async "Share has a preview, and copies the link"() {
      await open("play/#v=2&s=crash-modes");
      await page.press(find("header [name=share]"));
      await page.wait(inside("quorate-sim", "svg"));
      await page.press(find("dialog[open] [name=copy]"));
      await says("dialog[open]", /Copied/);
    },
    async "Share copies the picture"() {
      await page.press(find("dialog[open] [name=copy-picture]"));
      await says("dialog[open]", /Copied the picture/);
    },
    async "Share downloads SVG, PNG and GIF"() {
      await download("save-svg", ".svg");
      await download("save-png", ".png");
      await page.press(find("dialog[open] [name=moving]"));
      await download("save-gif", ".gif");
    },
    async "the first challenge is solved"() {
      // The bar of downloads has taken some height.
      await page.size(1280, 800);
      await open("challenges/make-room/");
      const [[x, y], [centre, top], [, bottom]] = [await middle("[data-part=token-4-0]"), await middle("[data-part=token-1-0]"), await middle("[data-part=token-3-0]")];
      await solve("[data-part=token-4-0]", centre - (bottom - top) / 2 - x, (top + bottom) / 2 - y);
    },
    async "the second challenge is solved"() {
      await open("challenges/ok-and-gone/");
      const [x] = await middle("[aria-label='A crashes']");
      const to = await page.js(`(({ left, width }) => left + width / 3)(${find(".allowed")}.getBoundingClientRect())`);
      await solve("[aria-label='A crashes']", to - x, 0);
    },
    async "a worker runs trials"() {
      await open("play/#v=2&s=pbs-disk");
      await says("h1", /\d/);
    },
    async "a tool answers"() {
      await open("cluster/");
      await changes(`${find("h1")}.textContent`, () => page.press(find("[data-control=sample][value=cassandra]")));
    },
  };
}
