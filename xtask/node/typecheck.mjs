// Checks the types of our JavaScript with TypeScript (`checkJs`, `strict`), except in tests and exempt files.
import { EXEMPT, checkedFiles, isTest, runtimeOf } from "./scope.mjs";
import { typeErrors } from "./typescript.mjs";

const OPTIONS = ["--allowJs", "--checkJs", "--target", "esnext", "--module", "preserve", "--moduleDetection", "force"];

/** The site also runs in browsers that are a few years old. */
const GLOBALS = {
  browser: ["--lib", "es2023,dom"],
  worker: ["--lib", "es2023,webworker"],
  node: ["--lib", "esnext", "--types", "node"],
};

const sources = checkedFiles().filter((file) => !isTest(file));
const errors = Object.entries(GLOBALS).flatMap(([runtime, globals]) => {
  const files = sources.filter((file) => runtimeOf(file) === runtime);
  // TypeScript also reports the files that these import. Those are exempt, somebody else's, or checked with their own globals.
  const isOfOther = (/** @type {string} */ error) => {
    const file = error.split("(")[0];
    return !files.includes(file) && (sources.includes(file) || EXEMPT.includes(file) || file.includes("node_modules/"));
  };
  return typeErrors(files, [...OPTIONS, ...globals]).filter((error) => !isOfOther(error));
});

console.log([...errors, `TypeScript checked ${sources.length} files. Errors: ${errors.length}.`].join("\n"));
process.exitCode = errors.length ? 1 : 0;
