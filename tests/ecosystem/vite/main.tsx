import "quorate/element";
import { useRef } from "react";
import { createRoot } from "react-dom/client";
import type { QuorateSim } from "quorate/element";
import Post from "./post.mdx";

function Ring() {
  const ring = useRef<QuorateSim>(null);
  return <quorate-sim id="ring" ref={ring} scenario="v=2&s=quarter" style={{ maxWidth: 640 }} onquorate-ready={({ detail }) => (document.title = detail.scenario)} />;
}

document.addEventListener("quorate-seek", ({ detail }) => (document.body.dataset.at = detail.at.toFixed()));
document.querySelector("quorate-sim")?.seek(0);
// @ts-expect-error There is no such theme.
void <quorate-sim theme="blue" />;
createRoot(document.getElementById("post")!).render(<><Post /><Ring /></>);
