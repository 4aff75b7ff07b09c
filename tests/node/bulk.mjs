// Tests usually check a fixed sample of their bulk, as in tests/kit/src/bulk.rs. `cargo xtask test long` runs every file that imports
// this one, with all of it.
const IS_LONG = "QUORATE_LONG" in process.env;

/** The number of rounds to try: `all` in a long run, otherwise `all / oneIn`. */
export const share = (all, oneIn) => IS_LONG ? all : Math.floor(all / oneIn);

/** All items in a long run, otherwise one in `oneIn`, starting with the first. */
export const sample = (items, oneIn) => items.filter((_, at) => IS_LONG || at % oneIn === 0);
