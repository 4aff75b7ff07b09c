// The home page. It loads before the page is drawn, so that the first press works at once.

// Links to what was once the playground's address keep working.
if (/^.v=/.test(location.hash || location.search)) location.replace(`play/${location.search}${location.hash}`);

document.addEventListener("click", ({ target }) => {
  const button = target.closest("button");
  if (button?.name === "next") showNext(button);
  if (button?.name === "copy") copy(button);
});

// Only the browser knows the address of this site, which belongs into the code to copy.
document.addEventListener("DOMContentLoaded", () => {
  const code = document.querySelector(".code code");
  code.textContent = code.textContent.replaceAll("https://quorate.example/", new URL(".", location));
});

/** Shows the next picture of the ring with its text. Both are in the page already. */
function showNext(button) {
  const lists = [...document.querySelectorAll("[data-states]")].map((list) => [...list.children]);
  const texts = lists[1];
  const next = (texts.findIndex((text) => !text.hidden) + 1) % texts.length;
  for (const list of lists) list.forEach((state, at) => { state.hidden = at !== next; });
  button.textContent = texts[next].dataset.next;
}

async function copy(button) {
  const code = button.previousElementSibling;
  try {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = "✓ Copied";
    setTimeout(() => { button.textContent = "Copy this ring"; }, 2000);
  } catch {
    // The browser forbids it. Readers can copy what is selected.
    getSelection().selectAllChildren(code);
  }
}
