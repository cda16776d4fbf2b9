import { expect, it } from "vitest";
import { withMoreCases } from "./moreCases.ts";

it("finds the tests that count their cases or draw them, through any number of helpers", () => {
  const imports = new Map([
    ["test/far.test.ts", ["test/support/outer.ts"]],
    ["test/support/outer.ts", ["test/support/inner.ts"]],
    ["test/support/inner.ts", ["test/support/cases.ts"]],
    ["test/drawn.test.ts", ["vitest", "fast-check"]],
    ["test/plain.test.ts", ["vitest", "test/support/plain.ts"]],
    ["test/support/plain.ts", ["src/base/ids.ts"]],
  ]);
  const tests = withMoreCases(imports).filter((file) => file.endsWith(".test.ts"));
  expect(tests).toEqual(["test/far.test.ts", "test/drawn.test.ts"]);
});
