// Selects the files for the long suite: those whose imports show that they try more cases there than elsewhere.

import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { analyzeSource } from "../support/analyzeSource.ts";

/** Maps each file to its imports. Relative imports are resolved to paths from the project root. */
export type ImportGraph = ReadonlyMap<string, readonly string[]>;

export function readTestImportGraph(root: string): ImportGraph {
  const names = readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => /\.tsx?$/.test(name)).map((name) => `test/${name.replaceAll("\\", "/")}`);
  const importsOf = (file: string): readonly string[] =>
    analyzeSource(file, readFileSync(join(root, file), "utf8")).imports.map(({ name }) =>
      name.startsWith(".") ? posix.join(posix.dirname(file), name) : name,
    );
  return new Map(files.map((file) => [file, importsOf(file)]));
}

/** The files that import `cases.ts` or fast-check, directly or transitively. */
export function findLongSuiteFiles(imports: ImportGraph): readonly string[] {
  const reached = new Set(["test/support/cases.ts", "fast-check"]);
  for (const target of reached) {
    for (const [file, imported] of imports) if (imported.includes(target)) reached.add(file);
  }
  return [...imports.keys()].filter((file) => reached.has(file));
}
