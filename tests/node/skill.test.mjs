// The skill for assistants. Its texts and commands run as written, and so do the settings in its reference.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { fileURLToPath } from "node:url";
import { DIST } from "./dist.mjs";
import { quorate } from "./quorate.mjs";

const FOLDER = new URL("../../skills/quorate/", import.meta.url), read = (file) => readFileSync(new URL(file, FOLDER), "utf8");
const blocks = (text, language) => [...text.matchAll(new RegExp(`^\`\`\`${language}\n(.*?)^\`\`\``, "gms"))].map(([, block]) => block);
const skill = read("SKILL.md"), texts = blocks(skill, "quorate");

const program = fileURLToPath(new URL("../../js/command/main.mjs", import.meta.url)), cwd = mkdtempSync(join(tmpdir(), "quorate-"));
const command = (words, input) => spawnSync(process.execPath, [program, ...words], { cwd, input, encoding: "utf8" });
after(() => rmSync(cwd, { recursive: true }));

test("the skill has its front matter, and its links stay in its folder", () => {
  assert.match(skill, /^---\nname: quorate\ndescription: (?!.*: ).{1,1024}\n(\w+: .*\n)*---\n/);
  const links = [...skill.matchAll(/\]\((.*?)\)/g)].map(([, path]) => path);
  assert.ok(links.length >= 3);
  for (const path of links) assert.ok(path.startsWith("references/") && existsSync(new URL(path, FOLDER)), path);
});

test("every text runs without a remark, and meets its expectations", () => {
  const all = [...texts, ...blocks(read("references/notation.md"), "quorate")];
  assert.ok(texts.length >= 2 && all.length >= 10);
  for (const text of all) {
    const { address, errors, warnings, reworded = [] } = quorate.fromText(text);
    assert.deepEqual([...errors, ...warnings, ...reworded], [], text);
    const { obstacle, expectations } = quorate.explain(address);
    assert.deepEqual([obstacle, expectations.map(({ met }) => met)], [undefined, [...text.matchAll(/^expect/gm)].map(() => true)], text);
  }
});

for (const line of blocks(skill, "sh").join("").trim().split("\n")) {
  const words = line.replace(/^npx quorate | +#.*/g, "").split(" ");
  test(`the skill's command works: ${words.join(" ")}`, () => {
    writeFileSync(join(cwd, "failover.quorate"), texts[0]);
    const { status, stderr } = command(words);
    assert.deepEqual([status, stderr], [0, ""]);
    if (words.includes("-o")) assert.match(readFileSync(join(cwd, words.at(-1)), "latin1"), /<svg|image\/svg|PNG|sequenceDiagram/);
  });
}

test("every setting of a real system is read as the reference writes it, and llms.txt has it", () => {
  const llms = readFileSync(new URL("llms.txt", DIST), "utf8"), sections = read("references/systems.md").split("\n## ").slice(1);
  assert.ok(sections.length >= 20);
  for (const section of sections) {
    const [, system] = /^`(system: .*?)`/m.exec(section);
    for (const [, line] of [[system, ""], ...section.matchAll(/^- `(.*?)`/gm)]) {
      assert.deepEqual(quorate.fromText(`${system}\n${line}`).errors, [], `${system}\n${line}`);
    }
    assert.ok(llms.includes(`\n### ${section}`), system);
  }
});

test("run prints the lines of a cure, and they cure", () => {
  const [, line] = /^What if\n.*\n {4}Write: (.*)$/m.exec(command(["run", "-"], texts[0]).stdout);
  assert.match(command(["run", "-"], `${texts[0]}${line}`).stdout, /Not met: expect a lost write/);
});

test("run links to the playground only of the site that it is given", () => {
  const json = (...words) => JSON.parse(command(["run", "-", "--json", ...words], texts[0]).stdout);
  const { address, link, whatIfs: [cure] } = json("--address", "https://example.org/q");
  assert.deepEqual([link, cure.link], [address, cure.address].map((it) => `https://example.org/q/play/#${it.replace("#", "")}`));
  assert.equal(JSON.parse(command(["run", link, "--json"]).stdout).address, address);
  const { stdout } = command(["run", "-", "--address", "https://example.org/q/play/#v=2"], texts[0]);
  assert.ok(stdout.endsWith(`Link\n  ${link}\n`) && stdout.includes(`    ${cure.link}\n`));
  assert.equal(json().link, undefined);
  for (const site of ["example.org", "localhost:8080", ""]) assert.match(json("--address", site).error, /^--address takes the URL/);
});

test("run prints our headline first, and marks the author's", () => {
  const [ours] = command(["run", "-"], texts[0]).stdout.split("\n");
  const lines = command(["run", "-"], `headline: Nothing is lost\n${texts[0]}`).stdout.split("\n");
  assert.equal(lines[0], ours);
  assert.deepEqual(lines.filter((line) => line.includes("Nothing is lost")), ["The author's headline (not checked): “Nothing is lost”"]);
  assert.doesNotMatch(command(["run", "-"], `headline: none\n${texts[0]}`).stdout, /author's/);
});
