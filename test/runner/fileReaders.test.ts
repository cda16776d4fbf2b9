import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { addFileReaders, FILE_READERS, needsAllTests } from "./fileReaders.ts";

it("names only files that exist", () => {
  expect(FILE_READERS.flatMap(([, readers]) => readers).filter((file) => !existsSync(file))).toEqual([]);
});

it("selects the command's tests for a change to the model, but not for a change to the page", () => {
  expect(addFileReaders(["src/model/cluster/faults.ts"])).toContain("test/support/commandLine.ts");
  expect(addFileReaders(["src/view/ui/shell/App.tsx"])).not.toContain("test/support/commandLine.ts");
});

it("keeps the changed files, and adds nothing without a change", () => {
  expect(addFileReaders(["README.md"])).toEqual(["README.md", "test/docs/markdown.ts", "test/cli/pageServer.test.ts"]);
  expect(addFileReaders([])).toEqual([]);
});

it("needs every test after a change to the setup or a deletion, but not after an ordinary edit", () => {
  for (const file of ["vite.config.ts", "test/support/viewSetup.ts", "src/deleted.ts"])
    expect(needsAllTests([file]), file).toBe(true);
  expect(needsAllTests(["README.md", "src/view/ui/shell/App.tsx"])).toBe(false);
});
