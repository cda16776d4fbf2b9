// The package has declarations only for the files that its configuration lists, so their imports must be listed too.
import { posix } from "node:path";
import { expect, it } from "vitest";
import { readRepositoryFile } from "../docs/markdown.ts";
import { analyzeSource } from "../support/analyzeSource.ts";

const FILES: readonly string[] = JSON.parse(readRepositoryFile("src/tsconfig.library.json")).files;

/** The declarations of `library.ts` drop its imports of code, and a script writes the ones of `scenarioFile.ts`. */
function listMissingFiles(files: readonly string[]): readonly string[] {
  return files
    .filter((file) => file !== "cli/library.ts")
    .flatMap((file) =>
      analyzeSource(file, readRepositoryFile(`src/${file}`)).imports.map(({ name }) =>
        posix.join(posix.dirname(file), name),
      ),
    )
    .filter((file) => !files.includes(file) && file !== "cli/scenarioFile.ts");
}

it("declares every file that the public types import", () => {
  expect(listMissingFiles(FILES)).toEqual([]);
});

it("notices a file that is left out", () => {
  expect(listMissingFiles(FILES.filter((file) => file !== "data/databases/failures.ts"))).toEqual([
    "data/databases/failures.ts",
  ]);
});
