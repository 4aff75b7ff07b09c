// A newcomer's checkout: the files of the working tree, with nothing installed.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, relative, resolve } from "node:path";
import { FOREIGN, ROOT } from "../../xtask/node/scope.mjs";
import { browser, freePort, inside } from "./browser.mjs";

/** Kept between runs. In our own target folder, the copy would replace programs that other steps are using. */
const TARGET = resolve(ROOT, process.env.CARGO_TARGET_DIR ?? "target", "fresh-checkout");

/** The copy is outside the repository, or Node.js would find our packages above it. Its files keep their times, for Cargo. */
function freshCheckout() {
  const folder = mkdtempSync(join(tmpdir(), "quorate-"));
  const filter = (file) => !FOREIGN.includes(relative(ROOT, file)) && basename(file) !== "node_modules";
  cpSync(ROOT, folder, { recursive: true, preserveTimestamps: true, filter });
  return folder;
}

/**
 * Starts a server in a fresh checkout, and returns its URL and its folder once its output matches `ready`. The test `t` fails if the output
 * matches `failed` first. At its end, the server and all its child processes are stopped.
 */
export async function serveFreshCheckout(t, [program, ...words], { ready, failed }) {
  const cwd = freshCheckout(), port = await freePort();
  const env = { ...process.env, CARGO_TARGET_DIR: TARGET, CARGO_INCREMENTAL: "0", npm_config_prefer_offline: "true" };
  const server = spawn(program, [...words, `--port=${port}`], { cwd, env, detached: true, stdio: ["ignore", "pipe", "pipe"] });
  const closed = once(server, "close");
  const stop = async () => {
    if (server.pid && server.exitCode === null && server.signalCode === null) process.kill(-server.pid, "SIGKILL");
    await closed.finally(() => rmSync(cwd, { recursive: true, force: true }));
  };
  t.after(stop);
  // Ctrl-C doesn't reach a detached process.
  for (const signal of ["SIGINT", "SIGTERM"]) process.once(signal, () => stop().finally(() => process.exit(1)));

  let output = "";
  const decided = new Promise((done) => {
    for (const stream of [server.stdout, server.stderr]) {
      stream.setEncoding("utf8").on("data", (text) => {
        output += text;
        if (ready.test(output) || failed.test(output)) done();
      });
    }
  });
  await Promise.race([decided, closed]);
  assert.ok(ready.test(output) && !failed.test(output), `${program} ${words.join(" ")} failed:\n${output}`);
  assert.ok(existsSync(join(cwd, "node_modules/esbuild")), "the packages are installed in the copy");
  return { url: `http://127.0.0.1:${port}/`, cwd };
}

/** Checks that the program answers a press, and that the editor opens, which is bundled from npm packages. */
export async function tryPlayground(t, url) {
  const page = await browser(t);
  const button = (text) => `[...document.querySelectorAll("#app:not([aria-busy]) button")].find(it => ${text}.test(it.textContent))`;
  await page.go(`${url}#v=2&s=ring`);
  await page.press(button(/Add Node-E/));
  await page.wait(`/Node-E/.test(document.querySelector("h1").textContent)`);
  await page.press(button(/^Edit$/));
  await page.wait(`/Node-E/.test(${inside(".editor", ".cm-content")}.textContent)`);
}
