/** Offers the model to the page, in the installed server and in both of Vite's servers. */
import { createReadStream, type Stats, statSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { pipeline } from "node:stream";
import { MODEL_FILES, MODEL_URL_FOLDER, NO_MODEL_STATUS } from "../../host/texts/modelFiles.ts";
import { findModelFolder } from "./modelFolder.ts";
import { MODEL_LICENSE_FILE } from "./modelLicense.ts";

/** The folder may be the user's own, so nothing else in it is served. */
const SERVED_PATHS: readonly string[] = [...Object.values(MODEL_FILES).map(({ path }) => path), MODEL_LICENSE_FILE];

function statFile(path: string): Stats | undefined {
  try {
    const stats = statSync(path);
    return stats.isFile() ? stats : undefined;
  } catch {
    return undefined;
  }
}

/** Returns false if the request is for something else. Looks at the disk each time, so a download needs no restart. */
export function answerModelRequest({ method, url = "", headers }: IncomingMessage, response: ServerResponse): boolean {
  const [requestPath] = url.split(/[?#]/, 1);
  const name = SERVED_PATHS.find((path) => requestPath === `/${MODEL_URL_FOLDER}${path}`);
  if (name === undefined || (method !== "GET" && method !== "HEAD")) return false;
  const path = join(findModelFolder(), name);
  const stats = statFile(path);
  if (stats === undefined) {
    response.writeHead(NO_MODEL_STATUS, { "Cache-Control": "no-store" }).end();
    return true;
  }
  const etag = `W/"${stats.size}-${stats.ctimeMs}"`;
  const isUnchanged = headers["if-none-match"] === etag;
  response.writeHead(isUnchanged ? 304 : 200, {
    ETag: etag,
    "Content-Type": name === MODEL_LICENSE_FILE ? "text/plain; charset=utf-8" : "application/octet-stream",
    "Content-Length": stats.size,
    "Cache-Control": "no-cache",
    "X-Content-Type-Options": "nosniff",
  });
  if (method === "HEAD" || isUnchanged) response.end();
  // A failure closes the connection, which the page reports as a failed download.
  else pipeline(createReadStream(path), response, () => undefined);
  return true;
}
