// The record of quorate-core is a Rust module with one function for each path, and one statement on each line.
import { statementsFor } from "./program.mjs";

const HEAD = `// What the releases of quorate-core offer. record.mjs adds to this file. Never edit it: core.rs says what to do about an error.

use quorate_core::*;
`;

/** Adds what a release offers to the text of a record. No statement is ever removed. */
export function grownRecord(record, docs) {
  const blocks = [...record.matchAll(/^fn (\w+)\(\) \{\n([^]*?)^\}/gm)];
  const functions = new Map(blocks.map(([, name, body]) => [name, body.match(/\S.*/g)]));
  for (const [path, statements] of statementsFor(docs)) {
    const name = `of_${path.replace("quorate_core::", "").replaceAll("::", "__")}`;
    functions.set(name, [...new Set([...(functions.get(name) ?? []), ...statements])]);
  }
  const written = [...functions].filter(([, statements]) => statements.length).sort(([one], [other]) => (one < other ? -1 : 1));
  return [HEAD, ...written.map(([name, statements]) => `fn ${name}() {\n${statements.map((line) => `    ${line}\n`).join("")}}\n`)].join("\n");
}
