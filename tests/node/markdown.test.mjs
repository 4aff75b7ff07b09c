// The blocks of a post, in the command, the module and the remark plugin.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { linesInFile } from "../../js/plugins/lines.mjs";
import remarkQuorate from "../../js/remark.mjs";
import { quorate } from "./quorate.mjs";

const program = fileURLToPath(new URL("../../js/command/main.mjs", import.meta.url));
const command = (words, input) => spawnSync(process.execPath, [program, ...words, "-"], { input, encoding: "utf8" });
const story = (expected) => `replication: leader\nat 1 ms Ann writes x = 1\nexpect ${expected}`;
const MET = story("no lost write"), UNMET = story("a lost write"), UNDECIDED = story("y = 1"), WRONG = "at 10 ms n1 crahses";
const TOO_LARGE = "replication: raft\nnodes: 50\nat 1 s Ann writes x = 1";
const block = (text, open = "```quorate", close = "```") => `${open}\n${text}\n${close}\n`;
const post = (...texts) => texts.map((text) => block(text)).join("\n");
const prefixed = (text, first, others = first) => first + text.trimEnd().replaceAll("\n", `\n${others}`) + "\n";
const outcomes = (text) => JSON.parse(command(["run", "--json"], text).stdout).blocks.map(({ line, exit }) => [line, exit]);

test("run checks every block, and says which one fails", () => {
  const { status, stdout } = command(["run"], `# A post\n\n${post(MET, UNMET)}`);
  assert.equal(status, 1);
  assert.match(stdout, /^Block 1, line 3\n.*Met: expect no lost.*\nBlock 2, line 9\n.*Not met: expect a lost.*\n2 blocks: 1 passed, 1 failed\.\n$/s);
});

test("run finds a block in every style", () => {
  const styles = [
    block(UNMET, "~~~quorate", "~~~"),
    block(UNMET, "```` quorate", "`````  "),
    block(UNMET, '```quorate id=a controls="crash time, play"'),
    block(UNMET, '```quorate{id="a"}'),
    block(UNMET, "``` {.quorate #a}"),
    block(UNMET, "```{#a .quorate}"),
    block(quorate.fromText(UNMET).address),
    ...["  ", "      ", "\t", "> ", ">", "> > "].map((prefix) => prefixed(block(UNMET), prefix)),
    prefixed(block(UNMET), "- ", "  "),
    prefixed(block(UNMET), "10.\t", "\t"),
    prefixed(block(UNMET), "> 1. > ", ">    > "),
    prefixed(block(UNMET), "[^note]: ", "    "),
    // The end of a quote, a list item or the file also ends a block.
    prefixed(`\`\`\`quorate\n${UNMET}`, "> "),
    prefixed(`\`\`\`quorate\n${UNMET}`, "* ", "  "),
    `\`\`\`quorate\n${UNMET}\n`,
  ];
  let text = block(MET);
  const expected = [[1, 0]];
  for (const style of styles) {
    text += "\nWords.\n\n";
    expected.push([text.split("\n").length, 1]);
    text += style;
  }
  for (const variant of [text, `\ufeff${text.replaceAll("\n", "\r\n")}`, text.replaceAll("\n", "\r")]) assert.deepEqual(outcomes(variant), expected);
});

test("run leaves out other languages, examples of blocks and comments, and one block answers like a plain text", () => {
  const others = [block("ls", "```sh"), block(block(UNMET), "````markdown", "````"), `<!--\n${block(UNMET)}-->\n`, block(UNMET, "```quorate-old"), "```quorate``` is inline.\n", "    ```\n"];
  const { status, stdout, stderr } = command(["run", "--json"], `${others.join("\n")}${"\n".repeat(6000)}${prefixed(block(MET), "> ")}`);
  assert.deepEqual([status, stderr, stdout], [0, "", command(["run", "--json"], MET).stdout]);
});

test("blocks without a language are checked if none is marked, and else get a warning", () => {
  assert.deepEqual(outcomes([MET, "$ ls", UNMET].map((text) => block(text, "```")).join("")), [[1, 0], [9, 1]]);
  assert.equal(command(["run"], prefixed(block(UNMET, "```"), "> ")).status, 1);
  assert.match(command(["run"], block(MET) + block(UNMET, "```")).stderr, /^-:6:1: warning: .*left out/);
});

test("the worst block decides the exit code, and an error doesn't hide the other blocks", () => {
  const cases = [[0, MET, MET], [3, UNDECIDED, MET], [1, UNDECIDED, UNMET, MET], [2, UNMET, WRONG], [2, TOO_LARGE, MET]];
  for (const [exit, ...texts] of cases) {
    for (const flags of [[], ["--json"]]) assert.equal(command(["run", ...flags], post(...texts)).status, exit, texts.join("|"));
  }
  const { stdout, stderr } = command(["run", "--json"], `${prefixed(block(WRONG), "> ")}\n${block(UNMET)}`), [wrong, unmet] = JSON.parse(stdout).blocks;
  assert.match(stderr, /^-:2:15: error: /);
  assert.deepEqual([wrong.block, wrong.errors[0].line, unmet.block, unmet.expectations[0].met], [1, 2, 2, false]);
});

test("a block that runs into the next one is an error", () => {
  const { status, stderr } = command(["run"], `\`\`\`quorate\n${UNMET}\n${block(MET)}`);
  assert.equal(status, 2);
  assert.match(stderr, /^-:5:1: error: This fence is inside a block/);
});

test("whatever reads only the first block warns of the next", () => {
  const { status, stdout, stderr } = command(["render"], post(MET, UNMET));
  assert.deepEqual([status, stdout], [0, command(["render"], MET).stdout]);
  assert.match(stderr, /^-:7:1: warning: .*only the first/);
  for (const call of [quorate.fromText, quorate.run, quorate.explain, quorate.illustrate]) {
    const lines = (text) => (call(text).warnings ?? []).map(({ line }) => line);
    assert.deepEqual(lines(post(MET, UNMET)), [7]);
    assert.deepEqual(lines(`\ufeff${block(MET)}${prefixed(block(UNMET, "~~~", "~~~"), "> ")}`), [6]);
    assert.deepEqual(lines(prefixed(block(UNMET), "> ") + block(MET)), [1]);
    assert.deepEqual(lines(`\`\`\`quorate\n${MET}\n${block(UNMET)}`), [5]);
    assert.deepEqual(lines(`Before\n${block(MET)}After`), []);
  }
});

/** Gives the plugin a block whose fence is in line 10, and returns its messages. */
async function messagesOf(value, options) {
  const messages = [], tree = { type: "root", children: [{ type: "code", lang: "quorate", value, position: { start: { line: 10 } } }] };
  const fail = (reason, { line }) => {
    throw new Error(`${line}: ${reason}`);
  };
  remarkQuorate(options)(tree, { path: "post.md", fail, message: (reason, { line }) => messages.push(`${line}: ${reason}`) });
  assert.equal(tree.children[0].data.hName, "quorate-sim");
  return messages;
}

test("the plugin warns of an expect that is not met or can't be checked, and strict fails the build", async (context) => {
  const printed = context.mock.method(console, "warn", () => {});
  assert.deepEqual(await messagesOf(MET, { strict: true }), []);
  assert.deepEqual(await messagesOf(`${MET}\nexpect a lost write\nexpect y = 1`), ["14: Not met: expect a lost write. Instead, the write x=1 at 1 ms got its “ok” and was not lost.", "15: Can’t tell: expect y = 1. It isn’t tested: nobody reads y."]);
  assert.equal(printed.mock.calls[0].arguments[0], "post.md:14: warning: Not met: expect a lost write. Instead, the write x=1 at 1 ms got its “ok” and was not lost.");
  assert.deepEqual(await messagesOf(quorate.fromText(UNMET).address), ["10: Not met: expect a lost write. Instead, the write x=1 at 1 ms got its “ok” and was not lost."]);
  await assert.rejects(messagesOf(UNMET, { strict: true }), /13: Not met/);
  await assert.rejects(messagesOf(UNDECIDED, { strict: true }), /13: Can’t tell/);
  await assert.rejects(messagesOf(WRONG), /11: .*Try: at 10 ms n1 crashes/);
  await assert.rejects(messagesOf(TOO_LARGE), /10: /);
});

test("a block that only asks gets its widget, and no picture of an empty run", async () => {
  const tree = { type: "root", children: [{ type: "code", lang: "quorate", value: "system: kafka\nwhat can go wrong?" }] };
  remarkQuorate()(tree, { path: "post.md", fail: assert.fail, message: assert.fail });
  const { hProperties, hChildren } = tree.children[0].data;
  assert.match(hProperties.scenario, /symptom=all/);
  assert.deepEqual(hChildren, []);
});

test("a block keeps the line of its file after a generator has cut the front matter and filled in templates", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-")), file = join(folder, "post.md");
  t.after(() => rmSync(folder, { recursive: true }));
  writeFileSync(file, `---\r\ntitle: A\r\n---\r\n${block("nodes: 4")}${prefixed(block("nodes: 4"), "> ")}${block("nodes: {{ count }}")}`);
  const lines = (path, ...counts) => linesInFile(path, counts.map((count) => ({ text: `nodes: ${count}\n`, line: 1 })), /^quorate/);
  assert.deepEqual(lines(file, 4, 4, 5), [4, 7, 10]);
  assert.deepEqual(lines(file, 9, 4), [1, 4]);
  for (const path of [undefined, join(folder, "virtual.md")]) assert.deepEqual(lines(path, 4), [1]);
});
