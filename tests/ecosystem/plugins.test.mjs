// The plugins in real site generators, each in a fresh project with the packed package.
import assert from "node:assert/strict";
import { spawn, spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { browser, freePort, inside, says, until } from "./browser.mjs";
import { ROOT, project, serve } from "./project.mjs";

process.env.ASTRO_TELEMETRY_DISABLED = "1";
const astro = project("astro"), vitepress = project("vitepress");

/** Steps through the figure of a sample without WebAssembly, and then makes it live. */
async function read(t, url, engine) {
  const page = await browser(t, engine);
  await page.go(url);
  await page.press(inside("#crash", "[name=next]"));
  await page.wait(`/^Step 1 of.*Ann writes/.test(${inside("#crash", ".still [role=status]")}.textContent)`);
  assert.deepEqual(await page.js("performance.getEntriesByType('resource').map(it => it.name).filter(it => it.includes('.wasm'))"), []);
  assert.equal(await page.js("document.querySelector('#crash').closest('pre, [class*=language-]')"), null);
  await page.press(inside("#crash", "[name=start]"));
  await says(page, "#crash", /The crash comes at: 30/);
}

/** Starts a generator's development server until the end of the test `t`, and returns the URL of the post. */
async function develop(t, { cwd }, program) {
  const port = await freePort(), url = `http://127.0.0.1:${port}/blog/`;
  const server = spawn(join(cwd, "node_modules/.bin", program), ["dev", "--host", "127.0.0.1", "--port", port], { cwd, stdio: "ignore" });
  t.after(() => server.kill());
  await until(program, async () => (await fetch(url)).ok);
  return url;
}

test("Astro: a built post is read without WebAssembly, and its figure comes alive", async (t) => {
  astro.bin("astro", "build", "--silent", "--outDir", "site/blog");
  const url = `${await serve(join(astro.cwd, "site"))}blog/`;
  for (const engine of ["chromium", "firefox", "webkit"]) await t.test(engine, (t) => read(t, url, engine));
});

test("Astro: the development server needs no configuration", async (t) => {
  await read(t, await develop(t, astro, "astro"));
});

test("VitePress: a block leaves the box for code, and keeps its id and its controls", async (t) => {
  vitepress.bin("vitepress", "build", "--outDir", "site/blog");
  await read(t, `${await serve(join(vitepress.cwd, "site"))}blog/`);
});

test("VitePress: the development server needs no configuration", async (t) => {
  await read(t, await develop(t, vitepress, "vitepress"));
});

test("Eleventy: a built post is read without WebAssembly, our files are only copied, and a warning names its file", async (t) => {
  const { cwd, bin } = project("eleventy"), text = (file) => readFileSync(join(cwd, file), "utf8");
  bin("quorate", "copy", "quorate");
  writeFileSync(join(cwd, "wrong.md"), "---\ntitle: Wrong\n---\n```quorate {lodaing=eager}\nexample: quarter\n```\n");
  const { status, stderr } = spawnSync(join(cwd, "node_modules/.bin/eleventy"), ["--quiet"], { cwd, encoding: "utf8" });
  assert.equal(status, 0, stderr);
  assert.match(stderr, /wrong\.md:4: warning/);
  assert.equal(text("_site/quorate/embed/index.html"), text("quorate/embed/index.html"));
  await read(t, await serve(join(cwd, "_site")));
});

test("docs/embedding.md has each sample's configuration", () => {
  const words = (text) => text.replace(/\s+/g, " ").trim(), guide = words(readFileSync(join(ROOT, "docs/embedding.md"), "utf8"));
  for (const file of ["astro/astro.config.mjs", "eleventy/eleventy.config.mjs"]) {
    assert.ok(guide.includes(words(readFileSync(join(ROOT, "tests/ecosystem", file), "utf8").replace('base: "/blog", ', ""))), file);
  }
});

/** Runs a script that has a post in `text`, and returns what it prints. */
function printed(script) {
  const text = "> ```quorate #a label='A <b>'\n> example: quarter\n> ```\n\n```js\n1\n```";
  writeFileSync(join(vitepress.cwd, "script.mjs"), `const text = ${JSON.stringify(text)};\nconsole.warn = console.log;\n${script}`);
  return vitepress.run("node", "script.mjs");
}

test("markdown-it: a figure gets its script, and other blocks stay code", () => {
  const html = printed(`import md from "markdown-it"; import quorate from "quorate/markdown-it";
    console.log(md().use(quorate, { script: "/embed.js" }).render(text));`);
  assert.match(html, /^<blockquote>\s*<quorate-sim id="a" label="A &lt;b&gt;" scenario="v=2&amp;s=quarter" [^>]*><img [^>]*><\/quorate-sim><script [^>]*src="\/embed.js"><\/script>/);
  assert.match(html, /<code class="language-js">/);
});

test("remark-html: processSync works, and a figure that would be removed stays a block and says why", () => {
  const html = (options) => printed(`import { remark } from "remark"; import html from "remark-html"; import quorate from "quorate/remark";
    console.log(String(remark().use(quorate).use(html, ${JSON.stringify(options)}).processSync(text)));`);
  assert.match(html({ sanitize: false }), /^<blockquote>\s*<quorate-sim id="a".*><img src="data:image\/svg/);
  const own = { tagNames: ["quorate-sim", "img", "pre", "code"], attributes: { "quorate-sim": ["scenario"], img: ["src"] } };
  for (const options of [{}, { sanitize: {} }]) assert.match(html(options), /^Markdown:1: warning: .*sanitize: false[^]*>example: quarter/);
  assert.match(html({ sanitize: own }), /^Markdown:1: warning: .*protocols\.src[^]*<quorate-sim scenario=/);
  assert.match(html({ sanitize: { ...own, protocols: { src: ["https", "data"] } } }), /^\s*<quorate-sim scenario=.*><img src="data:image\/svg/);
});
