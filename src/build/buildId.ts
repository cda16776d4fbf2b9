/** Gives a built page an id that changes with any change to its sources, so that it can tell its own stored results. */
import { createHash, type Hash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { BUILD_INPUTS } from "./buildIfStale.ts";

function feedPath(hash: Hash, root: string, path: string): void {
  const stats = statSync(join(root, path), { throwIfNoEntry: false });
  if (stats?.isDirectory() === true) {
    for (const name of readdirSync(join(root, path)).sort()) feedPath(hash, root, `${path}/${name}`);
  } else if (stats !== undefined) hash.update(`${path}\0${stats.size}\0`).update(readFileSync(join(root, path)));
}

/** Depends only on the names and contents of the files, so the same sources give the same build. */
export function computeBuildId(root: string): string {
  const hash = createHash("sha256");
  for (const path of BUILD_INPUTS) feedPath(hash, root, path);
  return hash.digest("hex").slice(0, 16);
}

/** The dev server gets no id, because its code changes while it runs. */
export const buildIdPlugin: Plugin = {
  name: "replicascope:build-id",
  apply: "build",
  config: () => ({
    define: {
      "import.meta.env.REPLICASCOPE_BUILD_ID": JSON.stringify(computeBuildId(join(import.meta.dirname, "../.."))),
    },
  }),
};
