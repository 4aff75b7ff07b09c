// Copies the options of a call, so that Rust never meets a getter, a Proxy or a list that changes while it is read.
// What serde lacks becomes {"\0": "…"}, such as undefined, which it can't tell from null. `Value` in value.rs reads it.

const getter = (name) => Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Uint8Array.prototype), name).get;
// These look at the typed array itself, whatever its own members claim.
const typeOf = getter(Symbol.toStringTag);
const sizeOf = getter("byteLength");
// Nothing is nested deeper than `options.states[0].entries[0].after`.
const DEPTH = 6;
// The depth that is left for a member of the options themselves.
const OPTION = DEPTH - 1;
// Larger options are not passed as JSON, because the text would take that much more memory in the module.
const JSON_CHARS = 1 << 20;
// An option with a text of this length is passed as UTF-8, next to the copy. That is ten times as fast as wasm-bindgen's own loop.
const LONG_TEXT = 1 << 10;
// Up to this length, our own loop copies a key faster than a call of the encoder.
const SHORT_KEY = 64;
const LINE_BREAK = 10, FIRST_SURROGATE = 0xd800;
const LONE_SURROGATE = /[\ud800-\udfff]/u;
const encoder = new TextEncoder();

/**
 * Writes a character of two or three bytes (RFC 3629, section 3), and returns where it ends.
 * @param {number} code
 * @param {Uint8Array} bytes
 * @param {number} at
 */
function writeBeyondAscii(code, bytes, at) {
  if (code < 0x800) {
    bytes[at++] = 0xc0 | code >> 6;
  } else {
    bytes[at++] = 0xe0 | code >> 12;
    bytes[at++] = 0x80 | code >> 6 & 0x3f;
  }
  bytes[at] = 0x80 | code & 0x3f;
  return at + 1;
}

/**
 * Writes a key as UTF-8, and returns where it ends. Returns -1 if the key can't be a line.
 * @param {string} key
 * @param {Uint8Array} bytes
 * @param {number} start
 */
function writeKey(key, bytes, start) {
  const { length } = key;
  let at = 0, end = start;
  for (; at < length && length <= SHORT_KEY; at++) {
    const code = key.charCodeAt(at);
    if (code === LINE_BREAK || code >= FIRST_SURROGATE) break;
    if (code < 0x80) bytes[end++] = code;
    else end = writeBeyondAscii(code, bytes, end);
  }
  if (at === length) return end;
  if (key.includes("\n") || LONE_SURROGATE.test(key)) return -1;
  return start + encoder.encodeInto(key, bytes.subarray(start)).written;
}

/**
 * The UTF-8 of `keys.join("\n")`, without the cost of joining, and the number of characters in the keys. Returns nothing if that
 * would lose anything, or exceed a limit.
 * @param {unknown[]} keys
 * @param {number} longest
 * @param {number} room
 */
function asLines(keys, longest, room) {
  const count = keys.length;
  // One empty key would become an empty text, which has no lines.
  if (!Number.isInteger(count) || count < 2 || count > longest) return;
  let bytes = new Uint8Array(16 * count), end = 0, chars = 0;
  for (let at = 0; at < count; at++) {
    const key = keys[at];
    if (typeof key !== "string" || (chars += key.length) > room) return;
    // A UTF-16 code unit takes at most three bytes.
    const needed = end + 3 * key.length + 1;
    if (needed > bytes.length) {
      const larger = new Uint8Array(needed + bytes.length);
      larger.set(bytes);
      bytes = larger;
    }
    end = writeKey(key, bytes, end);
    if (end < 0) return;
    bytes[end++] = LINE_BREAK;
  }
  return { bytes: bytes.subarray(0, end - 1), chars };
}

/**
 * A list may have up to `longest` items, and all texts together up to `room` characters and bytes. Returns the copy, and also its
 * JSON if that loses nothing: Rust reads one string much faster than many values. `release` hands out the options that were set aside
 * as bytes: long texts and, with `packsKeys`, a list of strings in `keys`.
 */
export function copied(options, longest, room, packsKeys) {
  let values = 4 * longest, budget = room + values, isJson = true;
  const aside = [];
  const odd = (what) => ({ "\0": what });
  const fits = (size) => (room -= size) >= 0;

  function setAside(kind, utf8, chars) {
    budget -= chars;
    return odd(`${kind} ${aside.push(utf8) - 1}`);
  }

  function text(string, depth) {
    const { length } = string;
    if (!fits(length)) return odd(`long ${length}`);
    if (LONE_SURROGATE.test(string)) return odd(`utf16 ${Array.from({ length }, (_, at) => string.charCodeAt(at))}`);
    return depth === OPTION && length >= LONG_TEXT ? setAside("text", encoder.encode(string), length) : string;
  }

  function lines(array) {
    try {
      const packed = Array.isArray(array) && asLines(array, longest, room);
      return packed && fits(packed.chars) && setAside("lines", packed.bytes, packed.chars);
    } catch {
      // `list` finds out which key can't be read.
      return false;
    }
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
      const value = of[name];
      return (packsKeys && depth === OPTION && name === "keys" && lines(value)) || copy(value, depth);
    } catch {
      return odd("unreadable");
    }
  }

  function copy(value, depth) {
    if (--values < 0) return odd("one value too many");
    switch (typeof value) {
      case "string": return text(value, depth);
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
  const release = (at) => aside.splice(at, 1, undefined)[0];
  return { value, json: isJson ? JSON.stringify(value) : undefined, release };
}

/** The UTF-8 of a string that fits into `room`. For a long string, this is ten times as fast as wasm-bindgen's own loop. */
export function encoded(text, room) {
  if (typeof text === "string" && text.length <= room) return encoder.encode(text);
}

/**
 * Writes a string as UTF-8, and returns its length. Returns -1 for anything but a usual key that is sure to fit.
 * @param {unknown} key
 * @param {Uint8Array} bytes
 */
export function writtenKey(key, bytes) {
  return typeof key === "string" && 3 * key.length <= bytes.length ? writeKey(key, bytes, 0) : -1;
}

/**
 * An `Error` with the fields of an `ApiError`. All are enumerable, also `message`.
 * @param {object} fields
 * @param {string} message
 */
export function thrown(fields, message) {
  const error = new Error(), frames = (error.stack ?? "").replace(/^Error\n/, "").split("\n");
  // The caller's frames come after those of the module's own code.
  const callers = frames.slice(frames.findLastIndex((frame) => frame.includes("wasm-function")) + 1);
  const hidden = (/** @type {unknown} */ value) => ({ value, writable: true, configurable: true });
  const stack = [`QuorateError: ${message}`, ...callers].join("\n");
  return Object.assign(Object.defineProperties(error, { name: hidden("QuorateError"), stack: hidden(stack) }), fields);
}
