/** Serves the files of the built page over HTTP. Each is read once, at the start, and compressed once. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import type { ClassServer } from "./classroom/classServer.ts";
import { answerModelRequest } from "./model/modelRequests.ts";

/** Content types of all files of a built page. Browsers refuse scripts and styles without the right type. */
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".md": "text/plain; charset=utf-8",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".wasm": "application/wasm",
  ".webmanifest": "application/manifest+json",
  ".woff2": "font/woff2",
};

const PRECOMPRESSED_EXTENSIONS: ReadonlySet<string> = new Set([".png", ".woff2"]);

/** Folder inside the built page that has the command's own scripts. It is not served. */
const CLI_FOLDER = "node/";

/** Reads the files in `folder`, indexed by URL path such as `/assets/index-1a2b.js`. */
export function readPageFiles(folder: string): ReadonlyMap<string, Uint8Array> {
  const files = new Map<string, Uint8Array>();
  for (const entry of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    const name = entry.replaceAll("\\", "/");
    if (extname(name) in CONTENT_TYPES && !name.startsWith(CLI_FOLDER))
      files.set(`/${name}`, readFileSync(join(folder, name)));
  }
  return files;
}

/** Names in assets/ have a hash of the content, so browsers may keep these files forever. They check all others. */
function getCacheControl(path: string): string {
  return path.startsWith("/assets/") ? "public, max-age=31536000, immutable" : "no-cache";
}

/** Only gzip is offered, because browsers do not accept Brotli over plain HTTP. */
function acceptsGzip(acceptEncoding: string | string[] | undefined): boolean {
  return /\bgzip\b(?!\s*;\s*q=0(\.0*)?\s*(,|$))/i.test(String(acceptEncoding ?? ""));
}

/** Short URLs and the files that they serve. */
const PAGES: ReadonlyMap<string, string> = new Map([
  ["/", "/index.html"],
  ["/v", "/phone.html"],
]);

/** Redirects a mistyped `/v`. The target is relative, so that it also works below a proxy's path. */
function redirectTypo(path: string): string | undefined {
  if (path === "/v" || !/^\/v[.,]?\/?$/i.test(path)) return undefined;
  return path.endsWith("/") ? "../v" : "v";
}

/** The tag is weak because it covers both the compressed and the plain response. */
function computeEtag(file: Uint8Array): string {
  return `W/"${createHash("sha256").update(file).digest("hex").slice(0, 16)}"`;
}

/** Creates a server for `files`, the model and, optionally, the classroom routes. The caller starts listening. */
export function createPageServer(files: ReadonlyMap<string, Uint8Array>, classServer?: ClassServer): Server {
  const compressed = new Map<string, Uint8Array>();
  const etags = new Map([...files].map(([path, file]) => [path, computeEtag(file)]));
  const compress = (path: string, file: Uint8Array) => {
    const bytes = compressed.get(path) ?? gzipSync(file);
    compressed.set(path, bytes);
    return bytes;
  };
  const server = createServer((request, response) => {
    const { method, url = "", headers: requestHeaders } = request;
    const [requestPath = ""] = url.split(/[?#]/, 1);
    if (classServer?.handle(requestPath, request, response) === true || answerModelRequest(request, response)) return;
    const path = PAGES.get(requestPath) ?? requestPath;
    const file = files.get(path);
    const location = redirectTypo(requestPath);
    const refuse = (status: number, reason: string, headers = {}) =>
      response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8", ...headers }).end(reason);
    if (method !== "GET" && method !== "HEAD")
      refuse(405, "This server only hands out files.\n", { Allow: "GET, HEAD" });
    else if (location !== undefined) response.writeHead(302, { Location: location }).end();
    else if (file === undefined) refuse(404, "There is no such file.\n");
    else {
      const isPrecompressed = PRECOMPRESSED_EXTENSIONS.has(extname(path));
      const isCompressed = !isPrecompressed && acceptsGzip(requestHeaders["accept-encoding"]);
      const body = isCompressed ? compress(path, file) : file;
      const etag = etags.get(path);
      const isUnchanged = requestHeaders["if-none-match"]?.split(",").some((tag) => tag.trim() === etag) === true;
      response.writeHead(isUnchanged ? 304 : 200, {
        ETag: etag,
        "Content-Type": CONTENT_TYPES[extname(path)],
        "Content-Length": body.byteLength,
        ...(isCompressed ? { "Content-Encoding": "gzip" } : {}),
        ...(isPrecompressed ? {} : { Vary: "Accept-Encoding" }),
        "Cache-Control": getCacheControl(path),
        "X-Content-Type-Options": "nosniff",
      });
      response.end(method === "HEAD" || isUnchanged ? undefined : body);
    }
  });
  return server.once("close", () => classServer?.close());
}
