/** A Vite plugin that emits the service worker, which caches the built files for offline use. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin } from "vite";
import { MODEL_RUNTIME_FILES } from "./codeSplitting.ts";

/** Must sit next to the page, because a service worker's scope is limited to its own folder. */
const FILE_NAME = "offline.js";

const PAGE = "index.html";

export const offlinePlugin: Plugin = {
  name: "replicascope:offline",
  apply: "build",
  enforce: "post",
  generateBundle: {
    order: "post",
    handler(_, bundle) {
      const { publicDir } = this.environment.config;
      const publicFiles = readdirSync(publicDir).sort();
      const assetNames = Object.keys(bundle).filter((name) => name.startsWith("assets/"));
      if (assetNames.length === 0) throw new Error("The build has no files in assets/ to cache for offline use.");
      const page = bundle[PAGE];
      if (page?.type !== "asset") throw new Error(`${PAGE} was not built.`);
      // Names in assets/ have a hash of their content, so a hash of these names and the page tells versions apart.
      const version = createHash("sha256").update(assetNames.sort().join()).update(page.source);
      for (const name of publicFiles) version.update(readFileSync(join(publicDir, name)));
      const runtime = assetNames.filter((name) => MODEL_RUNTIME_FILES.test(name));
      const constants = {
        VERSION: version.digest("hex").slice(0, 16),
        FILES: ["./", ...publicFiles, ...assetNames.filter((name) => !runtime.includes(name))],
        MODEL_RUNTIME: runtime,
      };
      const lines = Object.entries(constants).map(([name, value]) => `const ${name} = ${JSON.stringify(value)};\n`);
      const worker = readFileSync(join(import.meta.dirname, "serviceWorker.js"), "utf8");
      this.emitFile({ type: "asset", fileName: FILE_NAME, source: `${lines.join("")}\n${worker}` });
    },
  },
};
