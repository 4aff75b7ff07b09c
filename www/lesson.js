// Makes a lesson's figures interactive. They also work as static pictures without this script. The wasm loads when the reader
// hovers over, focuses or touches a figure. Any input before then is applied once it has loaded.
const figures = new Map();
let program, losses = 0;

const load = () => (program ??= begin().catch((error) => { program = null; throw error; }));

async function begin() {
  const glue = await import(losses ? `./playground.js?g=${losses}` : "./playground.js");
  await glue.default();
  return glue;
}

function open(figure) {
  if (!figures.has(figure)) figures.set(figure, load().then(({ LiveFigure }) => LiveFigure.open(figure, losses > 0)));
  return figures.get(figure);
}

async function use(figure, control) {
  const name = control.dataset.control, { value } = control;
  figure.ariaBusy = "true";
  try {
    (await open(figure)).use_control(name, value);
  } catch (error) {
    figures.delete(figure);
    const status = figure.querySelector("[role=status]");
    status.textContent = "This could not be loaded. Reload the page to try again.";
    status.scrollIntoView({ block: "nearest" });
    throw error;
  } finally {
    figure.ariaBusy = null;
  }
  light(figure.closest("section"));
}

// The wasm instance is unusable after a panic. The next interaction starts a new one and resets the figures.
document.addEventListener("quorate-panic", () => {
  program = null;
  losses += 1;
  figures.clear();
});

// Starts or stops the player, which moves the slider through the run.
function play(figure, button) {
  const slider = button.parentElement.querySelector("input");
  const from = slider.value === slider.max ? 0 : slider.valueAsNumber, start = performance.now();
  const step = (now) => {
    if (!button.hasAttribute("data-playing")) return;
    const value = String(Math.min(slider.max, Math.floor(from + Math.max(0, now - start) / 60)));
    if (value !== slider.value) {
      slider.value = value;
      use(figure, slider);
    }
    if (value === slider.max) button.removeAttribute("data-playing");
    else requestAnimationFrame(step);
  };
  if (button.toggleAttribute("data-playing")) requestAnimationFrame(step);
}

// Hovering over a word in the text highlights the matching part of the figure. Clicking the word pins the highlight.
function light(section) {
  const words = [...section.querySelectorAll("button[data-part]")];
  const lit = words.filter((word) => word.matches(":hover, :focus-visible, [aria-pressed=true]")).map((word) => word.dataset.part);
  for (const part of section.querySelectorAll("svg [data-part]")) part.toggleAttribute("data-lit", lit.includes(part.dataset.part));
}

function press(word) {
  const isPressed = word.getAttribute("aria-pressed") !== "true";
  word.setAttribute("aria-pressed", isPressed);
  if (isPressed) word.closest("section").querySelector("figure.live")?.scrollIntoView({ block: "nearest" });
}

for (const figure of document.querySelectorAll("figure.live")) {
  // If preloading fails, the next interaction retries and reports any error.
  const prepare = () => open(figure).catch(() => figures.delete(figure));
  for (const name of ["pointerenter", "focusin"]) figure.addEventListener(name, prepare);
  figure.addEventListener("input", ({ target }) => use(figure, target));
  figure.addEventListener("click", ({ target }) => {
    if (target.matches("button[data-control]")) use(figure, target);
    if (target.matches("button[data-play]")) play(figure, target);
  });
}
for (const word of document.querySelectorAll("button[data-part]")) {
  word.addEventListener("click", () => press(word));
  for (const name of ["click", "pointerenter", "pointerleave", "focus", "blur"]) {
    word.addEventListener(name, () => light(word.closest("section")));
  }
}

// Arrow keys would normally select the next answer and reveal the solution. Here they only move the focus; Space or Enter selects.
for (const guess of document.querySelectorAll(".guess")) {
  const answers = [...guess.querySelectorAll("input")];
  guess.addEventListener("keydown", (event) => {
    const move = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[event.key];
    if (event.key === "Enter") event.target.click();
    if (!move || event.altKey) return;
    event.preventDefault();
    answers.at((answers.indexOf(event.target) + move) % answers.length).focus();
  });
}
