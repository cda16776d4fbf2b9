/** Serves the files of the built page over HTTP. Each is read once, at the start, and compressed once. */
import { readdirSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import type { ClassServer } from "./class/classServer.ts";

/** Content types of all files of a built page. Browsers refuse scripts and styles without the right type. */
const TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

/** Types that are compressed already. */
const DENSE: ReadonlySet<string> = new Set([".png", ".woff2"]);

/** Folder inside the built page that has the command's own scripts. It is not served. */
const NOT_OF_THE_PAGE = "node/";

/** The files in `folder` by the path of their address, such as `/assets/index-1a2b.js`. */
export function pageFiles(folder: string): ReadonlyMap<string, Uint8Array> {
  const files = new Map<string, Uint8Array>();
  for (const entry of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    const name = entry.replaceAll("\\", "/");
    if (extname(name) in TYPES && !name.startsWith(NOT_OF_THE_PAGE))
      files.set(`/${name}`, readFileSync(join(folder, name)));
  }
  return files;
}

/** Names in assets/ have a hash of the content, so browsers may keep these files forever. They check all others. */
function cachingOf(path: string): string {
  return path.startsWith("/assets/") ? "public, max-age=31536000, immutable" : "no-cache";
}

/** Whether a browser with this `Accept-Encoding` takes gzip. Browsers take no other good compression over plain http. */
function takesGzip(accepted: string | string[] | undefined): boolean {
  return /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i.test(String(accepted ?? ""));
}

/** The files behind the addresses that people type. */
const PAGES: ReadonlyMap<string, string> = new Map([
  ["/", "/index.html"],
  ["/v", "/phone.html"],
]);

/** A server for `files`, and for the routes of `room` if there is one. It does not listen yet. */
export function pageServer(files: ReadonlyMap<string, Uint8Array>, room?: ClassServer): Server {
  const compressed = new Map<string, Uint8Array>();
  const compress = (path: string, file: Uint8Array) => {
    const bytes = compressed.get(path) ?? gzipSync(file);
    compressed.set(path, bytes);
    return bytes;
  };
  const server = createServer((request, response) => {
    const { method, url = "", headers: asks } = request;
    const [asked = ""] = url.split(/[?#]/, 1);
    if (room?.takes(asked, request, response) === true) return;
    const path = PAGES.get(asked) ?? asked;
    const file = files.get(path);
    const refuse = (status: number, why: string, headers = {}) =>
      response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8", ...headers }).end(why);
    if (method !== "GET" && method !== "HEAD")
      refuse(405, "This server only hands out files.\n", { Allow: "GET, HEAD" });
    else if (file === undefined) refuse(404, "There is no such file.\n");
    else {
      const isDense = DENSE.has(extname(path));
      const isCompressed = !isDense && takesGzip(asks["accept-encoding"]);
      const body = isCompressed ? compress(path, file) : file;
      response.writeHead(200, {
        "Content-Type": TYPES[extname(path)],
        "Content-Length": body.byteLength,
        ...(isCompressed ? { "Content-Encoding": "gzip" } : {}),
        ...(isDense ? {} : { Vary: "Accept-Encoding" }),
        "Cache-Control": cachingOf(path),
        "X-Content-Type-Options": "nosniff",
      });
      response.end(method === "HEAD" ? undefined : body);
    }
  });
  return server.once("close", () => room?.close());
}
