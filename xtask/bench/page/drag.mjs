// The cost of one step of a drag: the main thread's time, divided by that of a fixed loop in the same page.
import { LOOP, PAINTED, median, settled, stopwatch } from "./measure.mjs";

const STEPS = [12, 24, 36, 48, 36, 24, 12, -12, -24], ROUNDS = 3;

/** Runs in the page. */
const PREPARE = `{
  const kinds = ["event", "arrowhead", "token", "copy"];
  const mark = kinds.map((kind) => document.querySelector(".stage svg [data-part^=" + kind + "]")).find(Boolean), picture = mark.closest("svg");
  const box = mark.getBoundingClientRect(), isTiming = picture.matches(".sequence");
  const across = picture.matches(".racks") ? 8 : Number(isTiming), down = Number(!isTiming);
  window.send = async (type, by) => {
    const place = { clientX: box.x + box.width / 2 + across * by, clientY: box.y + box.height / 2 + down * by };
    const event = new PointerEvent(type, { bubbles: true, isPrimary: true, buttons: 1, ...place });
    (type === "pointerdown" ? mark : picture).dispatchEvent(event);
    do await painted(); while (document.querySelector(".working"));
  };
  window.hasChanged = () => window.drawn !== (window.drawn = picture.outerHTML);
}`;

/**
 * @param {import("playwright-core").Page} page
 * @param {import("./server.mjs").Site} site
 * @param {string} example
 */
export async function dragStep(page, site, example) {
  await page.goto(`${site.url}/examples/${example}/`);
  await settled(page);
  // Nothing is dragged on the stage.
  if (await page.locator(".on-stage").count()) await page.click("[name=picture]").then(() => page.click("[name=story]")).then(() => settled(page));
  const cpu = await stopwatch(page), steps = [], loops = [];
  await page.evaluate(`${PAINTED}${LOOP}${PREPARE}; send("pointerdown", 0)`);
  // The first press makes the page fetch other parts.
  await page.waitForTimeout(3200);
  for (let quiet = 0, left = 100; quiet < 3 && left > 0; left -= 1) quiet = await cpu(() => page.waitForTimeout(300)) < 3 ? quiet + 1 : 0;
  // Round 0 warms up. No place comes twice in two rounds.
  for (let round = 0; round <= ROUNDS; round += 1) {
    for (const by of STEPS) {
      const step = await cpu(() => page.evaluate(`send("pointermove", ${by + round})`));
      if (await page.evaluate("hasChanged()") && round) steps.push(step);
      if (round) loops.push(await cpu(() => page.evaluate("loop()")));
    }
  }
  if (steps.length < ROUNDS) throw new Error(`the picture of ${example} doesn't follow the drag`);
  return median(steps) / median(loops);
}
