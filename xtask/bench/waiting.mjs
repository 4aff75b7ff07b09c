// Measures how long a reader on a slow line waits. Usage: node waiting.mjs SITE_FOLDER CHROME
// Prints one line per figure, with tabs between its name, its median, its goal and its unit.
import { chromium } from "playwright-core";
import { serveCompressed } from "./waiting/server.mjs";
import { CASES } from "./waiting/cases.mjs";

const LINE = { offline: false, latency: 150, downloadThroughput: 1.6e6 / 8, uploadThroughput: 750e3 / 8 };
const SLOWDOWN = 4, ROUNDS = 3;

const [folder, executablePath] = process.argv.slice(2);
const [site, browser] = await Promise.all([serveCompressed(folder), chromium.launch({ executablePath })]);

/**
 * One visit with an empty cache.
 * @param {import("./waiting/cases.mjs").Case} which
 * @param {boolean} isSlow
 */
async function visit(which, isSlow) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } }), page = await context.newPage();
  if (isSlow) {
    const session = await context.newCDPSession(page);
    await session.send("Network.enable");
    await session.send("Network.emulateNetworkConditions", LINE);
    await session.send("Emulation.setCPUThrottlingRate", { rate: SLOWDOWN });
  }
  const figures = await which.measure(page, site);
  await context.close();
  return figures;
}

for (const which of CASES) {
  // The server compresses each file when it is first asked for it.
  await visit(which, false);
  const rounds = [];
  for (let round = 0; round < ROUNDS; round += 1) rounds.push(await visit(which, true));
  for (const [at, [name, goal, unit]] of which.figures.entries()) {
    const median = rounds.map((figures) => figures[at]).sort((a, b) => a - b)[ROUNDS >> 1];
    console.log([`${which.name}: ${name}`, median, goal, unit].join("\t"));
  }
}
await browser.close();
site.close();
