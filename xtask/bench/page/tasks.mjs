// The cost of an action once the program is there. A reader notices its longest task, because the page can't answer meanwhile.
import { LOOP, median } from "./measure.mjs";
import { KAFKA } from "./waits.mjs";

/** @typedef {import("./visit.mjs").Visit} Visit */
/** @typedef {AsyncGenerator<[name: string, cost: import("./visit.mjs").Cost]>} Actions */

const CALM = "!!document.querySelector('#app:not([aria-busy]) .stage svg') && !document.querySelector('[aria-busy=true], .working')";
/** The page fetches ahead for this long after the first press. */
const PREFETCH_MS = 3500;

/** @param {Visit} visit */
const frame = ({ page }) => page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done, 20)))");

/**
 * The mean time of several actions, and the longest task of all.
 * @param {Visit} visit
 * @param {number} times
 * @param {(at: number) => Promise<unknown>} action
 */
async function repeated(visit, times, action) {
  const cost = await visit.measure(async () => {
    for (let at = 0; at < times; at += 1) await action(at).then(() => frame(visit));
  }, "true");
  return { ...cost, ms: cost.ms / times };
}

/** @type {(visit: Visit, path: string) => Actions} */
async function* opened(visit, path) {
  await visit.open(path);
  await visit.until(CALM);
  yield ["the seconds after the first press", await visit.measure(() => visit.page.keyboard.press("Shift").then(() => visit.page.waitForTimeout(PREFETCH_MS)))];
}

/** @type {(visit: Visit) => Actions} */
async function* dragged(visit) {
  const { page } = visit;
  // Nothing is dragged on the stage.
  if (await page.locator(".on-stage").count()) await page.click("[name=picture]").then(() => page.click("[name=story]")).then(() => visit.until(CALM));
  await page.evaluate(`window.send = (type, by) => {
    const mark = [...document.querySelectorAll(".stage svg :is([data-part^=event], [data-part^=arrowhead])")].findLast((it) => it.getClientRects().length);
    if (type === "pointerdown") window.from = mark.getBoundingClientRect();
    const isTiming = mark.closest("svg").matches(".sequence");
    const place = { clientX: from.x + from.width / 2 + (isTiming ? by : 0), clientY: from.y + from.height / 2 + (isTiming ? 0 : by) };
    (type === "pointerdown" ? mark : mark.closest("svg")).dispatchEvent(new PointerEvent(type, { bubbles: true, isPrimary: true, buttons: 1, pointerId: -1, ...place }));
  }; window.hasChanged = () => window.drawn !== (window.drawn = document.querySelector("#app").textContent); 0`);
  for (const call of ["'pointerdown', 0", "'pointermove', -20", "'pointermove', -45"]) await page.evaluate(`send(${call})`).then(() => frame(visit));
  await page.evaluate("hasChanged()");
  // A step that changes nothing flatters the mean, so the row says how many did.
  let changes = 0;
  const cost = await repeated(visit, 4, async (at) => {
    await page.evaluate(`send("pointermove", ${at % 2 ? -90 - 10 * at : -20 - 5 * at})`);
    do await frame(visit); while (await page.locator(".working").count());
    changes += Number(await page.evaluate("hasChanged()"));
  });
  yield [`a step of a drag (${changes} of 4 changed the page)`, cost];
  yield ["the drop, with causes", await visit.measure(() => page.evaluate("send('pointerup', -120)"), CALM)];
}

/** @type {(visit: Visit) => Actions} */
async function* typed(visit) {
  const { page } = visit, editor = "document.querySelector('.editor')?.shadowRoot?.querySelector('.cm-content')";
  await page.click("[name=edit]");
  await visit.until(`!!${editor}`);
  await page.evaluate(`${editor}.focus()`);
  await page.keyboard.press("Control+End");
  await page.keyboard.insertText("\nat 25 s Audit writes note = a");
  await visit.until(CALM);
  yield ["a key, then the run and its causes", await visit.measure(() => page.keyboard.press("b").then(() => page.waitForTimeout(400)), CALM)];
  // The page waits 200 ms for the next key. From here on, that timer never fires.
  await page.evaluate("{ const later = setTimeout; window.setTimeout = (call, ms) => ms === 200 ? 0 : later(call, ms); 0 }");
  yield ["a key alone", await repeated(visit, 5, () => page.keyboard.press("b"))];
}

/**
 * @param {import("./server.mjs").Files} files Gets the post.
 * @param {(text: string) => string} addressOf
 * @returns {Record<string, (visit: Visit) => Actions>}
 */
export function tasks(files, addressOf) {
  files.add("/widget.html", '<!doctype html><meta charset="utf-8"><quorate-sim scenario="v=2&s=crash-modes"></quorate-sim><script type="module" src="embed.js"></script>');
  return {
    async* "Kafka text"(visit) {
      yield* opened(visit, `play/#${addressOf(KAFKA)}`);
      yield* dragged(visit);
      yield* typed(visit);
    },
    async* "crash-modes"(visit) {
      yield* opened(visit, "play/#v=2&s=crash-modes");
      yield* dragged(visit);
    },
    async* "Raft for real"(visit) {
      yield* opened(visit, "challenges/raft-for-real/");
      for (const [list, option] of ["3", "1", "1"].entries()) {
        await visit.page.locator("select[name=option]").nth(list).selectOption(option);
        await visit.until(CALM);
      }
      yield ["the attack on a winning design", await visit.measure(() => visit.page.click("[name=attack]"), "!!document.querySelector('.task.won')")];
    },
    async* "What can go wrong?"(visit) {
      const answered = "!!document.querySelector('#tool:not([aria-busy]) .prevention')";
      await visit.open("systems/");
      await visit.until();
      // The search runs in a worker, so an idle page may still be waiting for it.
      const choose = async (/** @type {string} */ system) => {
        await visit.page.selectOption("[data-control='system@0']", system);
        while (!await visit.page.evaluate(`location.hash.includes("${system}") && ${answered}`)) await visit.until();
      };
      await choose("mysql");
      for (const system of ["etcd", "cassandra"]) yield [`showing the list for ${system}`, await visit.measure(() => choose(system), "true")];
    },
    async* widget(visit) {
      await visit.open("widget.html");
      await visit.until("!!document.querySelector('quorate-sim')?.shadowRoot?.querySelector('slot[hidden]')");
      const crashAt = (/** @type {number} */ us) => visit.page.evaluate(`document.querySelector("quorate-sim").change("do=2.put.x.1_13.put.x.2_23.put.x.3_${us}us.kill.n1")`);
      await repeated(visit, 3, (at) => crashAt(32_000 + 100 * at));
      yield ["an update", await repeated(visit, 6, (at) => crashAt(33_000 + 100 * at))];
    },
  };
}

/**
 * The processor time of the fixed loop in this page, in ms.
 * @param {Visit} visit
 */
export async function loopMs(visit) {
  await visit.page.evaluate(LOOP);
  const times = [];
  for (let round = 0; round < 9; round += 1) {
    const before = await visit.cpuMs();
    await visit.page.evaluate("loop()");
    times.push(await visit.cpuMs() - before);
  }
  return median(times);
}
