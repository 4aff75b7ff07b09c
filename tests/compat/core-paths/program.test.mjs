// Records sample.rs, edits it, and asks the compiler whether the record still fits. This runs in the step `compat`.
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { inRepository } from "../options.mjs";
import { JSON_FLAGS, UNSTABLE } from "./docs.mjs";
import { grownRecord } from "./grow.mjs";

const SAMPLE = readFileSync(new URL("sample.rs", import.meta.url), "utf8");
const folder = mkdtempSync(join(tmpdir(), "quorate-"));
after(() => rmSync(folder, { recursive: true }));
const LIBRARY = ["-", "--edition=2024", "--crate-type=lib", "-Awarnings", `--out-dir=${folder}`], NAME = "--crate-name=quorate_core";
const cwd = inRepository("");

function recorded(source, earlier = "") {
  execFileSync("rustdoc", [...LIBRARY, NAME, ...JSON_FLAGS.split(" ")], { cwd, input: source, env: UNSTABLE });
  return grownRecord(earlier, [JSON.parse(readFileSync(join(folder, "quorate_core.json"), "utf8"))]);
}

/** The compiler's errors in a record. The source itself must compile. */
function errors(record, source) {
  execFileSync("rustc", [...LIBRARY, NAME, "--emit=metadata"], { cwd, input: source });
  const words = [...LIBRARY, "--emit=metadata", `--extern=quorate_core=${join(folder, "libquorate_core.rmeta")}`];
  return spawnSync("rustc", words, { cwd, input: record, encoding: "utf8" }).stderr;
}

function edited(from, to) {
  assert.ok(SAMPLE.includes(from), from);
  return SAMPLE.replace(from, to);
}

const RECORD = recorded(SAMPLE);

const BREAKS = [
  ["a new variant", "Stop,", "Stop, Pin,", /Pin` not covered/],
  ["a new hidden variant", "Stop,", "Stop, #[doc(hidden)] Pin,", /non-exhaustive patterns/],
  ["a new field", "pub nodes: u16,", "pub nodes: u16, pub racks: u8,", /missing field `racks`/],
  ["a first private field", "pub nodes: u16,", "pub nodes: u16, racks: u8,", /private fields/],
  ["a new field of a variant", "to: u8", "to: u8, from: u8", /missing field `from`/],
  ["`non_exhaustive` on an old type", "pub enum Verb", "#[non_exhaustive] pub enum Verb", /`_` not covered/],
  ["another type of a field", "nodes: u16", "nodes: u32", /mismatched types/],
  ["another type of a field next to a private one", "Vec<T>", "Box<Vec<T>>", /mismatched types/],
  ["another payload", "Wait(u64)", "Wait(u32)", /mismatched types/],
  ["another payload in an enum that may grow", "Late(u32)", "Late(u64)", /mismatched types/],
  ["another type of a constant", "LIMIT: usize", "LIMIT: u32", /mismatched types/],
  ["another type behind an alias", "Token = i64", "Token = u64", /mismatched types/],
  ["a new parameter", "text: &str", "text: &str, strict: bool", /mismatched types/],
  ["a shorter life of an argument", "text: &str", "text: &'static str", /mismatched types/],
  ["another receiver", "owner(&self", "owner(&mut self", /mismatched types/],
  ["other items of an iterator", "Item = u128", "Item = u64", /u128/],
  ["a stricter bound", "impl<T: Ord>", "impl<T: Ord + Copy>", /Copy/],
  ["a function that is not `const`", "pub const fn", "pub fn", /non-const/],
  ["a lost trait", "Clone, Debug", "Debug", /`Clone` is not implemented/],
  ["a private field that is not `Send`", "name: &'a str", "name: std::rc::Rc<&'a str>", /between threads/],
  ["a new required method", "fn tick(&self) {}", "fn tick(&self);", /missing: `tick`/],
  ["a new supertrait", "Machine: Clone", "Machine: Clone + Default", /Default/],
  ["another type at a second path", "Options as Settings", "Verb as Settings", /mismatched types/],
  ["a lost second path", "as Settings", "as Choices", /no `Settings`/],
];
for (const [what, from, to, error] of BREAKS) {
  test(`${what} breaks the record`, () => assert.match(errors(RECORD, edited(from, to)), error));
}

test("additions that break no program fit the record", () => {
  const source = edited("Late(u32),", "Late(u32), Early,")
    .replace("name: &'a str,", "name: &'a str, pub seed: u64, cache: u8,")
    .replace("fn tick(&self) {}", "fn tick(&self) {} fn wake(&self) {}");
  assert.equal(errors(RECORD, `${source} pub fn print() {}`), "");
});

test("hidden items are not recorded", () => assert.doesNotMatch(RECORD, /secret/));

test("a later release adds to the record, and removes nothing", () => {
  const later = `${edited("pub const LIMIT", "#[doc(hidden)] pub const LIMIT")} pub fn print() {}`, grown = recorded(later, RECORD);
  assert.deepEqual(RECORD.split("\n").filter((line) => !grown.includes(line)), []);
  assert.equal(errors(grown, later), "");
  assert.match(errors(grown, SAMPLE), /no `print`/);
  assert.equal(recorded(later, grown), grown);
});

// The record is written without the feature `bugs`, and compiled with it, as all tests are. `cfg!` in a body is fine.
test("no item of core depends on a feature", () => {
  const sources = readdirSync(inRepository("core"), { recursive: true }).filter((file) => file.endsWith(".rs"));
  assert.ok(sources.length > 100);
  const isConditional = (file) => /#!?\[cfg(_attr)?\([^\]]*\bfeature\b/.test(readFileSync(inRepository(`core/${file}`), "utf8"));
  assert.deepEqual(sources.filter(isConditional), []);
});
