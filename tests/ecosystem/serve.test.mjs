// The README's first command. This is the step `serve` of `cargo xtask test release`, which stops once the playground is there.
// The steps `module` and `pages` name a folder in QUORATE_SERVED. The test then waits for the whole site, and copies it there.
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { serveFreshCheckout, tryPlayground } from "./checkout.mjs";

test("`cargo xtask serve` shows a working playground in a fresh checkout", async (t) => {
  const kept = process.env.QUORATE_SERVED, ready = kept ? /^✓ module/m : /^✓ playground/m;
  const { url, cwd } = await serveFreshCheckout(t, ["cargo", "xtask", "serve"], { ready, failed: /^✗.*\n/m });
  await tryPlayground(t, `${url}play/`);
  if (!kept) return;
  rmSync(kept, { recursive: true, force: true });
  cpSync(join(cwd, "target/serve"), kept, { recursive: true });
});
