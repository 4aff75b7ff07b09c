// Every door tells the same story: the headline, the still picture, the Mermaid text and the command.
import { GlobalRegistrator } from "@happy-dom/global-registrator";
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { runInThisContext } from "node:vm";
import { sample, share } from "./bulk.mjs";
import { quorate } from "./quorate.mjs";

const ROOT = fileURLToPath(new URL("../..", import.meta.url));
const squeezed = (text) => text.replace(/\s/g, "");
const ENTITIES = { amp: "&", lt: "<", gt: ">", quot: '"', "#39": "'" };
const textOf = (svg) => squeezed([...svg.matchAll(/<text[^>]*>([^<]*)/g)].map(([, words]) => words).join("").replace(/&(#?\w+);/g, (_, name) => ENTITIES[name]));
const decoded = (diagram) => squeezed(diagram.replace(/#(\d+);/g, (_, code) => String.fromCodePoint(code)).replaceAll("''", "'"));

function loadMermaid() {
  GlobalRegistrator.register();
  runInThisContext(readFileSync(createRequire(import.meta.url).resolve("@mermaid-js/tiny/dist/mermaid.tiny.js"), "utf8"));
  return globalThis.mermaid;
}

function runs(text) {
  try {
    return Boolean(quorate.run(text, { events: false }));
  } catch (error) {
    if (error.code !== "conflict") throw error;
    return false;
  }
}

const files = readdirSync(join(ROOT, "cases"), { recursive: true }).filter((file) => file.endsWith(".quorate")).sort();
const cases = sample(files, 8)
  .map((file) => ({ file, text: readFileSync(join(ROOT, "cases", file), "utf8") }))
  .filter(({ text }) => runs(text));

test("every case with a replicated run has the same fact everywhere, and Mermaid parses it", async (context) => {
  const input = cases.map(({ text }) => `\`\`\`quorate\n${text}\n\`\`\`\n`).join("\n");
  const { stdout } = spawnSync("node", [join(ROOT, "js/command/main.mjs"), "run", "-"], { input, encoding: "utf8", maxBuffer: 1e8 });
  const printed = stdout.split(/^Block \d+, line \d+\n/m).slice(1);
  assert.equal(printed.length, cases.length);
  const mermaid = loadMermaid();
  context.after(() => GlobalRegistrator.unregister());
  await assert.rejects(mermaid.parse("sequenceDiagram\n  Note over: nobody"));
  let told = 0;
  for (const [at, { file, text }] of cases.entries()) {
    const { headline, story } = quorate.explain(text), fact = story.find(({ isFact }) => isFact)?.sentence;
    if (!fact) continue;
    told++;
    const picture = textOf(quorate.illustrate(text, { picture: "story" }).svg), diagram = quorate.mermaid(text, { picture: "story" });
    assert.ok(picture.includes(squeezed(headline)) && picture.includes(squeezed(fact)), `${file}: the picture`);
    assert.ok(decoded(diagram).includes(squeezed(headline)) && decoded(/rect .*?\n {2}end/s.exec(diagram)[0]).includes(squeezed(fact)), `${file}: ${diagram}`);
    assert.ok(printed[at].startsWith(`  ${headline}\n`) && printed[at].includes(`→ ${fact}\n`), `${file}: ${printed[at]}`);
    assert.ok(diagram.split("\n").length <= 60, `${file}: ${diagram}`);
    assert.equal((await mermaid.parse(diagram)).diagramType, "sequence", file);
  }
  context.diagnostic(`${told} cases`);
  assert.ok(told > share(300, 8));
});

test("a writer's words stay text in Mermaid", async (context) => {
  const words = "end; %%{init: {}}%% <b>#1</b> $$x$$ 'it' & more";
  const diagram = quorate.mermaid(`title: "${words}"\nreplication: leader\nnodes: end, loop, note\nat 1 ms Ann writes x = 1\nat 2 ms say "${words}"`, { picture: "story" });
  const mermaid = loadMermaid();
  context.after(() => GlobalRegistrator.unregister());
  assert.equal((await mermaid.parse(diagram)).diagramType, "sequence");
  assert.equal(decoded(diagram).split(squeezed(words)).length, 3, diagram);
});

test("without the option, a picture keeps its meaning, and `shown` follows the playground", () => {
  const [story, comparison] = ["s=crash-modes&modes=1", "s=crash-modes"];
  const { render, illustrate, mermaid } = quorate;
  assert.equal(render(story, { picture: "auto" }), render(story, { picture: "sequence" }));
  assert.equal(render(story, { picture: "shown" }), render(story, { picture: "story" }));
  assert.equal(render(comparison, { picture: "shown" }), render(comparison, { picture: "sequence" }));
  assert.match(render(story, { picture: "story" }), />n1 crashes\.</);
  assert.equal(render("s=quarter", { picture: "story" }), render("s=quarter"));
  assert.doesNotMatch(illustrate(story).svg, />n1 crashes\.</);
  assert.match(illustrate(story, { picture: "shown" }).svg, />n1 crashes\.</);
  assert.match(mermaid(story), /^sequenceDiagram/);
  assert.match(mermaid(comparison, { picture: "story", mode: 2 }), /^---\ntitle: 'Semi-synchronous'/);
});
