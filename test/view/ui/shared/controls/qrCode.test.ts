// Tests the QR code for share links.
import { describe, expect, it } from "vitest";
import { encodeQrCode } from "../../../../../src/view/ui/shared/controls/encodeQrCode.ts";

describe("a link's QR code", () => {
  it.each([30, 200, 500])("has a quiet zone of exactly four modules for %i characters", (length) => {
    const { size, path } = encodeQrCode("a".repeat(length)) ?? { size: 0, path: "" };
    const squares = [...path.matchAll(/M(\d+) (\d+)h1v1h-1z/g)].map(([, x, y]) => [Number(x), Number(y)] as const);
    const [xs, ys] = [squares.map(([x]) => x), squares.map(([, y]) => y)];
    // The three finder patterns touch the quiet zone.
    expect([Math.min(...xs), Math.min(...ys)]).toEqual([4, 4]);
    expect([Math.max(...xs), Math.max(...ys)]).toEqual([size - 5, size - 5]);
  });

  it("is omitted if the link is too long to scan", () => {
    expect(encodeQrCode("a".repeat(501))).toBeUndefined();
  });
});
