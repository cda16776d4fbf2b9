/** Writes LICENSES.md. Vite's own list omits what only workers bundle, and packages that ship no licence file. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Plugin, Rolldown } from "vite";
import { replaceRequired } from "./requiredMatches.ts";

/** The copyright lines of packages under the MIT licence that have no licence file, from their scripts' headers. */
const MIT_COPYRIGHTS: Readonly<Record<string, string>> = {
  "onnxruntime-web": `Copyright (c) Microsoft Corporation. All rights reserved.
For the libraries in its wasm file, see https://github.com/microsoft/onnxruntime/blob/main/ThirdPartyNotices.txt`,
};

const PACKAGE_FOLDER = /^(?!\0).*\/node_modules\/(@[^/]+\/)?[^/]+/;

function readLicense(folder: string, name: string): string {
  const file = readdirSync(folder).find((fileName) => /^(licen[cs]e|copying)/i.test(fileName));
  if (file !== undefined) return readFileSync(join(folder, file), "utf8");
  const copyright = MIT_COPYRIGHTS[name];
  if (copyright === undefined) return "The package has no licence file.";
  const mitLicense = readFileSync(join(import.meta.dirname, "../../LICENSE"), "utf8");
  return replaceRequired(mitLicense, /^Copyright .*/m, () => copyright);
}

function formatPackage(folder: string): string {
  const { name, version, license } = JSON.parse(readFileSync(join(folder, "package.json"), "utf8"));
  return `## ${name} - ${version} (${license})\n\n${readLicense(folder, name).trim()}\n`;
}

/** Create one pair for each build. Vite finishes the workers first. */
export function createLicensePlugins(): { readonly worker: Plugin; readonly main: Plugin } {
  const folders = new Set<string>();
  const collect = (bundle: Rolldown.OutputBundle): void => {
    for (const id of Object.values(bundle).flatMap((file) => (file.type === "chunk" ? file.moduleIds : []))) {
      const folder = PACKAGE_FOLDER.exec(id.replaceAll("\\", "/"))?.[0];
      if (folder !== undefined) folders.add(folder);
    }
  };
  return {
    worker: { name: "replicascope:licenses-of-workers", generateBundle: (_, bundle) => collect(bundle) },
    main: {
      name: "replicascope:licenses",
      generateBundle(_, bundle) {
        collect(bundle);
        const heading = "# Licenses\n\nThis build bundles the following packages.\n";
        const credits = readFileSync(join(import.meta.dirname, "../data/wordVectors/CREDITS.md"), "utf8");
        const source = [heading, ...[...folders].map(formatPackage).sort(), credits].join("\n");
        this.emitFile({ type: "asset", fileName: "LICENSES.md", source });
      },
    },
  };
}
