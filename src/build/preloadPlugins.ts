/** Vite plugins that route dynamic imports through `importWithFiles.ts`, so that failed downloads can be retried. */
import { join } from "node:path";
import type { Plugin } from "vite";
import type { RequiredMatches } from "./requiredMatches.ts";

const PRELOAD_HELPER_PATH = join(import.meta.dirname, "./importWithFiles.ts");

/** Replaces Vite's preload helper, which never retries a file. */
export function pagePreloadPlugin(matches: RequiredMatches): Plugin {
  const recordHelper = matches.expect("Vite's preload helper");
  return {
    name: "replicascope:late-files",
    apply: "build",
    enforce: "pre",
    load: {
      // The module ID and the export name are Vite internals.
      filter: { id: /^\0vite\/preload-helper\.js$/ },
      handler: () => {
        recordHelper();
        return `export { importWithFiles as __vitePreload } from ${JSON.stringify(PRELOAD_HELPER_PATH)};`;
      },
    },
  };
}

/**
 * Wraps dynamic imports in workers, where Vite uses no preload helper. Only files that call `lazyModule` are affected:
 * if any other import fails, the page replaces the worker. `LATE_FILE` stands in for the chunk name, which is known
 * only after code splitting.
 */
export function workerPreloadPlugin(matches: RequiredMatches): Plugin {
  const recordImport = matches.expect("a worker's lazyModule(() => import(…))");
  return {
    name: "replicascope:late-files-of-workers",
    transform: {
      filter: { code: "lazyModule(" },
      handler: (code) => {
        const wrapped = code.replace(/\bimport\("[^"]+"\)/g, "importWithFiles(() => $&, LATE_FILE, import.meta.url)");
        return {
          code: `import { importWithFiles } from ${JSON.stringify(PRELOAD_HELPER_PATH)};${wrapped}`,
          map: null,
        };
      },
    },
    renderChunk: (code) => {
      const resolvedCode = code.replace(/(\bimport\(("[^"]+")\)[^;]*?)\bLATE_FILE\b/g, "$1[$2]");
      if (resolvedCode !== code) recordImport();
      // Any remaining placeholder belongs to a module in the same chunk as its importer.
      return { code: resolvedCode.replace(/\bLATE_FILE\b/g, "[]"), map: null };
    },
  };
}

/**
 * Implements Vite's `resolveDependencies`. Adds the imported chunk itself, which Vite omits when it has no
 * dependencies. An HTML file already references its own script.
 */
export function listPreloadFiles(
  file: string,
  dependencies: readonly string[],
  { hostType }: { readonly hostType: "html" | "js" },
): string[] {
  return hostType === "js" ? [...new Set([file, ...dependencies])] : [...dependencies];
}
