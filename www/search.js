// Searches lessons, terms and examples in one list. site.js loads it on all pages when a reader opens the search.
const field = make("input", { type: "search", placeholder: "Type a question or a word", ariaLabel: "Search lessons, examples and terms", autocomplete: "off", spellcheck: false });
const close = make("button", { className: "icon", ariaLabel: "Close", textContent: "×" });
const status = make("p", { className: "soft", role: "status" });
const list = make("ul");
const dialog = make("dialog", { id: "search", className: "quorate", ariaLabel: "Search" }, make("form", { method: "dialog" }, field, close), status, list);
document.body.append(dialog);

field.addEventListener("input", show);
list.addEventListener("click", () => dialog.close());
dialog.addEventListener("click", ({ target }) => { if (target === dialog) dialog.close(); });
dialog.addEventListener("keydown", (event) => {
  const stops = [field, ...list.querySelectorAll("a")];
  const move = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (move) stops[stops.indexOf(document.activeElement) + move]?.focus();
  else if (event.key === "Enter" && event.target === field) stops[1]?.click();
  // Otherwise, the first Escape would only empty the field.
  else if (event.key === "Escape" && !event.isComposing) dialog.close();
  else return;
  event.preventDefault();
});

/** Opens the dialog, with the text that the reader has typed already. */
export function open(typed) {
  dialog.showModal();
  if (typed) field.value = typed;
  else field.select();
  show();
}

function make(tag, properties = {}, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

let entries;
/** Fetches the entries, unless they are there already. */
export async function prepare() {
  entries ??= await load();
}

async function load() {
  const answer = await fetch(new URL("search.json", import.meta.url));
  if (!answer.ok) throw new Error(`search.json: the server answered ${answer.status}`);
  const fields = (entry) => Object.entries(WEIGHTS).map(([name, weight]) => [` ${split(entry[name] ?? "").join(" ")} `, weight]);
  return (await answer.json()).map((entry) => ({ ...entry, fields: fields(entry) }));
}

async function show() {
  try {
    await prepare();
  } catch (error) {
    status.textContent = "The search could not be loaded. Check your connection and try again.";
    throw error;
  }
  const found = search(field.value);
  status.textContent = !field.value.trim() ? "" : found.length ? `${found.length} found` : "Nothing found. Try another word, such as “crash” or “stale”.";
  list.replaceChildren(...found.slice(0, 20).map(row));
}

/** Words of questions that say nothing about their subject. */
const COMMON = new Set(("a an and are be can could did do does for how i if in is it may mean me my not now of on our should the this " +
  "to we what when which why will with would you").split(" "));
/** How much a word counts in each field of an entry. */
const WEIGHTS = { title: 2, text: 1.6, words: 1.6, related: 1, body: 0.9 };
/** Lessons and tools explain more than one example does. */
const KINDS = { Lesson: 1.25, Page: 1.25, Term: 1.1 };

/** Entries with less than this share of the best score are left out. */
const CUTOFF = 0.4;

function split(text) {
  return text.toLowerCase().split(/[^\p{L}\p{N}]+/u).filter(Boolean);
}

/** The start of each word that matters in a query, with a space before it. */
function startsOf(query) {
  const all = split(query);
  const telling = all.filter((word) => !COMMON.has(word));
  // "adding" also finds "add", but the W of "W + R > N" finds no other words.
  return (telling.length ? telling : all).map((word) => word.length > 1 ? ` ${word.replace(/(?<=...)(ing|es|s|e)$/, "")}` : ` ${word} `);
}

/** The entries that have at least half of the words, best first. A word counts more the fewer entries have it. */
function search(query) {
  const all = split(query), starts = startsOf(query);
  const weights = entries.map(({ fields }) => starts.map((start) => Math.max(0, ...fields.filter(([text]) => text.includes(start)).map(([, weight]) => weight))));
  const rarities = starts.map((_, word) => Math.log(1 + entries.length / (1 + weights.filter((row) => row[word]).length)));
  const score = (entry, row) => {
    if (row.filter(Boolean).length * 2 < row.length) return 0;
    const isExact = split(entry.title).join() === all.join();
    return row.reduce((sum, weight, word) => sum + weight * rarities[word], 0) * (isExact ? 2 : KINDS[entry.kind] ?? 1);
  };
  const ranked = entries.map((entry, at) => [score(entry, weights[at]), entry]).sort(([a], [b]) => b - a);
  return ranked.filter(([score]) => score > ranked[0][0] * CUTOFF).map(([, entry]) => entry);
}

function row({ kind, title, text, address, sketch }, rank) {
  const parts = [make("small", {}, kind), make("strong", {}, ...highlighted(title)), make("span", {}, ...highlighted(text))];
  if (sketch && rank === 0) parts.push(picture(sketch));
  return make("li", {}, make("a", { href: new URL(address, import.meta.url) }, ...parts));
}

/** A drawing of what the text says. It is a mask, so that it takes the theme's colour. */
function picture(svg) {
  const element = make("span", { className: "sketch" });
  element.style.maskImage = `url("data:image/svg+xml,${encodeURIComponent(svg)}")`;
  return element;
}

/** The text in pieces, with a mark around each word that the reader asked for. */
function highlighted(text) {
  const starts = startsOf(field.value);
  const isAsked = (word) => starts.some((start) => ` ${word.toLowerCase()} `.startsWith(start));
  return text.split(/([\p{L}\p{N}]+)/u).map((piece) => isAsked(piece) ? make("mark", {}, piece) : piece);
}
