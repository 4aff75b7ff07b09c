// The names that a page uses with <quorate-sim> and with the iframe. There is no browser here: tests/browser shows that they work.
import { runInNewContext } from "node:vm";

const MEMBERS = ["scenario", "reset", "play", "pause", "step", "seek", "toSVG"];
const EVENTS = ["quorate-ready", "quorate-change", "quorate-seek", "quorate-verdict", "quorate-error"];
const STYLES = ["--quorate-bg", "--quorate-fg", "--quorate-accent", "--quorate-font"];
const FRAME_MESSAGES = ["quorate-height", "quorate-theme"];
const FRAME_OPTIONS = ["label", "controls", "theme"];

export function widgetNames(site) {
  const element = elementClass(site.text("embed.js"));
  const textOf = (pattern) => site.files.filter((file) => pattern.test(file)).map((file) => site.text(file)).join("\n");
  const code = textOf(/^(embed\.js|playground\.js|playground_bg\.wasm|parts\/.*\.wasm)$/);
  const frame = textOf(/^embed\/.*\.(js|html)$/);
  const styles = site.text("figure.css");
  // The element doesn't observe these attributes, so we only see that the build still mentions them.
  const unobserved = ["theme", "loading"].filter((name) => code.includes(`"${name}"`) || styles.includes(`[${name}`));
  return {
    "attribute of the widget": [...(element?.observedAttributes ?? []), ...unobserved],
    "member of the widget": MEMBERS.filter((name) => element && name in element.prototype),
    "event of the widget": EVENTS.filter((name) => code.includes(name)),
    "style of the widget": STYLES.filter((name) => styles.includes(name)),
    "message of the iframe": FRAME_MESSAGES.filter((name) => frame.includes(name)),
    "option of the iframe": FRAME_OPTIONS.filter((name) => frame.includes(`"${name}"`)),
  };
}

/** Runs embed.js against a browser that accepts everything and does nothing. Returns the class that the script defines. */
function elementClass(script) {
  const anything = new Proxy(function () {}, { get: () => anything, apply: () => anything, construct: () => anything });
  const elements = new Map();
  const browser = { HTMLElement: class {}, customElements: { get() {}, define: (name, it) => elements.set(name, it) } };
  const withFallback = new Proxy(browser, { get: (known, name) => known[name] ?? globalThis[name] ?? anything });
  runInNewContext(script.replaceAll("import.meta.url", '"https://example.org/embed.js"'), withFallback);
  return elements.get("quorate-sim");
}
