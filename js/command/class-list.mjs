// Finds the answers in a teacher's file: a table that a form or a spreadsheet has written, or a plain list of links.

/** @typedef {{ name: string, answer: string }} Answer The answer is empty if the row has no link. */
/** @typedef {{ line: number, cells: string[] }} Row */

/** A link anywhere in a text. It is a URL, or starts with its version. */
const LINK = /https?:\/\/[^\s"',;<>]+|(?<![\w=&.-])#?v=\d&[^\s"',;<>]+/;
const SCENARIO = /[#?]v=\d&|(^|[\s,;"])v=\d&/;
/** What a column of names may be called, unless it is one of the others. */
const NAME = /name|student|pupil|participant|nom\b|nombre/i, NO_NAME = /user ?name|file ?name|course|assignment|\bid\b|number/i;

/** @param {string} line */
const isComment = (line) => /^#(?!v=\d&)/.test(line.trim());

/**
 * True if a file has links, and isn't itself a scenario.
 * @param {string} text
 */
export function isList(text) {
  return text.split(/\r\n?|\n/).some((line) => !isComment(line) && SCENARIO.test(line));
}

/**
 * The rows of a table, each with the number of its first line. A cell in quotes may have separators and line breaks.
 * A quote that is never closed is text. csv-parse would refuse the file, or join that row to the next and lose a student.
 * @param {string} text
 * @param {string} separator
 * @returns {Row[]}
 */
function rowsOf(text, separator) {
  const cell = new RegExp(` *(?:"((?:[^"]|"")*)" *(?=[${separator}\\n]|$)|([^${separator}\\n]*))([${separator}\\n]|$)`, "gy");
  /** @type {Row[]} */
  const rows = [{ line: 1, cells: [] }];
  let line = 1;
  for (const [whole, quoted, bare, end] of text.matchAll(cell)) {
    rows[rows.length - 1].cells.push((quoted?.replaceAll('""', '"') ?? bare).replace(/\s+/g, " ").trim());
    line += whole.split("\n").length - 1;
    if (end === "\n") rows.push({ line, cells: [] });
    if (!end) break;
  }
  return rows;
}

/**
 * The separator that `sep=` names, or else the one next to the first link.
 * @param {string} text
 */
function separatorOf(text) {
  const link = /([,;\t]) *"?[^\s",;]*v=\d&/.exec(text) ?? /v=\d&[^\s",;]*"? *([,;\t])/.exec(text);
  return (/^"?sep=([,;\t|])/i.exec(text) ?? link)?.[1] ?? ",";
}

/** @param {string[]} cells */
function linkIn(cells) {
  const links = cells.flatMap((cell) => LINK.exec(cell)?.[0] ?? []);
  return links.find((link) => SCENARIO.test(link)) ?? links[0] ?? "";
}

/**
 * The columns with a student's name: those that the header calls so, or else those up to the first link.
 * @param {string[]} header
 * @param {number} linkColumn
 * @returns {(column: number) => boolean}
 */
function nameColumns(header, linkColumn) {
  const isName = (/** @type {number} */ at) => at !== linkColumn && NAME.test(header[at] ?? "") && !NO_NAME.test(header[at]);
  return header.some((_, at) => isName(at)) ? isName : (at) => at <= Math.max(linkColumn, 1);
}

/**
 * One answer for each student. A student without a link stays in the list, so that nobody is left out unnoticed.
 * @param {string} content
 * @param {string} source The name of the file.
 * @returns {Answer[]}
 */
export function answersInList(content, source) {
  const text = content.replace(/^\uFEFF/, "").replace(/\r\n?/g, "\n"), isTable = /\.[ct]sv$/i.test(source);
  const all = isTable ? rowsOf(text, separatorOf(text)) : text.split("\n").map((line, at) => ({ line: at + 1, cells: [line.trim()] }));
  const rows = all.filter(({ cells }) => cells.some(Boolean) && !/^(sep=|```)/i.test(cells[0]) && (isTable && linkIn(cells.slice(1)) || !isComment(cells[0])));
  const first = rows.findIndex(({ cells }) => linkIn(cells)), linkColumn = rows[first].cells.findIndex((cell) => linkIn([cell]));
  // Above the first link, the last row that names the column of links is the header. What is above that is a title.
  const above = rows.slice(0, isTable ? first : 0), namesLinks = (/** @type {Row} */ { cells }) => Boolean(cells[linkColumn]);
  const isLabelled = (/** @type {Row} */ row) => namesLinks(row) && /link|url|answer|response|solution|address/i.test(row.cells[linkColumn]);
  const headers = above.map((row, at) => (above.some(isLabelled) ? isLabelled(row) : namesLinks(row)) ? at : -1);
  const headerAt = Math.max(...headers, above.length ? 0 : -1), header = rows[headerAt]?.cells ?? [];
  const isName = nameColumns(above.find((row) => namesLinks(row) && row.cells.some((cell) => NAME.test(cell)))?.cells ?? header, linkColumn);
  const repeatsHead = (/** @type {Row} */ row) => above.slice(0, headerAt + 1).some(({ cells }) => `${cells}`.toLowerCase() === `${row.cells}`.toLowerCase());
  // Some forms add a row of ids below their header.
  const isHead = (/** @type {Row} */ row) => !linkIn(row.cells) && (repeatsHead(row) || /^\{"/.test(row.cells[0]) || isTable && NAME.test(row.cells[0]) && isLabelled(row));
  return rows.slice(headerAt + 1).filter((row) => !isHead(row)).map(({ line, cells }) => {
    const answer = linkIn(cells), words = cells.filter((_, at) => isName(at)).map((cell) => cell.replace(answer, ""));
    const name = words.join(" ").replace(/["<>]/g, "").replace(/^[\s,;:]+|[\s,;:]+$/g, "");
    return { name: name || `${source}:${line}`, answer };
  });
}
