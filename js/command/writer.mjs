// The only code of the command that writes files. A write that fails leaves every old file as it was.
import { randomUUID } from "node:crypto";
import { accessSync, chmodSync, constants, lstatSync, mkdirSync, readlinkSync, realpathSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { statusOf } from "./output.mjs";
import { Refusal, reasonOf } from "./result.mjs";

/** @typedef {Map<string, string | Buffer>} Files The content for each path. */

/**
 * Writes each file under a temporary name, and renames them once all are finished.
 * @param {Files} files
 */
export function writeFiles(files) {
  /** @type {{ path: string, temporary: string, target: string }[]} */
  const staged = [];
  try {
    for (const [path, content] of files) {
      explained(path, () => {
        const old = statusOf(path);
        // A device or a pipe has no content to lose, and must not be replaced.
        if (old && !old.isFile()) return writeFileSync(path, content);
        if (old) accessSync(path, constants.W_OK);
        const target = behindLinks(path);
        const temporary = join(dirname(target), `.quorate-${randomUUID()}.tmp`);
        if (!staged.length) deferSignals();
        staged.push({ path, temporary, target });
        writeFileSync(temporary, content, { flag: "wx" });
        if (old) chmodSync(temporary, Number(old.mode));
      });
    }
    for (const { path, temporary, target } of staged) explained(path, () => renameSync(temporary, target));
  } finally {
    for (const { temporary } of staged) {
      if (statusOf(temporary)) rmSync(temporary);
    }
  }
}

/** Ctrl+C waits until the files are written, so that it leaves no temporary ones. */
function deferSignals() {
  for (const signal of /** @type {const} */ (["SIGINT", "SIGTERM"])) {
    if (process.listenerCount(signal)) continue;
    const stop = () => process.kill(process.pid, signal);
    process.once(signal, stop);
    setImmediate(() => process.off(signal, stop));
  }
}

/** @param {string} folder */
export function makeFolder(folder) {
  explained(folder, () => mkdirSync(folder, { recursive: true }));
}

/**
 * The file that a symbolic link leads to, even if it doesn't exist yet.
 * @param {string} path
 */
function behindLinks(path) {
  try {
    return realpathSync(path);
  } catch (error) {
    if (/** @type {NodeJS.ErrnoException} */ (error).code !== "ENOENT") throw error;
    const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink();
    return isLink ? resolve(realpathSync(dirname(path)), readlinkSync(path)) : path;
  }
}

/**
 * Calls `write`, and says in plain words why it failed.
 * @param {string} path
 * @param {() => unknown} write
 */
function explained(path, write) {
  try {
    write();
  } catch (error) {
    throw new Refusal(`Can't write ${path}: ${reasonOf(error)}.`);
  }
}
