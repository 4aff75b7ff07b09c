// Drives Chromium, Firefox or WebKit with the few WebDriver commands that these tests need.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

export const KEY = { tab: "\uE004", enter: "\uE007", control: "\uE009", end: "\uE010" };

const PATIENCE_MS = 60_000;
const CHROMIUM = ["--headless=new", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--disable-background-networking", "--disable-component-update"];
const ENGINES = {
  chromium: [[process.env.CHROMEDRIVER ?? "chromedriver"], { "goog:chromeOptions": { args: CHROMIUM, binary: process.env.CHROME } }],
  firefox: [["geckodriver", "--host=127.0.0.1", "--websocket-port=0"], { "moz:firefoxOptions": { args: ["-headless"] } }],
  // WebKit needs a display.
  webkit: [["xvfb-run", "-a", "-s", "-screen 0 1400x1100x24 -nolisten tcp", "WebKitWebDriver", "--host=127.0.0.1"], {}],
};

export async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address();
  await once(server.close(), "close");
  return port;
}

export async function until(what, attempt) {
  let last;
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(100)) {
    const result = await attempt().catch((error) => { last = error; });
    if (result) return result;
  }
  throw new Error(`Waited in vain for: ${what}`, { cause: last });
}

/** An empty home folder, with a folder for WebKit's downloads. */
function newHome() {
  const home = mkdtempSync(join(tmpdir(), "quorate-")), downloads = join(home, "Downloads");
  for (const folder of [downloads, join(home, ".config")]) mkdirSync(folder);
  writeFileSync(join(home, ".config/user-dirs.dirs"), `XDG_DOWNLOAD_DIR="${downloads}"\n`);
  return { home, downloads };
}

/** Starts a browser, which is closed at the end of the test `t`. */
export async function browser(t, engine = "chromium") {
  const [[program, ...words], alwaysMatch] = ENGINES[engine], port = await freePort();
  const { home, downloads } = newHome(), env = { ...process.env, HOME: home, NO_AT_BRIDGE: "1" };
  const driver = spawn(program, [...words, `--port=${port}`], { env, stdio: "ignore", detached: true });
  driver.on("exit", () => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));
  let session = "";
  const call = async (path, body, method = body ? "POST" : "GET") => {
    const answer = await fetch(`http://127.0.0.1:${port}${session}${path}`, { method, headers: { "Content-Type": "application/json" }, body: body && JSON.stringify(body) });
    const { value } = await answer.json();
    if (!answer.ok) throw new Error(`${path}: ${value.error} ${value.message}`);
    return value;
  };
  t.after(() => call("", undefined, "DELETE").finally(() => process.kill(-driver.pid)));
  await until(program, () => call("/status"));
  session = `/session/${(await call("/session", { capabilities: { alwaysMatch } })).sessionId}`;

  const js = (expression) => call("/execute/sync", { script: `return ${expression}`, args: [] });
  const wait = (expression) => until(expression, () => js(expression));
  const act = (type, actions) => call("/actions", { actions: [{ type, id: type, actions }] });
  const move = ([x, y]) => ({ type: "pointerMove", x: Math.round(x), y: Math.round(y), duration: 50 });
  const middle = (element) => wait(`(it => { it.scrollIntoView({ block: "center", behavior: "instant" }); const { x, y, width, height } = it.getBoundingClientRect(); return width && [x + width / 2, y + height / 2] })(${element})`);
  const page = {
    js,
    wait,
    call,
    downloads,
    go: (url) => call("/url", { url }),
    /** Presses keys one after the other. */
    key: (text) => act("key", [...text].flatMap((value) => [{ type: "keyDown", value }, { type: "keyUp", value }])),
    chord: (...keys) => act("key", [...keys.map((value) => ({ type: "keyDown", value })), ...keys.toReversed().map((value) => ({ type: "keyUp", value }))]),
    /** Presses the element that an expression gives, and drags it if there is a distance. */
    async press(element, right = 0, down = 0) {
      const [x, y] = await middle(element), steps = right || down ? [0.3, 0.6, 1].map((share) => move([x + right * share, y + down * share])) : [];
      await act("pointer", [move([x, y]), { type: "pointerDown", button: 0 }, ...steps, { type: "pointerUp", button: 0 }]);
    },
    /** Sets the size of the page, without the window's own bars. */
    async size(width, height) {
      await call("/window/rect", { width, height });
      // The window takes a moment.
      await sleep(400);
      const [innerWidth, innerHeight] = await js("[innerWidth, innerHeight]");
      await call("/window/rect", { width: 2 * width - innerWidth, height: 2 * height - innerHeight });
      await sleep(400);
    },
  };
  await page.size(1280, 720);
  return page;
}

/** An expression for an element inside a figure. */
export const inside = (figure, selector) => `document.querySelector("${figure}").shadowRoot.querySelector("${selector}")`;

/** Scrolls to a figure, and waits until its text matches. */
export const says = (page, figure, pattern) =>
  page.wait(`(document.querySelector("${figure}").scrollIntoView({ block: "nearest" }), ${inside(figure, "slot")}.hidden && ${pattern}.test(${inside(figure, ".widget")}.textContent))`);
