// Trunk.toml, with Trunk and wasm-bindgen from PATH.
import { test } from "node:test";
import { serveFreshCheckout, tryPlayground } from "./checkout.mjs";

test("`trunk serve` shows a working playground in a fresh checkout", async (t) => {
  const trunk = ["trunk", "serve", "--offline", "--skip-version-check", "--color=never", "--address=127.0.0.1"];
  const { url } = await serveFreshCheckout(t, trunk, { ready: /server listening/, failed: /\bERROR\b/ });
  await tryPlayground(t, url);
});
