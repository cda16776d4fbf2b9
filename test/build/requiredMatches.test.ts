// Builds tiny projects to show that the build's patterns take effect, and fail the build when they match nothing.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { build, type InlineConfig, mergeConfig } from "vite";
import { describe, expect, it, onTestFinished } from "vitest";
import { defineChunks } from "../../src/build/codeSplitting.ts";
import { addContentSecurityPolicy, inlineAssets } from "../../src/build/inlineAssets.ts";
import { pagePreloadPlugin, workerPreloadPlugin } from "../../src/build/preloadPlugins.ts";
import { replaceModulesPlugin } from "../../src/build/replaceModules.ts";
import { RequiredMatches } from "../../src/build/requiredMatches.ts";
import { inlineWorkersPlugin } from "../../src/build/singleFile.ts";

const PROJECT = {
  "src/main.js": `new Worker(new URL("./first.js", import.meta.url));
    new Worker(new URL("./second.js", import.meta.url));`,
  "src/first.js": `import { text } from "./large.js"; postMessage(text);`,
  "src/second.js": "postMessage(2);",
  "src/large.js": `export const text = "from the original";`,
  "src/small.js": `export const text = "from the replacement";`,
  "src/incomplete.js": "export const other = 1;",
};

/** Returns the text of all built files. */
async function buildProject(configure: (matches: RequiredMatches) => InlineConfig): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), "replicascope-build-"));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  for (const [path, text] of Object.entries(PROJECT)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const matches = new RequiredMatches();
  const base: InlineConfig = {
    root,
    configFile: false,
    logLevel: "silent",
    plugins: [matches.plugin],
    build: { write: false, rolldownOptions: { input: join(root, "src/main.js") } },
  };
  const results = [await build(mergeConfig(base, configure(matches)))].flat();
  const files = results.flatMap((result) => ("output" in result ? result.output : []));
  return files.map((file) => (file.type === "chunk" ? file.code : String(file.source))).join("\n");
}

describe("replacing a module", () => {
  const buildReplacing = (replacements: Readonly<Record<string, string>>) =>
    buildProject((matches) => ({ worker: { plugins: () => [replaceModulesPlugin(matches, replacements)] } }));

  it("leaves out the original, even if only one of the workers imports it", async () => {
    const code = await buildReplacing({ "src/large.js": "src/small.js" });
    expect(code).toContain("from the replacement");
    expect(code).not.toContain("from the original");
  });

  it.each([
    ["does not exist", "src/renamed.js"],
    ["is never imported", "src/incomplete.js"],
  ])("fails the build if the original %s", async (_, path) => {
    const built = buildReplacing({ "src/large.js": "src/small.js", [path]: "src/small.js" });
    await expect(built).rejects.toThrow(`no match for ${path}.`);
  });

  it("fails the build if the replacement lacks an export that is imported", async () => {
    await expect(buildReplacing({ "src/large.js": "src/incomplete.js" })).rejects.toThrow(/"text" is not exported/);
  });
});

describe("the build fails", () => {
  it("if a chunk's module is missing", async () => {
    const built = buildProject((matches) => ({
      build: {
        rolldownOptions: { output: { codeSplitting: defineChunks(matches, "index", ["page", "src/page.js"]) } },
      },
    }));
    await expect(built).rejects.toThrow(/no match for .*table\.json.*src\/page\.js/);
  });

  it("if Vite's preload helper is not replaced", async () => {
    await expect(buildProject((matches) => ({ plugins: [pagePreloadPlugin(matches)] }))).rejects.toThrow(
      "no match for Vite's preload helper",
    );
  });

  it("if no lazy import is found in a worker", async () => {
    const built = buildProject((matches) => ({ worker: { plugins: () => [workerPreloadPlugin(matches)] } }));
    await expect(built).rejects.toThrow("no match for a worker's lazyModule");
  });

  it("if a worker is started in a way that the single file cannot inline", async () => {
    await expect(buildProject(() => ({ plugins: [inlineWorkersPlugin] }))).rejects.toThrow("cannot inline a worker");
  });

  it("if the HTML lacks an element that is to be rewritten", () => {
    expect(() => inlineAssets("<head></head>", {})).toThrow("no match for /<script");
    expect(() => addContentSecurityPolicy('<head lang="en">', "'self'")).toThrow("no match for /<head>/");
  });
});
