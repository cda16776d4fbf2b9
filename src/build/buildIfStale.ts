/** First step of `npm start` and `npm pack`: builds unless `dist` is newer than all its sources. */
import { execSync } from "node:child_process";
import { readdirSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import type { Plugin } from "vite";

export const BUILD_INPUTS: readonly string[] = [
  "src",
  "public",
  "index.html",
  "vite.config.ts",
  "tsconfig.json",
  "package.json",
  "package-lock.json",
];

/** The shell creates this file before the last step of the build fills it, so it is empty if that step has failed. */
const LAST_BUILD_OUTPUT = "dist/node/cli/scenarioFile.d.ts";

/**
 * Sets the built page's mtime to the start of the build, so that a source file saved during the build counts as newer.
 */
export const backdateBuildPlugin = {
  name: "replicascope:dated-back",
  apply: "build",
  writeBundle: ({ dir = "dist" }: { readonly dir?: string | undefined }): void => {
    const began = new Date(performance.timeOrigin);
    utimesSync(join(dir, "index.html"), began, began);
  },
} satisfies Plugin;

/** Latest change in `path` or below, in milliseconds since 1970. An added or removed file changes its folder. */
function lastChange(path: string): number {
  const stats = statSync(path);
  if (!stats.isDirectory()) return stats.mtimeMs;
  return readdirSync(path).reduce((latest, name) => Math.max(latest, lastChange(join(path, name))), stats.mtimeMs);
}

/** True if the build in `root` started after the last source change and ran to completion. */
export function isBuildUpToDate(root: string): boolean {
  const [page, lastOutput] = ["dist/index.html", LAST_BUILD_OUTPUT].map((name) =>
    statSync(join(root, name), { throwIfNoEntry: false }),
  );
  if (page === undefined || lastOutput === undefined || lastOutput.size === 0) return false;
  return BUILD_INPUTS.every((name) => lastChange(join(root, name)) <= page.mtimeMs);
}

// npm runs its scripts in the project's folder, so the current folder is the root.
if (process.argv[1] === fileURLToPath(import.meta.url) && !isBuildUpToDate(process.cwd())) {
  execSync("npm run build", { stdio: "inherit" });
}
