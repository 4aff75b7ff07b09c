// Compiles our style sheets for the oldest Safari that we support.
import { transform } from "esbuild";
import postcss from "postcss";

export const OLDEST_SAFARI = "16.4";

const PAIR = /light-dark\(([^(),]+),[^(),]+\)/g;

/**
 * Gives each rule the light half of its `light-dark()` pairs, and repeats the pairs below it for browsers that know them. A CSS compiler
 * would replace them by variables of its own, and a widget would then not follow the `color-scheme` of its host page.
 * @param {string} css
 */
export function withLightFallback(css) {
  const root = postcss.parse(css);
  /** @type {postcss.Rule[]} */
  const rules = [];
  root.walkRules((rule) => void rules.push(rule));
  for (const rule of rules) {
    const pairs = rule.nodes.flatMap((node) => node.type === "decl" && node.value.includes("light-dark(") ? [node] : []);
    if (!pairs.length) continue;
    const both = rule.clone({ nodes: [] }).append(pairs.map((pair) => pair.clone()));
    for (const pair of pairs) pair.value = pair.value.replace(PAIR, "$1");
    rule.after(postcss.atRule({ name: "supports", params: "(color: light-dark(#000, #fff))" }).append(both));
  }
  return root.toString();
}

/** @param {string} css */
export async function compiled(css) {
  const { code } = await transform(withLightFallback(css), { loader: "css", target: `ios${OLDEST_SAFARI}`, minifyWhitespace: true, minifySyntax: true });
  return code;
}
