/**
 * Builds the app as one HTML file that works from a `file:` URL. Browsers load neither modules nor workers from such
 * URLs, so every script is inlined and workers start from blobs.
 */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import type { Plugin } from "vite";
import { addContentSecurityPolicy, escapeInlineScript, inlineAssets, takeFromBundle } from "./inlineAssets.ts";
import { replaceModulesPlugin } from "./replaceModules.ts";
import { type RequiredMatches, replaceRequired } from "./requiredMatches.ts";

const FILE_NAME = "replicascope.html";

/** The readers of Parquet and Arrow files and the embedding model are large, so a short message replaces them. */
const REPLACEMENTS = {
  "src/data/readers/parquet.ts": "src/data/readers/notInFile.ts",
  "src/data/readers/arrow.ts": "src/data/readers/notInFile.ts",
  "src/host/texts/modelLoader.ts": "src/host/texts/modelNotInFile.ts",
};

const NEW_WORKER = /new Worker\(new URL\("([^"]+)", import\.meta\.url\), \{ type: "module", name(?:: ([^}]+?))? \}\)/g;

/** Rewrites `new Worker(url)` to use Vite's inline workers. */
export const inlineWorkersPlugin: Plugin = {
  name: "replicascope:workers-inside",
  enforce: "pre",
  transform: {
    filter: { code: "new Worker(" },
    handler: (code, id) => {
      const imports: string[] = [];
      const changed = code.replace(NEW_WORKER, (_, script: string, name = "name") => {
        imports.push(`import InlineWorker${imports.length} from "${script}?worker&inline";`);
        return `new InlineWorker${imports.length - 1}({ name: ${name} })`;
      });
      if (/new Worker\(\s*new URL\(/.test(changed))
        throw new Error(`${id}: cannot inline a worker. Write the call so that it matches ${NEW_WORKER}.`);
      return { code: `${imports.join("")}${changed}`, map: null };
    },
  },
};

/** Inlines the files from public/ that `index.html` references. */
function inlinePublicFiles(html: string, folder: string): string {
  const readFile = (name: string) => readFileSync(posix.join(folder, name), "utf8");
  const rewrites: readonly (readonly [RegExp, (match: string, name: string) => string])[] = [
    [/<link rel="manifest"[^>]*>/, () => ""],
    [/<link rel="apple-touch-icon"[^>]*>/, () => ""],
    [/href="\/([^"]+\.svg)"/, (_, name) => `href="data:image/svg+xml,${encodeURIComponent(readFile(name))}"`],
    [/<link rel="stylesheet" href="\/([^"]+)">/, (_, name) => `<style>${readFile(name)}</style>`],
    [/<script src="\/([^"]+)">/, (_, name) => `<script>${escapeInlineScript(readFile(name))}`],
  ];
  return rewrites.reduce((text, [pattern, replace]) => replaceRequired(text, pattern, replace), html);
}

const singleHtmlPlugin = (workerPlugins: Plugin[]): Plugin => ({
  name: "replicascope:one-file",
  enforce: "post",
  config: () => ({
    publicDir: false,
    build: {
      // Keep the regular build, which may already be in the output folder.
      emptyOutDir: false,
      cssCodeSplit: false,
      assetsInlineLimit: () => true,
    },
    worker: {
      // Chromium cannot start a module worker from a blob on a `file:` page.
      format: "iife",
      plugins: () => workerPlugins,
    },
  }),
  transformIndexHtml: {
    order: "pre",
    handler: (html) => inlinePublicFiles(html, posix.join(import.meta.dirname, "../../public")),
  },
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      const page = addContentSecurityPolicy(inlineAssets(takeFromBundle(bundle, "index.html"), bundle), "blob:");
      // The file must include the licences of bundled libraries. Escape anything in them that would close the comment.
      const source = `${page}<!--\n${takeFromBundle(bundle, "LICENSES.md").replace(/--(?=!?>)/g, "-- ")}\n-->\n`;
      const leftoverFiles = Object.keys(bundle);
      if (leftoverFiles.length > 0) throw new Error(`Not in the one file: ${leftoverFiles.join(", ")}.`);
      this.emitFile({ type: "asset", fileName: FILE_NAME, source });
    },
  },
});

export function singleFilePlugins(matches: RequiredMatches): Plugin[] {
  const sharedPlugins = [inlineWorkersPlugin, replaceModulesPlugin(matches, REPLACEMENTS)];
  return [...sharedPlugins, singleHtmlPlugin(sharedPlugins)];
}
