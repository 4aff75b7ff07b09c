// Carries a press from a figure's drawing over to the live figure. The two have different layouts, but the same labels. So a press
// is remembered by the words that it was on or near.

/** @typedef {{ x: number, y: number }} Point */
/** `row` is the label of a story's row. @typedef {Point & { words: string, row?: string, distance: number }} Label */
/** The nearest label comes first. @typedef {Point & { labels: Label[] }} Press */

/** The usual width of a letter, as a share of the font size. */
const LETTER = 0.55;

/**
 * @param {string} svg
 * @param {Point} point In the drawing's own units.
 * @returns {Press}
 */
export function pressOn(svg, point) {
  // A security policy would report the style sheet.
  const drawing = new DOMParser().parseFromString(svg.replace(/<style>.*<\/style>/, ""), "image/svg+xml");
  const labels = [.../** @type {NodeListOf<SVGTextElement>} */ (drawing.querySelectorAll("g text"))].map((text) => {
    const number = (/** @type {string} */ name) => Number(text.getAttribute(name)), words = text.textContent ?? "";
    const size = number("font-size") || 13, half = LETTER * size * words.length / 2;
    const shift = { middle: 0, end: -half }[text.getAttribute("text-anchor") ?? ""] ?? half;
    let centre = new DOMPoint(number("x") + shift, number("y") - size / 3);
    for (let it = /** @type {Node | null} */ (text); it instanceof SVGGraphicsElement; it = it.parentNode) {
      centre = centre.matrixTransform(it.transform.baseVal.consolidate()?.matrix);
    }
    const { x, y } = centre, distance = Math.hypot(Math.max(0, Math.abs(point.x - x) - half), Math.max(0, Math.abs(point.y - y) - size));
    return { x, y, words, row: text.closest("[role=list] [role=img]")?.getAttribute("aria-label") ?? undefined, distance };
  });
  return { ...point, labels: labels.sort((one, other) => one.distance - other.distance) };
}

/** @param {Element} element */
function centreOf(element) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
}

/**
 * Presses the same place of the live figure.
 * @param {Press} press
 * @param {ShadowRoot} root
 */
export async function repeat(press, root) {
  // The figure measures its room, and then draws again.
  for (let frames = 3; frames; frames--) await new Promise(requestAnimationFrame);
  const all = (/** @type {string} */ selector) => [...root.querySelectorAll(`.widget svg ${selector}`)].filter((it) => it.getClientRects().length);
  const texts = all("text"), rows = all("[aria-label]");
  const twinOf = (/** @type {Label} */ label) => {
    const { row, words } = label;
    // A row that can be moved is a slider, whose value is its time.
    if (row) return rows.find(({ ariaValueText, ariaLabel }) => `${ariaValueText ? `${ariaValueText}: ` : ""}${ariaLabel}`.startsWith(row));
    // The same words can stand in several places, which both pictures list in reading order.
    const earlier = press.labels.filter((it) => it.words === words && (it.y - label.y || it.x - label.x) < 0).length;
    const inOrder = (/** @type {Element} */ one, /** @type {Element} */ other) => centreOf(one).y - centreOf(other).y || centreOf(one).x - centreOf(other).x;
    return texts.filter((it) => it.textContent === words).sort(inOrder)[earlier];
  };
  const pairs = press.labels.flatMap((label) => {
    const twin = twinOf(label);
    return twin ? [{ label, twin }] : [];
  });
  if (!pairs.length) return;
  const [{ label, twin }] = pairs;
  twin.scrollIntoView({ block: "nearest", behavior: "instant" });
  const centre = centreOf(twin);
  // The label that is farthest away along an axis tells how much the picture has grown.
  const along = (/** @type {"x" | "y"} */ axis) => {
    if (label.row || !label.distance) return centre[axis];
    const span = (/** @type {{ label: Label }} */ pair) => pair.label[axis] - label[axis];
    const far = pairs.filter((it) => !it.label.row).reduce((one, other) => Math.abs(span(other)) > Math.abs(span(one)) ? other : one);
    const scale = Math.abs(span(far)) > 50 ? (centreOf(far.twin)[axis] - centre[axis]) / span(far) : 1;
    return centre[axis] + (press[axis] - label[axis]) * scale;
  };
  const [clientX, clientY] = [along("x"), along("y")], target = root.elementFromPoint(clientX, clientY);
  if (target?.closest("svg") && !target.closest("button, a")) target.dispatchEvent(new MouseEvent("click", { bubbles: true, composed: true, clientX, clientY }));
}
