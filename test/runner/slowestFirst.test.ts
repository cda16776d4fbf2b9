import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { SLOW_TEST_FILES, sortSlowestFirst } from "./slowestFirst.ts";

it("puts the slow files first and keeps the rest in order", () => {
  const files = (paths: readonly string[]) => paths.map((path) => ({ moduleId: `/any/${path}` }));
  const cheap = ["test/b.test.ts", "test/a.test.ts"];
  expect(sortSlowestFirst(files([...cheap, ...SLOW_TEST_FILES.toReversed()]))).toEqual(
    files([...SLOW_TEST_FILES, ...cheap]),
  );
});

it("lists only slow files that exist", () => {
  expect(SLOW_TEST_FILES.filter((path) => !existsSync(new URL(`../../${path}`, import.meta.url)))).toEqual([]);
});
