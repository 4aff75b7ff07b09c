// Serves a site with gzip, as GitHub Pages does.
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";

/** @type {Record<string, string>} */
const TYPES = { ".css": "text/css", ".html": "text/html; charset=utf-8", ".js": "text/javascript", ".svg": "image/svg+xml", ".wasm": "application/wasm" };

/** @typedef {{ url: string, add: Files["add"], close: () => void }} Site */

/** The compressed files of a folder, by their paths in a URL. */
export class Files {
  /** @type {Map<string, Buffer>} */
  #compressed = new Map();
  #folder;

  /** @param {string} folder */
  constructor(folder) {
    this.#folder = folder;
  }

  /** @type {(path: string, content: string | Buffer) => void} */
  add = (path, content) => void this.#compressed.set(path, gzipSync(content));

  /** @param {string} path */
  get(path) {
    const file = join(this.#folder, path);
    if (!this.#compressed.has(path) && existsSync(file)) this.add(path, readFileSync(file));
    return this.#compressed.get(path);
  }
}

export const pathOf = (url = "/") => new URL(url, "http://127.0.0.1").pathname.replace(/\/$/, "/index.html");

/** @param {string} path */
export const headersOf = (path) => ({ "Content-Type": TYPES[extname(path)] ?? "text/plain", "Content-Encoding": "gzip", "Cache-Control": "max-age=600" });

/**
 * @param {Files} files
 * @returns {Promise<Site>}
 */
export async function serve(files) {
  const server = createServer((request, response) => {
    const path = pathOf(request.url), body = files.get(path);
    return body ? response.writeHead(200, headersOf(path)).end(body) : response.writeHead(404).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  return { url: `http://127.0.0.1:${port}`, add: files.add, close: () => void server.close() };
}
