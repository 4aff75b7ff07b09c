// Runs the examples in docs/javascript.md. The text after each arrow must be the result of the line.
// Also compares the README with what it quotes.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { quorate, thrown } from "./quorate.mjs";
import { DIST } from "./dist.mjs";

const guide = await readFile(new URL("../../docs/javascript.md", import.meta.url), "utf8");
const types = await readFile(new URL("module/quorate.d.ts", DIST), "utf8");
const functions = Object.keys(quorate).filter((name) => /^[a-z]+$|Cluster$|Config$|Keys$|.Ring$|Text$/.test(name) && name !== "default");

for (const [, title, example] of guide.matchAll(/^## ([^\n]+)\n(?:(?!^## ).)*?^```js\n(.*?)^```/gms)) {
  test(`guide: ${title}`, () => {
    const program = example.replace(/^(.*) \/\/ → (.*)$/gm, "assert.deepEqual($1, $2);");
    assert.match(program, /assert/);
    new Function("assert", "thrown", ...functions, program)(assert, thrown, ...functions.map((name) => quorate[name]));
  });
}

test("docs/javascript.md and the types name every function", () => {
  assert.ok(functions.length > 15);
  for (const name of functions.filter((name) => name !== "version")) {
    assert.match(types, new RegExp(`^export function ${name}\\(`, "m"));
    assert.ok(guide.includes(`\`${name}\``), name);
  }
});

const ROOT = fileURLToPath(new URL("../../", import.meta.url));
const readme = await readFile(`${ROOT}README.md`, "utf8");
const command = (...words) => execFileSync(process.execPath, ["js/command/main.mjs", ...words], { cwd: ROOT, encoding: "utf8" });

test("the README shows the whole answer of `quorate ask README.md`, and a cure that it prints", () => {
  const [, shown] = /^`npx quorate ask README\.md`.*\n\n((?:(?: {4}.*)?\n)+)/m.exec(readme);
  assert.equal(shown.replace(/^ {4}/gm, "").trimEnd(), command("ask", "README.md").trimEnd());
  const [, cure] = /`--cures`.* such as `(.+?)`/.exec(readme);
  assert.ok(command("ask", "README.md", "--cures").includes(`Set ${cure}.`), cure);
});

test("the README's figures about real servers are those of the accuracy page", async () => {
  const accuracy = await readFile(`${ROOT}site/pages/accuracy.md`, "utf8"), prose = readme.replace(/\s+/g, " ");
  const [drawn, tuned] = accuracy.match(/^\| \*\*All\*\*.*/gm).map((row) => row.match(/\d+(?![\d%])/g).map(Number));
  const [stories, sameOutcome, outcomes, sameTimes, times] = drawn;
  for (const words of [
    `in ${outcomes} of the ${stories}, and differs in ${sameOutcome - outcomes}. In the other ${stories - sameOutcome},`,
    `in ${times} of the ${stories},`, `differ in ${sameTimes - times}, and in ${stories - sameTimes} the recordings disagree`,
    `in ${tuned[0]} of ${tuned[1]} cases`, `in ${tuned[2]} of ${tuned[3]}.`,
  ]) assert.ok(prose.includes(words), words);
});
