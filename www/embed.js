// Defines <quorate-sim>. See docs/embedding.md.
const site = new URL(".", import.meta.url);
const figures = new Set();
const waiting = new CSSStyleSheet(), style = new CSSStyleSheet();
let engine, parts, blocked, losses = 0;

waiting.replaceSync(`:host { display: block; min-width: min(100%, 320px); }
:host([hidden]), [hidden] { display: none; }
:host > div { display: grid; grid-template-columns: minmax(0, 1fr); min-height: var(--quorate-room, clamp(410px, 99 * (600px - 100vw), 560px)); }
:host > .fit { grid-template-rows: minmax(0, 1fr); min-height: 0; }
:host > div > *, ::slotted(*) { grid-area: 1 / 1; }
:host > :has(> [role=alert]) { align-content: start; div { grid-row: 2; } }
::slotted(*) { align-self: start; }`);

// All figures share one wasm instance.
const load = () => (engine ??= begin().catch((error) => { engine = parts = null; throw error; }));

async function begin() {
  if (losses > 3) throw fault("panic", "It crashed too often.", "Reload the page.");
  const glue = import(new URL(losses ? `playground.js?g=${losses}` : "playground.js", site))
    .catch(async (error) => { await get("playground.js", /javascript/); throw error; });
  parts ??= Promise.all([
    get("playground_bg.wasm", /wasm|octet|^$/).then(async (it) => WebAssembly.compile(await it.arrayBuffer())),
    get("figure.css", /css/).then(async (it) => style.replaceSync(await it.text())),
  ]);
  const [ours, [module_or_path]] = await Promise.all([glue, parts]);
  await ours.default({ module_or_path });
  return ours;
}

async function get(name, type) {
  const answer = await fetch(new URL(name, site));
  const given = answer.headers.get("Content-Type") ?? "";
  if (!answer.ok) throw fault("not-found", `${name} is missing.`, "Upload all files that came with embed.js.");
  if (!type.test(given)) throw fault("mime", `${name} has the content type ${given}.`, "Correct it.");
  return answer;
}

const fault = (code, message, hint) => ({ code, field: "src", message, hint });

async function why(error) {
  await new Promise((done) => setTimeout(done, 50)); // CSP reports are late
  if (blocked) return fault("csp", "This page’s security policy blocks the figure.", `Add ${blocked}.`);
  if (error.hint) return error;
  if (!(error instanceof TypeError)) return fault("start", `${error}.`, "Try a newer browser.");
  return fetch(site, { mode: "no-cors" }).then(
    () => fault("cors", `${site.origin} may block this site.`, "Send Access-Control-Allow-Origin: *."),
    () => fault("network", `${site.origin} can’t be reached.`, "Try again later."));
}

addEventListener("securitypolicyviolation", ({ blockedURI: uri, effectiveDirective: directive }) => {
  const source = uri.startsWith("wasm") ? "'wasm-unsafe-eval'" : uri.startsWith(site.origin) && site.origin;
  if (source) blocked = `${source} to its ${directive.replace("-elem", "")}`;
});

// After a panic, restart all figures.
addEventListener("quorate-panic", () => {
  if (!engine) return;
  engine = null;
  losses += 1;
  setTimeout(() => [...figures].forEach((figure) => figure.restart()));
});

const near = new IntersectionObserver((all) => all.forEach((it) => it.isIntersecting && it.target.start()), { rootMargin: "400px" });
const resized = new ResizeObserver((all) => requestAnimationFrame(() => all.forEach((it) => fit(it.target))));
const make = (tag) => document.createElement(tag);

/**
 * Makes a figure as high as the page says, with `height`, `max-height` or `min-height`. Without that, its content decides.
 * @param {HTMLElement} host
 */
function fit(host) {
  const room = host.shadowRoot.firstChild, given = getComputedStyle(host), endless = 9999;
  room.style.height = `${endless}px`;
  const most = parseFloat(given.height), height = most < endless ? most : parseFloat(given.minHeight);
  room.style.height = room.classList.toggle("fit", height >= 200) ? `${height}px` : "";
}

class QuorateSim extends HTMLElement {
  static observedAttributes = ["scenario", "label", "controls"];
  #root = make("div");
  #slot = make("slot");
  #mounted;
  #now; // address shown
  #press;
  #commands = []; // made before the figure was mounted

  constructor() {
    super();
    const room = make("div");
    room.append(this.#root, this.#slot);
    this.attachShadow({ mode: "open" }).append(room);
    this.shadowRoot.adoptedStyleSheets = [waiting, style];
    this.addEventListener("click", (it) => (this.#press = it));
    for (const name of ["quorate-ready", "quorate-change"]) this.addEventListener(name, this.#shown);
  }

  connectedCallback() {
    fit(this);
    resized.observe(this);
    if (this.getAttribute("loading") === "eager") this.start();
    else near.observe(this);
  }

  disconnectedCallback() {
    queueMicrotask(() => {
      if (this.isConnected) return; // moved
      resized.unobserve(this);
      this.#mounted?.unmount();
      this.#end();
    });
  }

  attributeChangedCallback(name) {
    if (name === "scenario") this.reset();
    else this.#mounted?.read_attributes();
  }

  get scenario() { return this.#now ?? this.getAttribute("scenario") ?? ""; }
  set scenario(address) { this.setAttribute("scenario", address); }

  reset() {
    this.#now = null;
    this.#commands = [];
    this.#mounted?.show(this.scenario);
    this.#check();
  }

  play() { this.#command("play"); }
  pause() { this.#command("pause"); }
  step(by = 1) { this.#command("step", by); }
  seek(ms) { this.#command("seek", ms); }

  #command(name, value) {
    if (this.#mounted) this.#mounted[name](value);
    else this.#commands.push([name, value]);
  }

  async toSVG(options) {
    const js = await import(new URL("quorate.js", site));
    await js.default();
    if (this.isConnected) await Promise.allSettled([this.start(), load()]);
    // Wait for its commands, but not for a part that never loads.
    for (let left = 500; left && this.#mounted && !this.#mounted.address(); left--) await new Promise((done) => setTimeout(done, 20));
    return js.render(this.#mounted?.address() ?? this.scenario, { ...options, picture: options?.picture ?? "auto" });
  }

  async start() {
    if (figures.has(this)) return;
    figures.add(this);
    try {
      const { mount } = await load();
      if (!figures.has(this) || this.#mounted) return;
      this.#mounted = mount(this.#root, this, this.scenario, site.href);
      for (const command of this.#commands.splice(0)) this.#command(...command);
      this.#check();
    } catch (error) {
      const known = await why(error);
      this.#root.role = "alert";
      this.#root.textContent = `${known.message} ${known.hint}`;
      this.#tell(known);
    }
  }

  restart() {
    this.#end();
    this.start();
  }

  #end() {
    figures.delete(this);
    this.#root.replaceWith(this.#root = make("div"));
    this.#mounted = this.#press = null;
    this.#slot.hidden = false;
  }

  #shown({ detail }) {
    this.#now = detail.scenario;
    if (this.matches(":focus-within") && !this.shadowRoot.activeElement) this.#root.querySelector("[tabindex]").focus();
    const early = !this.#slot.hidden && this.#press;
    this.#slot.hidden = true;
    if (early) setTimeout(() => this.shadowRoot.elementFromPoint(early.x, early.y)?.dispatchEvent(new MouseEvent("click", early)));
  }

  async #check() {
    (await this.#mounted?.errors())?.forEach((error) => this.#tell(error));
  }

  #tell(detail) {
    this.dispatchEvent(new CustomEvent("quorate-error", { bubbles: true, composed: true, detail }));
  }
}

customElements.get("quorate-sim") ?? customElements.define("quorate-sim", QuorateSim);
