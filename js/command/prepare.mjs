// npm runs this when it installs the package from a git URL, and before `npm pack`. It builds the site if there is none.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { SITE } from "./result.mjs";

// `npm ci` only installs the tools of a checkout, and the build itself calls it.
if (process.env.npm_command !== "ci" && !existsSync(join(SITE, "element.js"))) {
  // Somebody is waiting for an install. A packed file is made once, so it gets the smallest programs.
  const isPacking = ["pack", "publish"].includes(process.env.npm_command ?? "");
  const words = ["xtask", "build", ...(isPacking ? [] : ["--skip-binaryen"])];
  const { error, status } = spawnSync("cargo", words, { cwd: join(SITE, ".."), stdio: ["ignore", 2, 2] });
  if (error) console.error("Building Quorate from its source needs Rust: see https://rustup.rs. A packed package needs only Node.js.");
  process.exitCode = status ?? 1;
}
