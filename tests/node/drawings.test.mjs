// The pictures that the plugins draw in the build, and the attributes that they obey.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fixedThemeOf, shownOf, stepsOf, svgOf } from "../../www/still/drawing.js";
import { htmlOf } from "./plugin.mjs";
import { quorate } from "./quorate.mjs";

const STORY = 'replication: leader\nat 1 ms Ann writes x = 1\nat 20 ms say "A <b> & \'c\'."\nat 1500 ms Ann reads x', RING = "v=2&s=quarter&scheme=mod&rf=1";
const drawings = (text, attributes) => [...htmlOf(text, `loading=interaction ${attributes}`, { strict: true }).matchAll(/"(data:[^"]*)"/g)].map(([, url]) => svgOf(url));
const altOf = (text, attributes) => /alt="([^"]*)"/.exec(htmlOf(text, attributes, { strict: true }))[1];

test("the rows of a story are found in its drawings, one below the other", () => {
  const sentences = quorate.explain(STORY).story.map(({ sentence }) => sentence);
  for (const svg of [...drawings(STORY, ""), ...drawings(STORY, "theme=dark")]) {
    const steps = stepsOf(svg);
    assert.deepEqual(steps.map(({ label }) => label.replace(/^.*?: /, "")), sentences);
    assert.deepEqual([steps[0].ms, steps.at(-1).ms], [1, 1500]);
    for (const [at, { top, bottom }] of steps.entries()) assert.ok(bottom - top > 20 && (!at || top === steps[at - 1].bottom), `${top} to ${bottom}`);
  }
  assert.deepEqual(drawings(RING, "").map(stepsOf), [[], []]);
});

test("every picture that the widget's types name can be drawn", () => {
  const types = readFileSync(new URL("../../js/element.d.ts", import.meta.url), "utf8");
  const names = /picture\?: ("stage" .*);/.exec(types)[1].split(" | ").map((it) => JSON.parse(it));
  const addresses = [RING, "v=2&s=read-flips", "v=2&s=crash-modes", "v=2&s=quarter&scheme=range&splits=m"];
  const draws = (name, address) => {
    try { return drawings(address, `picture=${name}`).length > 0; } catch { return false; }
  };
  assert.ok(names.length >= 9, names.join());
  assert.deepEqual(names.filter((name) => !addresses.some((address) => draws(name, address))), []);
});

test("the drawings obey theme, at and label", () => {
  for (const theme of ["light", "dark", "auto"]) assert.equal(fixedThemeOf(drawings(STORY, `theme=${theme}`)[0]) ?? "auto", theme);
  const [svg] = drawings(STORY, "at=20");
  assert.match(stepsOf(svg)[shownOf(svg) - 1].label, /A <b> & 'c'/);
  assert.deepEqual(["at=0", "at=9999", ""].map((at) => shownOf(drawings(STORY, at)[0])), [0, undefined, undefined]);
  assert.equal(drawings("v=2&s=crash-modes", "at=10").at(-1), quorate.illustrate("v=2&s=crash-modes&at=10ms", { picture: "shown", width: 640 }).svg);
  assert.match(drawings(RING, "label='Größe & Co'")[0], />Größe &amp; Co</);
});

test("the drawings and their alt obey headline and picture", () => {
  assert.equal(altOf(RING, "headline='{moved} keys moved'"), "742 keys moved");
  for (const svg of drawings(STORY, "headline='My words'")) assert.match(svg, /<title>My words<.*>My words<\/text>/);
  for (const svg of drawings(RING, "picture=keys")) assert.equal(svg.match(/>Keys per node</g).length, 1);
  assert.throws(() => altOf(RING, "picture=cake"), /:1:1: picture: there is no “cake”/);
  assert.throws(() => altOf(RING, "headline={cake}"), /:1:1: headline: /);
});

test("a wrong attribute is left out with a warning, and strict fails the build", (t) => {
  const printed = t.mock.method(console, "warn", () => {});
  const html = htmlOf(RING, "{#a .b .c data-x=1 contorls=play onclick=x theme=blue eager at=soon playground=javascript:x}");
  assert.match(html, /^<quorate-sim id="a" class="b c" data-x="1" scenario=/);
  assert.deepEqual(printed.mock.calls.map(({ arguments: [line] }) => /“(.*?)”/.exec(line)[1]), ["contorls", "onclick", "blue", "eager", "soon", "javascript:x"]);
  assert.throws(() => htmlOf(RING, "contorls=play", { strict: true }), /Markdown:1:1: There is no attribute “contorls”/);
});

test("a block overrides the option `loading`", () => {
  assert.match(htmlOf(RING, "", { loading: "interaction" }), /loading="interaction"[^>]*><picture/);
  assert.match(htmlOf(RING, "loading=lazy", { loading: "interaction" }), /loading="lazy"[^>]*min-height[^>]*><img/);
});
