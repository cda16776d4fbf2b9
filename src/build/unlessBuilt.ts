/** First step of `npm start` and `npm pack`: builds unless `dist` is newer than all its sources. */
import { execSync } from "node:child_process";
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const MADE_FROM = [
  "src",
  "public",
  "index.html",
  "vite.config.ts",
  "tsconfig.json",
  "package.json",
  "package-lock.json",
];

/** The shell creates this file before the last step of the build fills it, so it is empty if that step has failed. */
const LAST_BUILT = "dist/node/lab/scenarioFile.d.ts";

/** Latest change in `path` or below, in milliseconds since 1970. An added or removed file changes its folder. */
function lastChange(path: string): number {
  const stats = statSync(path);
  if (!stats.isDirectory()) return stats.mtimeMs;
  return readdirSync(path).reduce((latest, name) => Math.max(latest, lastChange(join(path, name))), stats.mtimeMs);
}

/** True if `npm run build` came to its end in `root` after the last change to the sources. */
export function isBuilt(root: string): boolean {
  const last = statSync(join(root, LAST_BUILT), { throwIfNoEntry: false });
  if (last === undefined || last.size === 0) return false;
  return MADE_FROM.every((name) => lastChange(join(root, name)) <= last.mtimeMs);
}

// npm runs its scripts in the project's folder, so the current folder is the root.
if (process.argv[1] === fileURLToPath(import.meta.url) && !isBuilt(process.cwd())) {
  execSync("npm run build", { stdio: "inherit" });
}
