// The long run repeats only the test files that have more to try in it than in `npm test`. Their imports tell which those are.

import { readdirSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { readSourceText } from "./sourceText.ts";

/** The imports of each script by its path; those of other scripts are paths too. */
export type Imports = ReadonlyMap<string, readonly string[]>;

/** The imports of all scripts in the folder `test` of `root`. */
export function importsOfTests(root: string): Imports {
  const names = readdirSync(join(root, "test"), { recursive: true, encoding: "utf8" });
  const files = names.filter((name) => /\.tsx?$/.test(name)).map((name) => `test/${name.replaceAll("\\", "/")}`);
  const importsOf = (file: string): readonly string[] =>
    readSourceText(file, readFileSync(join(root, file), "utf8")).imports.map(({ name }) =>
      name.startsWith(".") ? posix.join(posix.dirname(file), name) : name,
    );
  return new Map(files.map((file) => [file, importsOf(file)]));
}

/** The scripts that ask how many cases to try or let fast-check draw them, themselves or through another script. */
export function withMoreCases(imports: Imports): readonly string[] {
  const reached = new Set(["test/support/cases.ts", "fast-check"]);
  for (const target of reached) {
    for (const [file, imported] of imports) if (imported.includes(target)) reached.add(file);
  }
  return [...imports.keys()].filter((file) => reached.has(file));
}
