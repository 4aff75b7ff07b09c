// Copies the options of a call, so that Rust never meets a getter, a Proxy or a list that changes while it is read.
// What serde lacks becomes {"\0": "…"}, such as undefined, which it can't tell from null. `Value` in value.rs reads it.

const getter = (name) => Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Uint8Array.prototype), name).get;
// These look at the typed array itself, whatever its own members claim.
const typeOf = getter(Symbol.toStringTag);
const sizeOf = getter("byteLength");
// Nothing is nested deeper than `options.states[0].entries[0].after`.
const DEPTH = 6;
// Larger options are not passed as JSON, because the text would take that much more memory in the module.
const JSON_CHARS = 1 << 20;

/**
 * A list may have up to `longest` items, and all texts together up to `room` characters and bytes. Returns the copy, and also its
 * JSON if that loses nothing: Rust reads one string much faster than many values.
 */
export function copied(options, longest, room) {
  let values = 4 * longest, isJson = true;
  const budget = room + values;
  const odd = (what) => ({ "\0": what });
  const fits = (size) => (room -= size) >= 0;

  function text(string) {
    if (!fits(string.length)) return odd(`long ${string.length}`);
    if (!/[\ud800-\udfff]/u.test(string)) return string;
    return odd(`utf16 ${Array.from({ length: string.length }, (_, at) => string.charCodeAt(at))}`);
  }

  function bytes(array) {
    const size = sizeOf.call(array);
    isJson = false;
    return fits(size) ? new Uint8Array(array) : odd(`long ${size}`);
  }

  function list(array, depth) {
    const { length } = array;
    if (typeof length === "number" && length > longest) return odd(`list ${length}`);
    if (!Number.isInteger(length) || length < 0) return odd("an array without a length");
    const items = [];
    for (let at = 0; at < length; at++) items.push(member(array, at, depth));
    return items;
  }

  function object(value, depth) {
    const type = typeOf.call(value);
    if (type === "Uint8Array") return bytes(value);
    const isList = type || Array.isArray(value);
    if (depth === 0) return odd(isList ? "an array" : "an object");
    if (isList) return list(value, depth - 1);
    const members = {};
    for (const name in value) {
      isJson &&= name.length < 64;
      members[name] = member(value, name, depth - 1);
    }
    return members;
  }

  function member(of, name, depth) {
    try {
      return copy(of[name], depth);
    } catch {
      return odd("unreadable");
    }
  }

  function copy(value, depth) {
    if (--values < 0) return odd("one value too many");
    switch (typeof value) {
      case "string": return text(value);
      case "bigint": return odd(BigInt.asIntN(192, value) === value ? `bigint ${value}` : "a huge BigInt");
      case "number":
        isJson &&= Number.isFinite(value) && !Object.is(value, -0);
        return value;
      case "boolean": return value;
      case "undefined": return odd("undefined");
      case "object": return value && object(value, depth);
      default: return odd(`a ${typeof value}`);
    }
  }

  const value = member([options], 0, DEPTH);
  // A `toJSON` on a built-in prototype would change the result.
  isJson &&= budget - room - values < JSON_CHARS && !("toJSON" in []);
  return { value, json: isJson ? JSON.stringify(value) : undefined };
}

/** The UTF-8 of a string that fits into `room`. For a long string, this is ten times as fast as wasm-bindgen's own loop. */
export function encoded(text, room) {
  if (typeof text === "string" && text.length <= room) return new TextEncoder().encode(text);
}

/**
 * Makes an error readable in logs. It stays a plain object with the same enumerable members.
 * @param {object} error
 * @param {string} message
 */
export function thrown(error, message) {
  const text = `QuorateError: ${message}`, frames = (new Error().stack ?? "").replace(/^Error\n/, "").split("\n");
  // The caller's frames come after those of the module's own code.
  const stack = [text, ...frames.slice(frames.findLastIndex((frame) => frame.includes("wasm-function")) + 1)].join("\n");
  const hidden = (/** @type {unknown} */ value) => ({ value, writable: true, configurable: true });
  return Object.defineProperties(error, { stack: hidden(stack), toString: hidden(() => text) });
}
