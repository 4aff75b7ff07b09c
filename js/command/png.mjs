// Turns a picture into a PNG, with sharp and the fonts of this machine. sharp is optional, and only loads for a PNG.
import { Refusal } from "./result.mjs";

/** Twice the SVG's 72 dots per inch, as in the playground's downloads. */
const DENSITY = 144;
/** The side of the square in which a character is tried, in pixels. */
const CELL = 48;
/** Code points that Unicode leaves unassigned. The box for a missing character is wider above U+FFFF. */
const UNASSIGNED = ["\u0378", "\u{50000}"];

export async function library() {
  try {
    return (await import("sharp")).default;
  } catch {
    throw new Refusal("A PNG needs the package sharp. Install it with: npm install --include=optional sharp");
  }
}

/**
 * `missing` has the characters that came out as boxes.
 * @param {string} svg
 */
export async function toPng(svg) {
  const sharp = await library();
  return { png: await sharp(Buffer.from(svg), { density: DENSITY }).png().toBuffer(), missing: await missingCharacters(svg) };
}

/**
 * sharp doesn't report a missing font. So this draws each character, and compares its top and bottom with those of the box.
 * @param {string} svg
 */
async function missingCharacters(svg) {
  const texts = [...svg.matchAll(/<text\b.*?<\/text>/gs)].map(([text]) => text.replace(/<[^>]*>|&[^;]*;|[\s\p{M}\p{Cf}]/gu, ""));
  // sharp draws at most 32,767 pixels in a column.
  const used = [...new Set(texts.join(""))].slice(0, 600), all = [...UNASSIGNED, ...used];
  const cells = all.map((character, at) => `<text x="4" y="${CELL * at + 36}">${character}</text>`);
  const font = /font-family="[^"]*"/.exec(svg)?.[0] ?? "";
  const column = `<svg xmlns="http://www.w3.org/2000/svg" width="${CELL}" height="${CELL * all.length}" font-size="28" ${font}>${cells.join("")}</svg>`;
  const ink = await (await library())(Buffer.from(column)).extractChannel("alpha").raw().toBuffer();
  const outlines = all.map((_, at) => {
    const rows = Array.from({ length: CELL }, (_, row) => ink.subarray((at * CELL + row) * CELL).subarray(0, CELL));
    const edges = [rows.findIndex((row) => row.some(Boolean)), rows.findLastIndex((row) => row.some(Boolean))];
    return edges.map((edge) => `${edge} ${rows[edge]?.toString("hex")}`).join();
  });
  const boxes = outlines.splice(0, UNASSIGNED.length);
  return used.filter((_, at) => boxes.includes(outlines[at]));
}
