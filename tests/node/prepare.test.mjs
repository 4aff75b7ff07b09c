// What npm builds before it installs or packs the package. A stand-in for Cargo records the command.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";

const SITE = { "dist/element.js": "" };

/** The arguments that Cargo gets from `npm <command>` in a checkout with these files, if it is started. */
function built(t, command, files = {}) {
  const root = mkdtempSync(join(tmpdir(), "quorate-"));
  t.after(() => rmSync(root, { recursive: true }));
  cpSync(new URL("../../js/command", import.meta.url), join(root, "js/command"), { recursive: true });
  for (const [name, text] of Object.entries({ ...files, "bin/cargo": '#!/bin/sh\nprintf %s "$*" > called\n' })) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text, { mode: 0o755 });
  }
  execFileSync(process.execPath, [join(root, "js/command/prepare.mjs")], { env: { PATH: join(root, "bin"), npm_command: command } });
  return existsSync(join(root, "called")) ? readFileSync(join(root, "called"), "utf8") : undefined;
}

test("an install skips Binaryen, and builds only once", (t) => {
  assert.equal(built(t, "install"), "xtask build --skip-binaryen");
  assert.equal(built(t, "install", { ...SITE, "target/site.optimizer": "none" }), undefined);
  assert.equal(built(t, "ci"), undefined);
});

test("a packed file always has optimized programs, and keeps a site that has them", (t) => {
  assert.equal(built(t, "pack"), "xtask build");
  assert.equal(built(t, "pack", { ...SITE, "target/site.optimizer": "none" }), "xtask build");
  assert.equal(built(t, "pack", { ...SITE, "target/site.optimizer": "binaryen" }), undefined);
});
