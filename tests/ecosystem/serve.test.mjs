// The README's first command. This is the step `serve` of `cargo xtask test`.
import { test } from "node:test";
import { serveFreshCheckout, tryPlayground } from "./checkout.mjs";

test("`cargo xtask serve` shows a working playground in a fresh checkout", async (t) => {
  const url = await serveFreshCheckout(t, ["cargo", "xtask", "serve"], { ready: /^✓ playground/m, failed: /^✗.*\n/m });
  await tryPlayground(t, `${url}play/`);
});
