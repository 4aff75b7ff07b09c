import quorate from "quorate/markdown-it";

export default function (config) {
  config.amendLibrary("md", (md) => md.use(quorate, { loading: "interaction", script: "/quorate/embed.js" }));
  config.addPassthroughCopy("quorate");
  config.ignores.add("quorate");
}
