// Tests that the map's orientation shows every point, avoids overlaid text and is stable.
import { describe, expect, it } from "vitest";
import { nextFraction, rngStream } from "../../../../src/base/rng.ts";
import { distanceToBox } from "../../../../src/view/layout/geometry.ts";
import { applyRotation, chooseMapOrientation, NO_ROTATION } from "../../../../src/view/layout/search/mapOrientation.ts";

/** A long island and a small one. */
function islands(seed: number): Float64Array {
  const rng = rngStream(seed, 1);
  return Float64Array.from({ length: 300 }, (_, at) => {
    const value = nextFraction(rng);
    return at % 2 === 0 ? value * 10 : value * 3 + (at > 260 ? 6 : 0);
  });
}

const words = { x: 0, y: 0, width: 500, height: 160 };

describe("the map's orientation", () => {
  it.each([
    [1_440, 750],
    [390, 420],
    [900, 300],
  ])("keeps every point visible at %i × %i", (width, height) => {
    const places = islands(2);
    const window = { width, height, margin: 20, taken: [], reach: 10 };
    const { turn, fit } = chooseMapOrientation(places, 150, window);
    for (let at = 0; at < 150; at += 1) {
      const [x, y] = applyRotation(turn, places[2 * at] ?? 0, places[2 * at + 1] ?? 0);
      expect(x * fit.scaleX + fit.shiftX).toBeGreaterThan(19.9);
      expect(x * fit.scaleX + fit.shiftX).toBeLessThan(width - 19.9);
      expect(y * fit.scaleY + fit.shiftY).toBeGreaterThan(19.9);
      expect(y * fit.scaleY + fit.shiftY).toBeLessThan(height - 19.9);
    }
    expect(Math.max(fit.scaleX / fit.scaleY, fit.scaleY / fit.scaleX)).toBeLessThan(1.31);
  });

  it("rotates so that few points lie under text", () => {
    const places = islands(3);
    const hidden = (taken: readonly (typeof words)[]) => {
      const { turn, fit } = chooseMapOrientation(places, 150, {
        width: 1_440,
        height: 750,
        margin: 20,
        taken,
        reach: 20,
      });
      return Array.from({ length: 150 }, (_, at) =>
        applyRotation(turn, places[2 * at] ?? 0, places[2 * at + 1] ?? 0),
      ).filter(
        ([x, y]) => distanceToBox({ x: x * fit.scaleX + fit.shiftX, y: y * fit.scaleY + fit.shiftY }, words) < 20,
      ).length;
    };
    expect(hidden([words])).toBeLessThanOrEqual(Math.min(4, hidden([])));
  });

  it("is unchanged by a small resize", () => {
    const places = islands(4);
    const window = { width: 1_440, height: 750, margin: 20, taken: [words], reach: 20 };
    const { turn } = chooseMapOrientation(places, 150, window);
    expect(chooseMapOrientation(places, 150, { ...window, width: 1_400 }, turn).turn).toBe(turn);
  });

  it("stays fixed in a lesson, even if another rotation would fit better", () => {
    const places = islands(4);
    const window = { width: 390, height: 350, margin: 20, taken: [], reach: 10 };
    const { turn } = chooseMapOrientation(places, 150, window);
    const high = { ...window, height: 1_600 };
    expect(chooseMapOrientation(places, 150, high, turn).turn).not.toBe(turn);
    expect(chooseMapOrientation(places, 150, high, turn, true).turn).toBe(turn);
  });

  it("handles zero or one point", () => {
    const window = { width: 300, height: 200, margin: 20, taken: [], reach: 20 };
    for (const count of [0, 1]) {
      const { fit } = chooseMapOrientation(Float64Array.of(3, 4), count, window, NO_ROTATION);
      expect(Object.values(fit).every(Number.isFinite)).toBe(true);
    }
  });
});
