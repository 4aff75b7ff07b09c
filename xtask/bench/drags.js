/**
 * Drags a mark of the open example back and forth. Runs in the page, after timing.js.
 * @param {() => Promise<void>} painted
 * @param {string} measure the name under which the page measures an edit
 * @returns {Promise<number[]>} our own work for each step, in milliseconds
 */
globalThis.dragSteps = async (painted, measure) => {
  const steps = [12, 24, 36, 48, 36, 24, 12, -12, -24];
  const marks = ["event", "arrowhead", "token", "copy"].map((kind) => `.stage [data-part^=${kind}]`);
  const mark = [...marks, ".racks [data-part^=n]"].map((it) => document.querySelector(it)).find(Boolean);
  const picture = mark?.closest("svg");
  if (!mark || !picture) return [];
  const box = mark.getBoundingClientRect(), across = picture.matches(".racks") ? 8 : 0;

  /** @type {(target: Element, type: string, by: number) => void} */
  const send = (target, type, by) => {
    const place = { clientX: box.x + box.width / 2 + across * by, clientY: box.y + box.height / 2 + by };
    target.dispatchEvent(new PointerEvent(type, { bubbles: true, isPrimary: true, buttons: 1, ...place }));
  };

  const times = [];
  send(mark, "pointerdown", 0);
  for (const by of steps) {
    await painted();
    performance.clearMeasures(measure);
    send(picture, "pointermove", by);
    await painted();
    while (document.querySelector(".working")) await painted();
    // A step that is too small to change the scenario isn't measured.
    times.push(...performance.getEntriesByName(measure).map((it) => it.duration));
  }
  send(picture, "pointercancel", 0);
  return times;
};
