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
    const window = { width, height, margin: 20, occupiedBoxes: [], regionRadius: 10 };
    const { rotation, transform } = chooseMapOrientation(places, 150, window);
    for (let at = 0; at < 150; at += 1) {
      const [x, y] = applyRotation(rotation, places[2 * at] ?? 0, places[2 * at + 1] ?? 0);
      expect(x * transform.scaleX + transform.shiftX).toBeGreaterThan(19.9);
      expect(x * transform.scaleX + transform.shiftX).toBeLessThan(width - 19.9);
      expect(y * transform.scaleY + transform.shiftY).toBeGreaterThan(19.9);
      expect(y * transform.scaleY + transform.shiftY).toBeLessThan(height - 19.9);
    }
    expect(Math.max(transform.scaleX / transform.scaleY, transform.scaleY / transform.scaleX)).toBeLessThan(1.31);
  });

  it("rotates so that few points lie under text", () => {
    const places = islands(3);
    const hidden = (occupiedBoxes: readonly (typeof words)[]) => {
      const { rotation, transform } = chooseMapOrientation(places, 150, {
        width: 1_440,
        height: 750,
        margin: 20,
        occupiedBoxes,
        regionRadius: 20,
      });
      return Array.from({ length: 150 }, (_, at) =>
        applyRotation(rotation, places[2 * at] ?? 0, places[2 * at + 1] ?? 0),
      ).filter(
        ([x, y]) =>
          distanceToBox(
            { x: x * transform.scaleX + transform.shiftX, y: y * transform.scaleY + transform.shiftY },
            words,
          ) < 20,
      ).length;
    };
    expect(hidden([words])).toBeLessThanOrEqual(Math.min(4, hidden([])));
  });

  it("is unchanged by a small resize", () => {
    const places = islands(4);
    const window = { width: 1_440, height: 750, margin: 20, occupiedBoxes: [words], regionRadius: 20 };
    const { rotation } = chooseMapOrientation(places, 150, window);
    expect(chooseMapOrientation(places, 150, { ...window, width: 1_400 }, rotation).rotation).toBe(rotation);
  });

  it("stays fixed in a lesson, even if another rotation would fit better", () => {
    const places = islands(4);
    const window = { width: 390, height: 350, margin: 20, occupiedBoxes: [], regionRadius: 10 };
    const { rotation } = chooseMapOrientation(places, 150, window);
    const high = { ...window, height: 1_600 };
    expect(chooseMapOrientation(places, 150, high, rotation).rotation).not.toBe(rotation);
    expect(chooseMapOrientation(places, 150, high, rotation, true).rotation).toBe(rotation);
  });

  it("handles zero or one point", () => {
    const window = { width: 300, height: 200, margin: 20, occupiedBoxes: [], regionRadius: 20 };
    for (const count of [0, 1]) {
      const { transform } = chooseMapOrientation(Float64Array.of(3, 4), count, window, NO_ROTATION);
      expect(Object.values(transform).every(Number.isFinite)).toBe(true);
    }
  });
});
