// npm runs this when it installs the package from a git URL, and before `npm pack`. It builds the site if there is none.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SITE } from "./result.mjs";

const root = join(SITE, ".."), command = process.env.npm_command ?? "";
// Somebody is waiting for an install, so that skips Binaryen. A packed file is made once, and gets the smallest programs.
const isPacking = ["pack", "publish"].includes(command);
// xtask/src/build.rs writes this file.
const optimizer = join(root, "target/site.optimizer");
const isQuickBuild = existsSync(optimizer) && readFileSync(optimizer, "utf8") === "none";
const hasSite = existsSync(join(SITE, "element.js")) && !(isPacking && isQuickBuild);

// `npm ci` only installs the tools of a checkout, and the build itself calls it.
if (command !== "ci" && !hasSite) {
  const words = ["xtask", "build", ...(isPacking ? [] : ["--skip-binaryen"])];
  const { error, status } = spawnSync("cargo", words, { cwd: root, stdio: ["ignore", 2, 2] });
  if (error) console.error("Building Quorate from its source needs Rust: see https://rustup.rs. A packed package needs only Node.js.");
  process.exitCode = status ?? 1;
}
