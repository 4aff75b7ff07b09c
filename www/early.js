// Runs before the first paint, and decides whether the picture that came with the page is the right one for its address.

// `present` can be anywhere in a link. The program finds it in the query, and the scenario in the fragment.
const words = (location.hash || location.search).slice(1).split("&"), others = words.filter((word) => word !== "present");
if (others.length < words.length) history.replaceState(null, "", `?present${others.length ? "#" : ""}${others.join("&")}`);

/** On an example's own page, the fragment is a whole address, or only the changes to that example. */
function addressOfExample() {
  const { example } = document.documentElement.dataset, fields = location.hash.slice(1).split("&").filter((it) => it.includes("="));
  const key = (field) => field.split("=")[0], keys = fields.map(key);
  if (keys.includes("s") || keys.includes("z")) return fields.join("&");
  return [...example.split("&").filter((field) => !keys.includes(key(field))), ...fields].join("&");
}

// The prerendered picture is only right for the page's own address, so flag any other.
const { example } = document.documentElement.dataset;
document.documentElement.classList.toggle("other", example ? addressOfExample() !== example || location.search === "?present" : (location.hash || location.search).length > 1);
