// The answers of a class, in tables as forms and spreadsheets write them.
import assert from "node:assert/strict";
import { test } from "node:test";
import { answersInList } from "../../js/command/class-list.mjs";

const [A, B] = ["https://example.org/play/#v=2&s=blank&rf=2", "v=2&s=blank&rf=3"];
const BOTH = [{ name: "Anna", answer: A }, { name: "Bob", answer: B }];

test("titles, headers and empty rows are no students", () => {
  for (const head of ["", "name,link\n", "sep=,\nname,link\n", "\uFEFFWeek 3,\n,\nname,link\n", "Week 3\n\nname,link\nName,Answer\n", "Week 3\n", "Wer,Was\n"]) {
    assert.deepEqual(answersInList(`${head}Anna,${A}\r\n,\r\nBob,${B}\r\n\r\n`, "a.csv"), BOTH, head);
  }
  assert.deepEqual(answersInList(`name,link\nAnna,${A}\nname,link\nBob,${B}`, "a.csv"), BOTH);
});

test("a name comes from its own columns, whatever the separator", () => {
  for (const separator of [",", ";", "\t"]) {
    const rows = [["Time", "Name", "Link", "Remark"], ["9:00", "Anna", A, '"two\nlines, and ""quotes"""'], ["9:05", '"Bob"', `"${B}"`, ""]];
    assert.deepEqual(answersInList(rows.map((row) => row.join(separator)).join("\n"), "a.csv"), BOTH);
  }
  assert.deepEqual(answersInList(`First name,Last name,Link\nAnna,"de\nVries",${A}`, "a.csv"), [{ name: "Anna de Vries", answer: A }]);
  assert.deepEqual(answersInList(`${A},Anna,late\n${B},Bob,`, "a.csv"), BOTH);
});

test("a student without a link stays in the list, also in the first row", () => {
  assert.deepEqual(answersInList(`name,link\nCy,\nAnna,${A}\nDee,forgot it`, "a.csv").map(({ name }) => name), ["Cy", "Anna", "Dee"]);
  assert.deepEqual(answersInList(`# week 3\nCy\nAnna: ${A}\n<${B}>`, "a.txt").map(({ name }) => name), ["Cy", "Anna", "a.txt:4"]);
});

test("a quote that is never closed costs no student their row", () => {
  for (const bob of ["Bob", '"Bob"']) assert.deepEqual(answersInList(`"Anna,${A}\n${bob},${B}`, "a.csv"), BOTH);
});
