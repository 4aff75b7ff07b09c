// Serves the site with Brotli, as a good static host does.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { brotliCompressSync } from "node:zlib";

/** @type {Record<string, string>} */
const TYPES = { ".css": "text/css", ".html": "text/html; charset=utf-8", ".js": "text/javascript", ".svg": "image/svg+xml", ".wasm": "application/wasm" };

/** @typedef {{ url: string, folder: string, add(path: string, html: string): void, close(): void }} Site */

/**
 * @param {string} folder
 * @returns {Promise<Site>}
 */
export async function serveCompressed(folder) {
  const compressed = new Map();
  const server = createServer((request, response) => {
    const path = new URL(request.url ?? "/", "http://127.0.0.1").pathname.replace(/\/$/, "/index.html");
    try {
      if (!compressed.has(path)) compressed.set(path, brotliCompressSync(readFileSync(join(folder, path))));
    } catch {
      return response.writeHead(404).end();
    }
    const headers = { "Content-Type": TYPES[extname(path)] ?? "text/plain", "Content-Encoding": "br", "Cache-Control": "max-age=600" };
    return response.writeHead(200, headers).end(compressed.get(path));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${/** @type {import("node:net").AddressInfo} */ (server.address()).port}`,
    folder,
    add: (path, html) => void compressed.set(path, brotliCompressSync(html)),
    close: () => void server.close(),
  };
}
