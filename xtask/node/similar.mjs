// Finds an order of a WebAssembly file's functions in which it compresses well. Gzip only looks back 32 KB, so a function is cheapest
// right after others that have the same runs of bytes.

const SECTION = { custom: 0, code: 10 }, HEADER_BYTES = 8, FUNCTION_NAMES = 1;
/** Functions are compared by their runs of this many bytes. These numbers gave the smallest downloads. */
const RUN_BYTES = 5;
/** A run that more functions have is near anyway. */
const MOST_USERS = 300;
/** A function's pull on the next one fades over about this many bytes. */
const FADING_BYTES = 1500;
/** Below 1, a long function wins against a short one that is as similar. */
const SIZE_EXPONENT = 0.8;
const HASH_BITS = 22, HASH_PRIME = 0x01000193;

/**
 * @param {Uint8Array} program
 * @returns {Uint8Array[]} The code of each function that the file defines.
 */
function bodiesOf(program) {
  let at = HEADER_BYTES;
  const number = () => {
    for (let value = 0, shift = 0; ; shift += 7) {
      const byte = program[at++];
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  };
  const piece = () => {
    const length = number();
    return program.subarray(at, at += length);
  };
  while (at < program.length) {
    if (program[at++] !== SECTION.code) {
      piece();
      continue;
    }
    number();
    return Array.from({ length: number() }, piece);
  }
  return [];
}

/**
 * @param {Uint8Array[]} bodies
 * @returns {{ runsOf: number[][], usersOf: Map<number, number[]> }} Each function's runs, as hashes, and the functions of each run.
 */
function indexed(bodies) {
  const lastUser = new Int32Array(1 << HASH_BITS).fill(-1), counts = new Uint32Array(1 << HASH_BITS);
  const runsOf = bodies.map((body, user) => {
    const runs = [];
    for (let start = 0; start + RUN_BYTES <= body.length; start += 1) {
      let hash = 0;
      for (let at = start; at < start + RUN_BYTES; at += 1) hash = Math.imul(hash ^ body[at], HASH_PRIME);
      const run = Math.imul(hash ^ (hash >>> 15), HASH_PRIME) >>> (32 - HASH_BITS);
      if (lastUser[run] === user) continue;
      lastUser[run] = user;
      counts[run] += 1;
      runs.push(run);
    }
    return runs;
  });
  /** @type {Map<number, number[]>} */
  const usersOf = new Map();
  for (const [user, runs] of runsOf.entries()) {
    for (const run of runs) {
      if (counts[run] > 1 && counts[run] <= MOST_USERS && !usersOf.get(run)?.push(user)) usersOf.set(run, [user]);
    }
  }
  return { runsOf, usersOf };
}

/**
 * Greedy: the next function is the one that shares most with those just before it. Rare runs count more.
 * @param {Uint8Array[]} bodies
 * @returns {number[]} The new place of each.
 */
function placesOf(bodies) {
  const { runsOf, usersOf } = indexed(bodies);
  const weights = Float64Array.from(runsOf, (runs) => (runs.length + 1) ** -SIZE_EXPONENT);
  const pulls = new Float64Array(bodies.length), waiting = [...bodies.keys()], places = [...bodies.keys()];
  for (let place = 0, chosen = 0; waiting.length > 0; place += 1) {
    const [last] = waiting.splice(chosen, 1), fading = Math.exp(-bodies[last].length / FADING_BYTES);
    places[last] = place;
    for (const other of waiting) pulls[other] *= fading;
    for (const run of runsOf[last]) {
      const users = usersOf.get(run) ?? [], rarity = 1 / Math.sqrt(users.length);
      for (const user of users) pulls[user] += rarity * weights[user];
    }
    chosen = 0;
    for (let at = 1; at < waiting.length; at += 1) if (pulls[waiting[at]] > pulls[waiting[chosen]]) chosen = at;
  }
  return places;
}

/** @type {(value: number) => number[]} */
const encoded = (value) => value < 0x80 ? [value] : [value & 0x7f | 0x80, ...encoded(value >>> 7)];
/** @type {(bytes: number[]) => number[]} */
const withLength = (bytes) => encoded(bytes.length).concat(bytes);
/** @type {(name: string) => number[]} */
const encodedName = (name) => withLength([...Buffer.from(name)]);

/**
 * Names the functions so that sorting them by name puts similar ones together.
 * @param {Uint8Array} program It has no names yet.
 * @param {number} imported The number of functions that it imports, which come first.
 */
export function namedBySimilarity(program, imported) {
  const places = placesOf(bodiesOf(program)), digits = String(places.length).length;
  const names = places.flatMap((place, at) => [...encoded(imported + at), ...encodedName(String(place).padStart(digits, "0"))]);
  const content = encodedName("name").concat(FUNCTION_NAMES, withLength(encoded(places.length).concat(names)));
  return Buffer.concat([program, Buffer.from([SECTION.custom].concat(withLength(content)))]);
}
