import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { DEAR_FILES, dearFirst } from "./dearFirst.ts";

it("the long run begins with its dear files, and keeps all others in their order", () => {
  const files = (paths: readonly string[]) => paths.map((path) => ({ moduleId: `/any/${path}` }));
  const cheap = ["test/b.test.ts", "test/a.test.ts"];
  expect(dearFirst(files([...cheap, ...DEAR_FILES.toReversed()]))).toEqual(files([...DEAR_FILES, ...cheap]));
});

it("each dear file exists", () => {
  expect(DEAR_FILES.filter((path) => !existsSync(new URL(`../../${path}`, import.meta.url)))).toEqual([]);
});
