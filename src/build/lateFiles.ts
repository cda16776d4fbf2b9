/** Vite plugins that let `importWithFiles.ts` load the files of late scripts. */
import { join } from "node:path";
import type { Plugin } from "vite";

const OURS = join(import.meta.dirname, "./importWithFiles.ts");

/** For the page: replaces Vite's own function, which asks for each file once. */
export const lateFiles: Plugin = {
  name: "replicascope:late-files",
  apply: "build",
  enforce: "pre",
  load: {
    // The module from which Vite imports its function, and the name under which it does so.
    filter: { id: /^\0vite\/preload-helper\.js$/ },
    handler: () => `export { importWithFiles as __vitePreload } from ${JSON.stringify(OURS)};`,
  },
};

/**
 * For workers, around whose imports Vite puts no function. It applies to the imports of `lateScript`: if another one
 * fails, the page replaces the worker. The name of the file is known only after the scripts are divided.
 */
export const lateFilesOfWorkers: Plugin = {
  name: "replicascope:late-files-of-workers",
  transform: {
    filter: { code: "lateScript(" },
    handler: (code) => {
      const wrapped = code.replace(/\bimport\("[^"]+"\)/g, "importWithFiles(() => $&, LATE_FILE, import.meta.url)");
      return { code: `import { importWithFiles } from ${JSON.stringify(OURS)};${wrapped}`, map: null };
    },
  },
  renderChunk: (code) => ({
    code: code
      .replace(/(\bimport\(("[^"]+")\)[^;]*?)\bLATE_FILE\b/g, "$1[$2]")
      // The module is in the same file as its import.
      .replace(/\bLATE_FILE\b/g, "[]"),
    map: null,
  }),
};

/**
 * The files that `importWithFiles.ts` gets for a late script, for Vite's option `resolveDependencies`. Vite lists none
 * for a script without `others`. The page names its own script.
 */
export function allFiles(
  file: string,
  others: readonly string[],
  { hostType }: { readonly hostType: "html" | "js" },
): string[] {
  return hostType === "js" ? [...new Set([file, ...others])] : [...others];
}
