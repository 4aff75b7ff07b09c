// The command and the module read a file alike, in whichever encoding it was saved.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { fileURLToPath } from "node:url";
import { quorate } from "./quorate.mjs";

const MAIN = fileURLToPath(new URL("../../js/command/main.mjs", import.meta.url));
const command = (words, input) => spawnSync(process.execPath, [MAIN, ...words, "-"], { input, encoding: "utf8" });

/** The letters that Windows-1252 has and Latin-1 lacks. */
const BEYOND_LATIN_1 = { "€": "\x80", "„": "\x84", "“": "\x93", "”": "\x94" };
const windows1252 = (text) => Buffer.from(text.replace(/[€„“”]/g, (letter) => BEYOND_LATIN_1[letter]), "latin1");
const utf16 = (text) => Buffer.from(text, "utf16le");

const FILES = [
  ["a scenario", ["run"], '# „groß“\nreplication: leader\nnodes: Köln, Tromsø\nat 2 ms Jürgen writes price = "12 €"\nat 3 ms Köln crashes\n', /Jürgen[^]*12 €/],
  ["a configuration", ["ask"], "# Für £5 in Zürich\nacks=all\nmin.insync.replicas=zwölf\ndefault.replication.factor=3\n", /zwölf/],
  ["a cluster's output", ["cluster", "--off", "Malmö"], `Datacenter: Süd\n${["Malmö", "Århus", "Genève"].map((rack, at) => `UN 10.0.0.${at} 1 GiB 16 100.0% abcdef-${at} ${rack}\n`).join("")}`, /Malmö/],
  ["a history", ["check"], "client,action,value,start,end\nZoë,write,1,0,1\nZoë,write,2,2,3\nJürgen,read,1,4,5\n", /Jürgen/],
];

for (const [what, words, text, ownWords] of FILES) {
  test(`${what} reads alike in UTF-8, marked UTF-16 and Windows-1252`, () => {
    const answer = (bytes) => {
      const { status, stdout, stderr } = command(words, bytes);
      return { status, stdout, stderr };
    };
    const clean = answer(text);
    assert.match(clean.stdout + clean.stderr, ownWords);
    for (const bytes of [`\ufeff${text}`, utf16(`\ufeff${text}`), utf16(`\ufeff${text}`).swap16()]) assert.deepEqual(answer(bytes), clean);
    const guessed = answer(windows1252(text));
    const [warning, ...others] = guessed.stderr.split("\n");
    assert.match(warning, /^Standard input: warning: .*windows-1252/);
    assert.deepEqual({ ...guessed, stderr: others.join("\n") }, clean);
  });
}

test("UTF-16 without its mark is refused by name", () => {
  const { status, stderr } = command(["run"], utf16("replication: leader\n"));
  assert.equal(status, 2);
  assert.match(stderr, /UTF-16 without its byte order mark.*Save it as UTF-8/);
});

test("readKeys reads marked UTF-16, and guesses nothing", () => {
  const text = "ann\r\nzoë\r\n";
  for (const bytes of [utf16(`\ufeff${text}`), utf16(`\ufeff${text}`).swap16()]) {
    assert.deepEqual(quorate.readKeys(bytes), { keys: ["ann", "zoë"], problems: [] });
  }
  const legacy = quorate.readKeys(windows1252(text));
  assert.deepEqual([legacy.keys, legacy.problems[0].message], [["ann"], "Line 2 is not UTF-8 text."]);
  const unmarked = quorate.readKeys(utf16(text));
  assert.deepEqual(unmarked.keys, []);
  assert.match(unmarked.problems[0].message, /UTF-16 without its byte order mark/);
});
