// Runs rustdoc on the crates of core.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { TARGET, inRepository } from "../options.mjs";

/** Rustdoc's JSON is unstable. RUSTC_BOOTSTRAP allows it on our pinned toolchain. */
export const JSON_FLAGS = "-Z unstable-options --output-format json", UNSTABLE = { ...process.env, RUSTC_BOOTSTRAP: "1" };

/** Rustdoc's JSON of `quorate-core` without features, and then of the crates inside its folder. */
export function coreDocs() {
  const isCrate = (name) => existsSync(inRepository(`core/${name}/Cargo.toml`));
  const names = ["core", ...readdirSync(inRepository("core")).filter(isCrate)];
  // In the usual folder, RUSTC_BOOTSTRAP would make the next build compile all macros again.
  const folder = `${TARGET}/rustdoc`;
  const args = ["doc", "--no-deps", "--lib", `--target-dir=${folder}`, ...names.map((name) => `--package=quorate-${name}`)];
  execFileSync("cargo", args, { cwd: inRepository(""), env: { ...UNSTABLE, RUSTDOCFLAGS: JSON_FLAGS }, stdio: "inherit" });
  return names.map((name) => JSON.parse(readFileSync(`${folder}/doc/quorate_${name}.json`, "utf8")));
}
