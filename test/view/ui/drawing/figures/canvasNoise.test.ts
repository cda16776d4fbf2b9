// Tests the detection of browsers that add noise to canvas pixels.
import { expect, it } from "vitest";
import { hasCanvasNoise } from "../../../../../src/view/ui/drawing/figures/canvasNoise.ts";

/** The expected RGBA values of the test pattern. */
const painted = Array.from({ length: 256 }, (_, at) => [
  (at * 7) % 256,
  (at * 13 + 40) % 256,
  (at * 29 + 90) % 256,
  255,
]).flat();

it("accepts unchanged pixels", () => {
  expect(hasCanvasNoise(painted)).toBe(false);
});

it("detects a one-bit change in a single channel", () => {
  expect(hasCanvasNoise(painted.map((value, at) => (at === 601 ? value ^ 1 : value)))).toBe(true);
});
