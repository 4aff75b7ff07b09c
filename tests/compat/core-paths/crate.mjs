// The public modules of a crate and the names in them, read from rustdoc's JSON.
import { variantOf } from "./syntax.mjs";

/** The members of rustdoc's JSON that hold an id, or a list of ids. */
const ID_MEMBERS = new Set(["root", "id", "items", "impls", "implementations", "variants", "fields", "tuple"]);

const STANDARD = ["core", "alloc", "std"];
const PRELUDE = new Set("Box Clone Copy Default Eq Fn FnMut FnOnce From IntoIterator Iterator Option Ord PartialEq PartialOrd Result Send Sized String Sync Vec".split(" "));

/** Each crate numbers its items by itself. This names them by the place of their definition, on which all crates agree. */
function withSharedIds(docs, crateNumber) {
  const shared = (id) => (docs.paths[id] ? `${docs.paths[id].kind} ${docs.paths[id].path.join("::")}` : `${crateNumber}:${id}`);
  const renamed = (value) => (typeof value === "number" ? shared(value) : Array.isArray(value) ? value.map(renamed) : value);
  const { root, index, paths } = JSON.parse(JSON.stringify(docs), (key, value) => (ID_MEMBERS.has(key) ? renamed(value) : value));
  const rekeyed = (table) => Object.fromEntries(Object.entries(table).map(([id, value]) => [shared(id), value]));
  return { root, index: rekeyed(index), paths: rekeyed(paths) };
}

export const withoutCrate = (path) => path.replace(/^\w+::/, "");

export class Crate {
  /** `{ path, names }` for each public module, where `names` maps each public name to its item. */
  modules = [];
  #docs;
  /** The first public path of each item, by its id. */
  #paths = new Map();

  /** `crates` is rustdoc's JSON of the crate, and then of each crate whose items it passes on. */
  constructor(crates) {
    const all = crates.map(withSharedIds);
    const merged = (table) => Object.assign({}, ...all.map((docs) => docs[table]));
    this.#docs = { index: merged("index"), paths: merged("paths") };
    const root = this.item(all[0].root);
    this.#visit(root, root.name);
  }

  item(id) {
    const item = this.#docs.index[id];
    if (item) return item;
    // Rustdoc's JSON has no content for an item of another crate, so its members would silently be left out.
    throw new Error(`${id} is from a crate whose documentation was not read`);
  }

  has(id) {
    return id in this.#docs.index;
  }

  /** The path of one of our items, without the crate's name, or of an item of the standard library. Others have none. */
  pathOf(id) {
    if (this.#paths.has(id)) return this.#paths.get(id);
    const [crate, module, ...rest] = this.#docs.paths[id]?.path ?? [], name = rest.at(-1);
    if (!STANDARD.includes(crate)) return undefined;
    return PRELUDE.has(name) && module !== "fmt" ? name : `std::${module}::${name}`;
  }

  #visit(module, path) {
    const names = this.#namesIn(module);
    this.modules.push({ path, names });
    for (const [name, item] of names) {
      if (!this.#paths.has(item.id)) this.#paths.set(item.id, withoutCrate(`${path}::${name}`));
      if (item.inner.module) this.#visit(item, `${path}::${name}`);
    }
  }

  #namesIn(module) {
    const named = module.inner.module.items.flatMap((id) => {
      const item = this.item(id);
      const [kind, use] = variantOf(item.inner);
      if (kind !== "use") return [[item.name, item]];
      return use.is_glob ? this.#namesIn(this.item(use.id)) : [[use.name, this.item(use.id)]];
    });
    return named.sort(([one], [other]) => (one < other ? -1 : 1));
  }
}
