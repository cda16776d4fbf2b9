// Keeps code that the first picture does not need out of the first download. The build puts every static import of an
// entry module into that download, so one careless import would bring a module back.
import { existsSync, readFileSync } from "node:fs";
import { posix } from "node:path";
import { parseSync } from "vite";
import { describe, expect, it } from "vitest";

/** The page, the workers' script and the event loop. Like all paths here, these are relative to src. */
const ENTRIES = ["main.tsx", "host/workers/runWorker.ts", "host/simulationService.ts"];

const LAZY_MODULES = [
  "host/runQueries.ts",
  "host/searchComparison.ts",
  "host/indexReport.ts",
  "model/observers/replication/itemStates.ts",
  "model/observers/leaderless/conflictOutcomes.ts",
  "data/datasets/colours.ts",
  "data/datasets/cssColours.ts",
  "host/planClient.ts",
  "host/compareClient.ts",
  "host/drillClient.ts",
  "host/fileReaderClient.ts",
  "view/store/shards/shardedSelectors.ts",
];

const toUrl = (file: string) => new URL(`../../src/${file}`, import.meta.url);

/** Leaves out `import type`, but not `import { type A }`, which still loads the module. */
function listStaticImports(file: string): readonly string[] {
  const { program } = parseSync(file, readFileSync(toUrl(file), "utf8"));
  const specifiers = program.body.flatMap((node) => {
    if (node.type === "ImportDeclaration") return node.importKind === "type" ? [] : [node.source.value];
    if (node.type !== "ExportNamedDeclaration" && node.type !== "ExportAllDeclaration") return [];
    return node.source === null || node.exportKind === "type" ? [] : [node.source.value];
  });
  return specifiers.filter((name) => /^\..*\.tsx?$/.test(name)).map((name) => posix.join(posix.dirname(file), name));
}

/** Maps each module of the first download to the shortest chain of imports that leads to it. */
function traceFirstDownload(): ReadonlyMap<string, string> {
  const chains = new Map(ENTRIES.map((entry) => [entry, entry]));
  for (const [file, chain] of chains) {
    for (const imported of listStaticImports(file))
      if (!chains.has(imported)) chains.set(imported, `${chain} > ${imported}`);
  }
  return chains;
}

describe("the first download", () => {
  const chains = traceFirstDownload();

  it("includes indirect imports, such as the product catalogue", () => {
    expect(chains.get("data/datasets/catalogue.ts")).toMatch(
      /^host\/simulationService\.ts > .+ > data\/datasets\/catalogue\.ts$/,
    );
  });

  it.each(LAZY_MODULES)("does not include %s", (file) => {
    expect(existsSync(toUrl(file)), "the module exists").toBe(true);
    expect(chains.get(file)).toBeUndefined();
  });
});
