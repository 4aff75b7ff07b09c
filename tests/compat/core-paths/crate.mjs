// The public modules of a crate and the names in them, read from rustdoc's JSON.
import { variantOf } from "./syntax.mjs";

export class Crate {
  /** `{ path, names }` for each public module, where `names` maps each public name to its item. */
  modules = [];
  #docs;
  /** The first public path of each item, by its id. */
  #paths = new Map();

  /** `docs` is rustdoc's JSON. */
  constructor(docs) {
    this.#docs = docs;
    const root = this.item(docs.root);
    this.#visit(root, root.name);
  }

  item(id) {
    const item = this.#docs.index[id];
    if (item) return item;
    // Rustdoc's JSON has no content for an item of another crate, so its members would silently be left out.
    throw new Error(`${this.#docs.paths[id]?.path.join("::")} is from another crate: teach crate.mjs to read that crate too`);
  }

  /** The path by which other crates name one of our items, or an item of the standard library. */
  pathOf(id) {
    const [, module, ...rest] = this.#docs.paths[id]?.path ?? [];
    return this.#paths.get(id) ?? `std::${module}::${rest.at(-1)}`;
  }

  #visit(module, path) {
    const names = this.#namesIn(module);
    this.modules.push({ path, names });
    for (const [name, item] of names) {
      if (!this.#paths.has(item.id)) this.#paths.set(item.id, `${path}::${name}`);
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
