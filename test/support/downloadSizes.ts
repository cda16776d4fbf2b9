// The download budgets, and the measurements of a build that the tests and benchmarks compare with them.
import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { gzipSync } from "node:zlib";

/** In units of 1,000 bytes after gzip. */
export const DOWNLOAD_BUDGETS_KB = {
  firstDownload: 270,
  controls: 550,
  fonts: 60,
  phonePage: 10,
  phoneWorker: 230,
} as const;

export type Download = keyof typeof DOWNLOAD_BUDGETS_KB;

const HTML_REFERENCE = /\b(?:src|href)="(\.\/[^"]+\.(?:js|css))"/g;
const STATIC_IMPORT = /\b(?:from|import)\s*"(\.\/[^"]+\.js)"/g;

/** The workers' script and the event loop. */
const WORKER_ASSETS = [/^runWorker-/, /^run-/];
const CONTROL_ASSETS = [/^page-.*\.js$/, /^page-.*\.css$/];

function findFiles(dist: string, folder: string, pattern: RegExp): readonly string[] {
  const names = readdirSync(join(dist, folder)).filter((name) => pattern.test(name));
  if (names.length === 0) throw new Error(`No file in ${join(dist, folder)} matches ${pattern}.`);
  return names.map((name) => posix.join(folder, name));
}

/** The page and the assets that match `patterns`, with every script and style sheet that they load statically. */
function listPageWith(dist: string, patterns: readonly RegExp[]): readonly string[] {
  const files = new Set(["index.html", ...patterns.flatMap((pattern) => findFiles(dist, "assets", pattern))]);
  for (const file of files) {
    const text = readFileSync(join(dist, file), "utf8");
    for (const [, path = ""] of text.matchAll(file.endsWith(".html") ? HTML_REFERENCE : STATIC_IMPORT))
      files.add(posix.join(posix.dirname(file), path));
  }
  return [...files];
}

/** The paths of the files of `download`, relative to the build folder `dist`. */
export function listDownloadFiles(dist: string, download: Download): readonly string[] {
  switch (download) {
    case "firstDownload":
      return listPageWith(dist, WORKER_ASSETS);
    case "controls":
      return listPageWith(dist, [...WORKER_ASSETS, ...CONTROL_ASSETS]);
    case "fonts":
      return findFiles(dist, "assets", /\.woff2$/);
    case "phonePage":
      return ["node/phone/phone.html"];
    case "phoneWorker":
      return findFiles(dist, "node/phone/assets", /\.js$/);
  }
}

/** Uses gzip's default level, as the command's own server does. */
export function measureDownloadKb(dist: string, download: Download): number {
  const sizes = listDownloadFiles(dist, download).map((file) => gzipSync(readFileSync(join(dist, file))).length);
  return sizes.reduce((sum, size) => sum + size, 0) / 1_000;
}
