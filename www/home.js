// The home page's script. It loads before the first paint, so that buttons work immediately.

// The playground used to live at this URL, so redirect its links. Other sites add fields such as `utm_source` to a query, so there
// we only accept the keys that the playground had back then. `s=09` is such a field too, and not an example.
const OLD_KEYS = `v z compare modes nodes racks dcs areas names weights down scheme hash vnodes tokens parts splits assign place rf
  isr level keys kpre kseed file pick show text wars trials p seed repl link loss skew disk timeout retry load clients think
  arrive do until at ack log reads detect fence elect ship keep beat w r ask coord conflict repair sloppy hint grace sweep wait
  fsync wl rl`.split(/\s+/);
const isOldField = ([key, value]) => key === "s" ? /^[a-z]/.test(value) : OLD_KEYS.includes(key.replace(/[023]$/, ""));

function hasAddress() {
  if (!location.hash) return [...new URLSearchParams(location.search)].some(isOldField);
  // An anchor has no value, and a theme alone is meant for this page.
  return location.hash.slice(1).split("&").some((field) => /^(?!theme=)[\w-]+=/.test(field));
}

function redirect() {
  if (hasAddress()) location.replace(`play/${location.search}${location.hash}`);
}
redirect();
addEventListener("hashchange", redirect);

document.addEventListener("click", ({ target }) => {
  const button = target.closest("button");
  if (button?.name === "next") showNext(button);
  if (button?.name === "pause") pauseOrPlay(button);
});

/** A film in an image can't be stopped, so a still takes its place. */
function pauseOrPlay(button) {
  const isPlaying = button.textContent === "Pause";
  document.querySelector(".film img").src = isPlaying ? "stage-paused.svg" : "stage.svg";
  button.textContent = isPlaying ? "Play" : "Pause";
}

/** Shows the next picture of the ring with its text. Both are in the page already. */
function showNext(button) {
  const lists = [...document.querySelectorAll("[data-states]")].map((list) => [...list.children]);
  const texts = [...document.querySelector("[data-states][role=status]").children];
  const next = (texts.findIndex((text) => !text.hidden) + 1) % texts.length;
  for (const list of lists) list.forEach((state, at) => { state.hidden = at !== next; });
  button.textContent = texts[next].dataset.next;
}
