// The recipes of docs/embedding.md, each in a fresh project with the packed package.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { browser, inside, says } from "./browser.mjs";
import { ROOT, project, serve } from "./project.mjs";

const PAGE_DOWN = "\ue00f", PAGE_UP = "\ue00e";

test("Hugo: the lesson hash-mod-n works as a post without a script of its own", async (t) => {
  const { cwd, run, bin } = project("hugo"), hook = "render-codeblock-quorate.html";
  bin("quorate", "copy", "static/quorate");
  cpSync(join(cwd, "node_modules/quorate/js/recipes", hook), join(cwd, "layouts/_default/_markup", hook));
  const url = `${await serve(join(cwd, "public"))}blog/`;
  run("hugo", "--minify", "--baseURL", url, "--destination", "public/blog");
  const page = await browser(t), value = (name) => `document.querySelector("[name='${name}']").textContent`;
  await page.go(`${url}hash-mod-n/`);
  const lesson = readFileSync(join(ROOT, "dist/learn/hash-mod-n/index.html"), "utf8");
  const headlines = [...lesson.matchAll(/<figcaption><p>([^<]+)/g)].map(([, headline]) => headline);
  assert.equal(headlines.length, 6);
  for (const [at, id] of ["key", "join", "why", "grow", "kafka", "redis"].entries()) {
    await says(page, `#${id}`, new RegExp(headlines[at]));
    assert.ok(await page.js(inside(`#${id}`, ".body svg")), id);
  }
  assert.ok(lesson.includes(`D received only ${await page.js(value("keys of D"))} of them`));

  await page.press("document.querySelector('[data-part=B]')");
  await page.wait(inside("#key", "[data-part=n2][data-lit]"));
  await page.press(inside("#key", "input"));
  await page.key("7");
  await says(page, "#key", /stores user:427/);
  await page.wait(`${inside("#key", "h2")}.textContent.startsWith(${value("owner")})`);
  await page.press(inside("#join", ".own-controls button"));
  await says(page, "#join", /D left, and 742 keys moved.*Add D/);
});

test("MkDocs: a block becomes a figure, and the copied site keeps its glossary", async (t) => {
  const { cwd, run, bin } = project("mkdocs");
  bin("quorate", "copy", "docs/quorate", "--site");
  run("mkdocs", "build", "--quiet");
  const glossary = (site) => readFileSync(join(site, "glossary/index.html"), "utf8");
  assert.ok(glossary(join(cwd, "site/quorate")) === glossary(join(ROOT, "dist")));
  const page = await browser(t);
  await page.go(await serve(join(cwd, "site")));
  await says(page, "#crash", /lost.*The crash comes at/);
});

test("reveal.js: a clicker steps through a crash at 1280×720, with only local files", async (t) => {
  const { cwd, bin } = project("slides");
  bin("quorate", "copy", "quorate");
  const page = await browser(t), url = await serve(cwd);
  await page.go(url);
  await says(page, "#crash", /Play/);
  for (const [key, caption] of [[PAGE_DOWN, /her ok/], [PAGE_DOWN, /leader crashes\./], [PAGE_UP, /her ok/], [PAGE_DOWN, /leader crashes\./], [PAGE_DOWN, /has no seat/]]) {
    await page.key(key);
    await page.wait(`${caption}.test(${inside("#crash", ".said")}.textContent)`);
  }
  const [width, height, bottom] = await page.js(`[innerWidth, innerHeight, ${inside("#crash", ".player")}.getBoundingClientRect().bottom]`);
  assert.deepEqual([width, height, bottom < height], [1280, 720, true]);
  for (const slide of [0, 1]) {
    await page.key(PAGE_DOWN);
    assert.equal(await page.js("Reveal.getIndices().h"), slide);
  }
  assert.deepEqual(await page.js(`performance.getEntriesByType("resource").map(it => it.name).filter(it => !it.startsWith("${url}"))`), []);
});

test("actionlint accepts the workflow", () => {
  assert.equal(execFileSync("actionlint", [".github/workflows/pages.yml"], { cwd: ROOT, encoding: "utf8" }), "");
});
