// Drags a mark of the open example back and forth, and returns our own work for each step in milliseconds. Runs in the page as the
// body of an async function, after timing.js.
const STEPS = [12, 24, 36, 48, 36, 24, 12, -12, -24];
const MARKS = ["event", "arrowhead", "token", "copy"].map((kind) => `.stage [data-part^=${kind}]`);
const mark = [...MARKS, ".racks [data-part^=n]"].map((it) => document.querySelector(it)).find(Boolean);
if (!mark) return [];
const picture = mark.closest("svg"), box = mark.getBoundingClientRect();
const across = picture.matches(".racks") ? 8 : 0;

/** @type {(target: Element, type: string, by: number) => void} */
const send = (target, type, by) => {
  const place = { clientX: box.x + box.width / 2 + across * by, clientY: box.y + box.height / 2 + by };
  target.dispatchEvent(new PointerEvent(type, { bubbles: true, isPrimary: true, buttons: 1, ...place }));
};

const times = [];
send(mark, "pointerdown", 0);
for (const by of STEPS) {
  await painted();
  performance.clearMeasures(MEASURE);
  send(picture, "pointermove", by);
  await painted();
  while (document.querySelector(".working")) await painted();
  // A step that is too small to change the scenario isn't measured.
  times.push(...performance.getEntriesByName(MEASURE).map((it) => it.duration));
}
send(picture, "pointercancel", 0);
return times;
