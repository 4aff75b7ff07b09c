// The playground's links from the time when it was the home page. home.js must send each on to play/, with nothing lost.
import { runInNewContext } from "node:vm";

const FRAGMENTS = ["#v=1&s=quarter", "#s=quarter", "#nodes=5&rf=3", "#theme=dark&s=quarter"];
const QUERIES = ["?v=1&s=quarter", "?s=quarter", "?nodes=5&rf=3", "?utm_source=mail&v=1&s=quarter"];

/** The links that reach the playground. */
export function homeLinks(site) {
  const script = site.text("home.js");
  const opened = [...FRAGMENTS, ...QUERIES].filter((link) => visit(script, link).url() === `play/${link}`);
  const pasted = FRAGMENTS.filter((link) => visit(script, "").paste(link).url() === `play/${link}`);
  return [...opened, ...pasted.map((link) => `${link}, pasted into an open tab`)];
}

/** Runs home.js in a tab that has little more than a `location`. `url()` is relative to the home page. */
function visit(script, link) {
  const home = "https://example.org/quorate/";
  const location = new URL(link, home);
  location.replace = (url) => (location.href = new URL(url, location).href);
  const window = new EventTarget();
  const addEventListener = window.addEventListener.bind(window);
  runInNewContext(script, { location, addEventListener, document: new EventTarget(), URLSearchParams });
  return {
    url: () => location.href.slice(home.length),
    paste(fragment) {
      location.hash = fragment;
      window.dispatchEvent(new Event("hashchange"));
      return this;
    },
  };
}
