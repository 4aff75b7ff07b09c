// The README's first command. This is the step `serve` of `cargo xtask test`. It copies the site to the folder in QUORATE_SERVED,
// for the steps after it.
import { cpSync, rmSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { serveFreshCheckout, tryPlayground } from "./checkout.mjs";

test("`cargo xtask serve` shows a working playground in a fresh checkout", async (t) => {
  const { url, cwd } = await serveFreshCheckout(t, ["cargo", "xtask", "serve"], { ready: /^✓ module/m, failed: /^✗.*\n/m });
  await tryPlayground(t, `${url}play/`);
  const kept = process.env.QUORATE_SERVED;
  if (!kept) return;
  rmSync(kept, { recursive: true, force: true });
  cpSync(join(cwd, "target/serve"), kept, { recursive: true });
});
