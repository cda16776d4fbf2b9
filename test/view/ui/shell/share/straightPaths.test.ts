import { expect, it } from "vitest";
import { transformPath } from "../../../../../src/view/ui/files/imageExport/straightPaths.ts";

it.each([
  ["M1,2 3,4", "M12.0 6.0L16.0 12.0"],
  ["M1 -1v3m0 2h.5H0", "M12.0 -3.0L12.0 6.0M12.0 12.0L13.0 12.0L10.0 12.0"],
  ["M1 1l1-1zl1e-1 1", "M12.0 3.0L14.0 0.0ZL12.2 6.0"],
  ["M0 0Q1 1 2 0", undefined],
])("stretches and moves the path %s", (path, expected) => {
  expect(transformPath(path, { a: 2, b: 0, c: 0, d: 3, e: 10, f: 0 })).toBe(expected);
});
