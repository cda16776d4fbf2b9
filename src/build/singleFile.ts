/**
 * Builds the whole page as one HTML file that opens from a folder. Browsers load neither modules nor workers from
 * there, so the file contains all scripts, and each worker starts from a copy of its own.
 */
import { readFileSync } from "node:fs";
import { posix } from "node:path";
import type { Plugin } from "vite";
import { insideScript, takeBuilt, withBuiltFiles, withPolicy } from "./inlined.ts";

const FILE_NAME = "replicascope.html";

/** Readers of Parquet and Arrow files. A short message replaces them, since they are large and rarely used. */
const LEFT_OUT = /\/data\/readers\/(?:parquet|arrow)\.ts$/;
const IN_THEIR_PLACE = "notInFile.ts";

const NEW_WORKER = /new Worker\(new URL\("([^"]+)", import\.meta\.url\), \{ type: "module", name(?:: ([^}]+?))? \}\)/g;

/** A Vite plugin that makes workers start from their script inside the file instead of from an address. */
const workersInside: Plugin = {
  name: "replicascope:workers-inside",
  enforce: "pre",
  transform: {
    filter: { code: "new Worker(" },
    handler: (code) => {
      const imports: string[] = [];
      const changed = code.replace(NEW_WORKER, (_, script: string, name = "name") => {
        imports.push(`import InlineWorker${imports.length} from "${script}?worker&inline";`);
        return `new InlineWorker${imports.length - 1}({ name: ${name} })`;
      });
      return { code: `${imports.join("")}${changed}`, map: null };
    },
  },
};

/** A Vite plugin that replaces the modules in {@link LEFT_OUT}. */
const withoutReaders: Plugin = {
  name: "replicascope:without-readers",
  enforce: "pre",
  resolveId: {
    filter: { id: /^\.\/(?:parquet|arrow)\.ts$/ },
    handler: (id, importer = "") => {
      const file = posix.join(posix.dirname(importer), id);
      return LEFT_OUT.test(file) ? posix.join(posix.dirname(file), IN_THEIR_PLACE) : undefined;
    },
  },
};

/** Returns the page with the files from public/ that `index.html` refers to inside it. */
function withPublicFiles(html: string, folder: string): string {
  const read = (name: string) => readFileSync(posix.join(folder, name), "utf8");
  return html
    .replace(/<link rel="manifest"[^>]*>/, "")
    .replace(/<link rel="apple-touch-icon"[^>]*>/, "")
    .replace(/href="\/([^"]+\.svg)"/, (_, name: string) => {
      return `href="data:image/svg+xml,${encodeURIComponent(read(name))}"`;
    })
    .replace(/<link rel="stylesheet" href="\/([^"]+)">/, (_, name: string) => `<style>${read(name)}</style>`)
    .replace(/<script src="\/([^"]+)">/, (_, name: string) => `<script>${insideScript(read(name))}`);
}

const oneFile: Plugin = {
  name: "replicascope:one-file",
  enforce: "post",
  config: () => ({
    publicDir: false,
    build: {
      // The folder may already contain the page for servers, which has to stay.
      emptyOutDir: false,
      cssCodeSplit: false,
      assetsInlineLimit: () => true,
      rolldownOptions: { output: { codeSplitting: false } },
    },
    worker: {
      // If the page is opened from a folder, Chromium starts no module worker from a copy of its script.
      format: "iife",
      plugins: () => [workersInside, withoutReaders],
      rolldownOptions: { output: { codeSplitting: false } },
    },
  }),
  transformIndexHtml: {
    order: "pre",
    handler: (html) => withPublicFiles(html, posix.join(import.meta.dirname, "../../public")),
  },
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      const page = withPolicy(withBuiltFiles(takeBuilt(bundle, "index.html"), bundle), "blob:");
      // The licences of bundled libraries have to be in the file. An end of comment inside them is broken up.
      const source = `${page}<!--\n${takeBuilt(bundle, "LICENSES.md").replace(/--(?=!?>)/g, "-- ")}\n-->\n`;
      const left = Object.keys(bundle);
      if (left.length > 0) throw new Error(`Not in the one file: ${left.join(", ")}.`);
      this.emitFile({ type: "asset", fileName: FILE_NAME, source });
    },
  },
};

/** The Vite plugins that build the page as one HTML file. */
export const singleFile: Plugin[] = [workersInside, withoutReaders, oneFile];
