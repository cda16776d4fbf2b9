// A link as a code for cameras: what stands around it matters as much as what is in it.
import { describe, expect, it } from "vitest";
import { linkCode } from "../../../src/view/ui/controls/linkCode.ts";

describe("the code of a link", () => {
  it.each([30, 200, 500])(
    "of %i letters has four light squares on every side, and begins right behind them",
    (length) => {
      const { size, path } = linkCode("a".repeat(length)) ?? { size: 0, path: "" };
      const squares = [...path.matchAll(/M(\d+) (\d+)h1v1h-1z/g)].map(([, x, y]) => [Number(x), Number(y)] as const);
      const [xs, ys] = [squares.map(([x]) => x), squares.map(([, y]) => y)];
      // The dark corner squares of three sides touch the quiet zone.
      expect([Math.min(...xs), Math.min(...ys)]).toEqual([4, 4]);
      expect([Math.max(...xs), Math.max(...ys)]).toEqual([size - 5, size - 5]);
    },
  );

  it("is not made of a link that is too long for a camera", () => {
    expect(linkCode("a".repeat(501))).toBeUndefined();
  });
});
