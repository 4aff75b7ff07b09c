// Loads the parts of the program. `parts.rs` appends this to wasm-bindgen's script, which defines `wasm`, and adds `BUILD` and
// `PARTS`. So when the page imports that script again after a panic, the new instance gets a new loader too.

const PAST_THE_CACHE = { cache: "reload" };
/** @type {Map<number, Promise<void>>} */
const startedFiles = new Map();

let hasMetAnotherBuild = false;
/** True once the server has sent a file of another build. This instance can't load more parts then. */
export const isOutdated = () => hasMetAnotherBuild;

/** @param {WebAssembly.Module} module */
const isOfThisBuild = (module) => WebAssembly.Module.customSections(module, BUILD).length > 0;

function ofThisBuild(module) {
  if (isOfThisBuild(module)) return module;
  hasMetAnotherBuild = true;
  // Otherwise the next start could find the same old program in the browser's cache.
  for (const file of ["playground.js", "playground_bg.wasm"]) fetch(locatePart(file), PAST_THE_CACHE).then((answer) => answer.blob()).catch(() => {});
  throw Object.assign(new Error("The site was updated. Reload the page"), { isStale: true });
}

let locatePart = (file) => new URL(file, import.meta.url), beforePart;

/**
 * For bundlers, which give files other names, and for the build, which draws pages.
 * @param {(file: string) => URL} locate
 * @param {(part: string) => unknown} [before] Hears of each part before it loads, and holds it back if it returns a promise.
 */
export function locateParts(locate, before) {
  [locatePart, beforePart] = [locate, before];
}

/**
 * @param {URL} url
 * @param {RequestInit} [options]
 */
async function compileFile(url, options) {
  const answer = await fetch(url, options);
  // Streaming compiles while the file arrives, but needs the right content type.
  const isWasm = answer.headers?.get("Content-Type") === "application/wasm";
  return isWasm ? WebAssembly.compileStreaming(answer) : WebAssembly.compile(await answer.arrayBuffer());
}

/** @param {number} number */
async function startFile(number) {
  const url = locatePart(`parts/${number}.wasm`), cached = await compileFile(url);
  // After an update of the site, the browser's cache may still have the file of the build before.
  const module = isOfThisBuild(cached) ? cached : ofThisBuild(await compileFile(url, PAST_THE_CACHE));
  await WebAssembly.instantiate(module, { __wasm_split: wasm });
}

/**
 * Starting a file again would reset its statics, so that only happens after a failure.
 * @param {number} number
 */
function loadFile(number) {
  const forget = (error) => {
    startedFiles.delete(number);
    throw error;
  };
  if (!startedFiles.has(number)) startedFiles.set(number, startFile(number).catch(forget));
  return startedFiles.get(number);
}

/**
 * Files only call each other through the function table, so they can arrive in any order.
 * @param {string} name
 */
async function loadPart(name) {
  await beforePart?.(name);
  // A failure waits for the other files. Otherwise the next try could wait for one that is about to fail too.
  const results = await Promise.allSettled(PARTS[name].map(loadFile));
  const failed = results.find(({ status }) => status === "rejected");
  if (failed) throw failed.reason;
}

// The functions that `wasm_split_helpers` imports, one for each part. Each tells a Rust callback whether the part has loaded.
const loaders = Object.fromEntries(Object.keys(PARTS).map((name) => [`__wasm_split_load_${name}`, async (callback, data) => {
  const isLoaded = await loadPart(name).then(() => true, (error) => console.error(error));
  wasm.__indirect_function_table.get(callback)(data, isLoaded ?? false);
}]));
