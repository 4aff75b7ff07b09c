// The site and its widget in the two engines that the other tests don't use.
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { browser, inside, says } from "./browser.mjs";
import { tour } from "./tour.mjs";
import { ROOT, serve } from "./project.mjs";

const site = await serve(join(ROOT, "dist")), folder = mkdtempSync(join(tmpdir(), "quorate-")), blog = await serve(folder);
after(() => rmSync(folder, { recursive: true }));
const guide = readFileSync(join(ROOT, "docs/embedding.md"), "utf8").replaceAll("https://example.org/quorate/", site);
for (const [name, pattern] of [["widget", /^<div style[^]*?^<\/div>/m], ["frame", /^<iframe.*/m]]) {
  writeFileSync(join(folder, `${name}.html`), `<!doctype html><meta charset=utf-8><title>Post</title>${pattern.exec(guide)[0]}`);
}
const find = (selector) => `document.querySelector("${selector}")`;

for (const engine of ["firefox", "webkit"]) {
  test(engine, async (t) => {
    const page = await browser(t, engine);
    const changes = async (expression, act) => {
      const before = await page.wait(expression);
      await act();
      await page.wait(`${expression} !== ${JSON.stringify(before)}`);
    };

    await t.test("home shows its film, and leads to a node that can be crashed", async () => {
      await page.go(site);
      await page.wait(`${find(".film img")}.naturalWidth`);
      await page.press(find(".hero .go"));
      await page.wait(find("#app:not([aria-busy]) .on-stage"));
      await page.press(find(".stage [aria-label^=Crash]"));
      await page.wait("/kill/.test(location.hash)");
    });

    await t.test("a lesson's control changes its figure", async () => {
      await page.go(`${site}learn/hash-mod-n/`);
      await page.press(find(".guess label:last-child"));
      await page.press(find("[data-control='remove D']"));
      await page.wait(`/D left/.test(${find("main")}.textContent)`);
    });

    await t.test("an example's page turns into the playground, where a token can be dragged", async () => {
      await page.go(`${site}examples/quarter/`);
      await page.wait(find("#app:not([aria-busy]) .handle"));
      await changes("location.hash", () => page.press(find("[data-part^=token]"), 40, 12));
      assert.match(await page.js("location.href"), /play\/#v=2&s=quarter&/);
      await page.press(find("[name=why]"));
      assert.equal(await page.wait(`getComputedStyle(${find("button.term")}).textDecorationStyle`), "dotted");
    });

    await t.test("a widget from another origin plays", async () => {
      await page.go(`${blog}widget.html`);
      await says(page, "quorate-sim", /When a replica is slow/);
      await changes(`${inside("quorate-sim", "[name=instant]")}.value`, () => page.press(inside("quorate-sim", "[name=play]")));
    });

    await t.test("the iframe shows its figure", async () => {
      await page.go(`${blog}frame.html`);
      await page.call("/frame", { id: 0 });
      await says(page, "quorate-sim", /D joined/);
    });
  });
}

test("a reader's tour of the site in WebKit", async (t) => {
  for (const [name, step] of Object.entries(tour(await browser(t, "webkit"), site))) await t.test(name, step);
});
