// A post in MDX, built by Vite with the packed package, in Chromium.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";
import { browser, inside, says } from "../ecosystem/browser.mjs";
import { ROOT, project, serve } from "../ecosystem/project.mjs";

const { cwd, run, bin } = project("vite");

test("a block becomes a picture and then a live figure, which the text drives", async (t) => {
  bin("vite", "build", "--logLevel=warn", "--outDir=public-site/blog");
  const page = await browser(t);
  await page.go(`${await serve(join(cwd, "public-site"))}blog/`);
  assert.match(await page.wait("document.querySelector('#crash > img')?.alt"), /lost/);
  await says(page, "#crash", /The crash comes at: 30/);
  await page.wait("document.querySelector('quorate-value').textContent === '1'");
  await page.press("document.querySelector('[data-set]')");
  await page.wait("document.querySelector('quorate-value').textContent === '0'");
  await says(page, "#ring", /D joined/);
  assert.equal(await page.js("document.title"), "v=2&s=quarter");
  assert.equal(await page.js(inside("#ring", ".open")), null, "this site has no playground to open");
  assert.match(await page.js("document.querySelector('#ring').toSVG()"), /^<svg/);
});

test("figures also start in the development server", async (t) => {
  const { createServer } = await import(pathToFileURL(join(cwd, "node_modules/vite/dist/node/index.js")));
  const server = await (await createServer({ root: cwd, logLevel: "error", server: { host: "127.0.0.1", port: 0 } })).listen();
  t.after(() => server.close());
  const page = await browser(t);
  await page.go(server.resolvedUrls.local[0]);
  await says(page, "#crash", /The crash comes at: 30/);
});

test("TypeScript knows the element in the DOM and in JSX", () => {
  assert.equal(run("node", join(ROOT, "node_modules/typescript/bin/tsc")), "");
});

test("a mistake in a block stops the build at its line", () => {
  const post = join(cwd, "post.mdx");
  writeFileSync(post, readFileSync(post, "utf8").replace("the leader crashes", "the leader crahses"));
  assert.throws(() => bin("vite", "build", "--logLevel=error"), /13:\d+[^]*Try: at .* the leader crashes|Try: at .* the leader crashes[^]*13:\d+/);
});

test("a server can import the element, and the recipe for Hugo is in the package", () => {
  assert.equal(run("node", "--input-type=module", "-e", "import 'quorate/element'"), "");
  assert.match(readFileSync(join(cwd, "node_modules/quorate/js/recipes/render-codeblock-quorate.html"), "utf8"), /<quorate-sim/);
});
