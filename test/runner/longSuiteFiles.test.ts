import { expect, it } from "vitest";
import { findLongSuiteFiles } from "./longSuiteFiles.ts";

it("finds tests that import the case count or fast-check, directly or transitively", () => {
  const imports = new Map([
    ["test/far.test.ts", ["test/support/outer.ts"]],
    ["test/support/outer.ts", ["test/support/inner.ts"]],
    ["test/support/inner.ts", ["test/support/cases.ts"]],
    ["test/drawn.test.ts", ["vitest", "fast-check"]],
    ["test/plain.test.ts", ["vitest", "test/support/plain.ts"]],
    ["test/support/plain.ts", ["src/base/ids.ts"]],
  ]);
  const tests = findLongSuiteFiles(imports).filter((file) => file.endsWith(".test.ts"));
  expect(tests).toEqual(["test/far.test.ts", "test/drawn.test.ts"]);
});
