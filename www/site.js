// What all pages share: the theme, the search, and the lessons that a reader has finished. It loads before the page is drawn, so
// that the chosen colours are there from the start.
const root = document.documentElement;
const saved = {
  // Browsers can forbid storage. Then nothing is remembered.
  get(name) { try { return localStorage.getItem(name); } catch { return null; } },
  set(name, value) { try { localStorage.setItem(name, value); } catch { /* see above */ } },
};

// A link to the playground can have a theme of its own. Without any, the page follows the reader's system.
const setTheme = (theme) => theme ? root.dataset.theme = theme : delete root.dataset.theme;
const applyTheme = () => setTheme(/[#?&]theme=(light|dark)/.exec(location)?.[1] ?? saved.get("theme"));
applyTheme();
// The browser can show an old page again, and the reader can choose in another tab.
for (const event of ["hashchange", "pageshow", "storage"]) addEventListener(event, applyTheme);

function changeTheme() {
  const system = matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light";
  const next = (root.dataset.theme ?? system) === "dark" ? "light" : "dark";
  const chosen = next === system ? "" : next;
  saved.set("theme", chosen);
  setTheme(chosen);
}

// Without one of its scripts, a page looks complete but does nothing. Errors of elements don't bubble, so we capture them.
addEventListener("error", ({ target }) => {
  if (!(target instanceof HTMLScriptElement && target.src.startsWith(location.origin))) return;
  if (document.body) reportMissingScript();
  else addEventListener("DOMContentLoaded", reportMissingScript);
}, true);

function reportMissingScript() {
  const textContent = "Part of this page could not be loaded, so it won’t follow your link or your changes. Reload the page to try again.";
  document.querySelector(".incomplete")?.remove();
  document.body.prepend(Object.assign(document.createElement("p"), { className: "incomplete", role: "alert", textContent }));
}

/** Opens the search, and loads it if necessary. Letters that the reader types before it is there go into its field. */
async function openSearch() {
  let typed = "";
  const keep = (event) => {
    if (event.key.length === 1) typed += event.key;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("keydown", keep, true);
  try {
    (await import("./search.js")).open(typed);
  } catch (error) {
    alert("The search could not be loaded. Check your connection and try again.");
    throw error;
  } finally {
    removeEventListener("keydown", keep, true);
  }
}

// After the first press, the search loads in the background, so that it still works if the connection drops.
const prepareSearch = () => setTimeout(() => import("./search.js").then((search) => search.prepare()).catch(() => {}), 3000);
for (const event of ["pointerdown", "keydown"]) addEventListener(event, prepareSearch, { once: true });

document.addEventListener("click", ({ target }) => {
  const name = target.closest("button")?.name;
  if (name === "theme") changeTheme();
  if (name === "search") openSearch();
});
document.addEventListener("keydown", (event) => {
  // The first in the path, because a figure can have fields of its own.
  const isBusy = event.composedPath()[0].matches("input, textarea, select") || document.querySelector("dialog[open]");
  if (event.key !== "/" || isBusy || event.ctrlKey || event.metaKey || event.altKey) return;
  event.preventDefault();
  openSearch();
});
// Lessons that the reader has finished have a check mark in all lists, and the next one says where to go on. Elements of our own
// get their text before the browser draws them, so nothing moves.
const finished = new Set(saved.get("lessons")?.split(" ").filter(Boolean));
let next;
customElements.define("lesson-note", class extends HTMLElement {
  connectedCallback() {
    if (finished.has(this.dataset.lesson)) this.textContent = "✓ Finished";
    else if (this === (next ??= this)) this.textContent = finished.size ? "Go on here" : "Start here";
  }
});

// A lesson is finished when the reader reaches its end.
document.addEventListener("DOMContentLoaded", () => {
  const end = document.querySelector("[data-finishes]");
  if (!end) return;
  new IntersectionObserver(([{ isIntersecting }]) => {
    if (isIntersecting) saved.set("lessons", [...finished.add(end.dataset.finishes)].join(" "));
  }).observe(end);
});
