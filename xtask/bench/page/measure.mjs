// What the measurements of the page share.

/** @typedef {import("playwright-core").Page} Page */

/** Ten a second. */
const MAX_LOOKS = 600;

/** @param {number[]} all */
export const median = (all) => all.toSorted((a, b) => a - b)[all.length >> 1];

/**
 * Waits until an expression has a value. The site's security policy blocks `waitForFunction`.
 * @param {Page} page
 * @param {string} expression
 */
export async function until(page, expression) {
  for (let left = MAX_LOOKS; left > 0; left -= 1) {
    const value = await page.evaluate(expression);
    if (value) return value;
    await page.waitForTimeout(100);
  }
  throw new Error(`${page.url()} never got to ${expression}`);
}

/** @param {Page} page */
export const settled = (page) => until(page, "!!document.querySelector('.stage svg') && !document.querySelector('[aria-busy=true], .working')");

/**
 * The main thread's processor time so far, in ms.
 * @param {import("playwright-core").CDPSession} session
 */
export const threadTime = async (session) => 1000 * ((await session.send("Performance.getMetrics")).metrics.find((it) => it.name === "ThreadTime")?.value ?? NaN);

/**
 * Returns a function that gives the main thread's processor time for some work, in ms: script, style, layout and paint.
 * @param {Page} page
 */
export async function stopwatch(page) {
  const session = await page.context().newCDPSession(page);
  await session.send("Performance.enable");
  return async (/** @type {() => Promise<unknown>} */ work) => {
    const before = await threadTime(session);
    await work();
    return await threadTime(session) - before;
  };
}

/** A script that defines `painted()`. After 16 ms, Yew leaves its effects to later tasks, so it waits for those too. */
export const PAINTED = `{
  const task = () => new Promise((done) => setTimeout(done));
  window.painted = () => new Promise(requestAnimationFrame).then(task).then(task).then(task);
}`;

/** A script that defines `loop()`. Never change it: it is the unit. It allocates nothing, so the page's garbage doesn't affect it. */
export const LOOP = `{
  const table = new Int32Array(1 << 16);
  const mix = (x) => {
    for (let i = 0; i < 200; i++) {
      x = (Math.imul(x, 1664525) + 1013904223) | 0;
      if (x & 0x400000) table[x >>> 16] ^= i;
      else table[i] ^= table[x >>> 16];
    }
  };
  window.loop = () => { for (let seed = 0; seed < 5000; seed++) mix(seed); };
  for (let i = 0; i < 10; i++) loop();
}`;
