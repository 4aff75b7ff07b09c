// A built site, such as dist/: its files, its JavaScript module and the programs of its tools.
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { resolve } from "node:path";
import { pathToFileURL } from "node:url";

export class Site {
  #folder;
  /** The path of every file, relative to the site and sorted. */
  files;

  constructor(folder) {
    if (!existsSync(folder)) throw new Error(`${folder} doesn't exist: run \`cargo xtask build\``);
    this.#folder = folder;
    this.files = readdirSync(folder, { recursive: true }).map((file) => file.replaceAll("\\", "/")).sort();
  }

  path(file) {
    return resolve(this.#folder, file);
  }

  /** The text of a file. It is empty if the file is missing, so that the check can go on and name all that is gone. */
  text(file) {
    return existsSync(this.path(file)) ? readFileSync(this.path(file), "utf8") : "";
  }

  /** The npm package, as Node.js imports it. */
  package() {
    return import(pathToFileURL(this.path("module/node.js")));
  }

  /** Starts a WebAssembly program as a page does, such as `quorate` or `programs/keys`. */
  async program(name) {
    const program = await import(pathToFileURL(this.path(`${name}.js`)));
    await program.default({ module_or_path: readFileSync(this.path(`${name}_bg.wasm`)) });
    return program;
  }
}
