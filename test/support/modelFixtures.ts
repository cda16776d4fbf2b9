// Folders and loopback servers for the tests of the embedding model. Each lasts until its test ends.

import { once } from "node:events";
import { createServer, type RequestListener, type Server } from "node:http";
import { onTestFinished, vi } from "vitest";
import { createScratchFolder } from "../runner/scratchFolder.ts";

/** Returns the server's origin. */
export async function listenForTest(handler: RequestListener | Server): Promise<string> {
  const server = typeof handler === "function" ? createServer(handler) : handler;
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const bound = server.address();
  if (bound === null || typeof bound === "string") throw new Error("The server has no port.");
  return `http://127.0.0.1:${bound.port}`;
}

/** Makes a new folder with `files` the model's folder. */
export function stubModelFolder(files: Readonly<Record<string, string>> = {}): string {
  const folder = createScratchFolder(files);
  vi.stubEnv("REPLICASCOPE_MODEL_DIR", folder);
  onTestFinished(() => void vi.unstubAllEnvs());
  return folder;
}
