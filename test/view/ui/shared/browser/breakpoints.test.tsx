// Tests UI scaling and the named viewport breakpoints.
import { afterEach, describe, expect, it } from "vitest";
import { CUSTOM_MEDIA_QUERIES } from "../../../../../src/view/ui/shared/browser/breakpoints.ts";
import { computeScaleFactors, computeScreenScale } from "../../../../../src/view/ui/shared/browser/uiScale.ts";

declare const happyDOM: { setViewport(size: { width: number; height: number }): void };

it.each([
  [390, 844, 1],
  [1_440, 900, 1],
  [1_920, 600, 1],
  [1_920, 1_080, 1.4],
  [2_560, 1_440, 1.85],
  [3_840, 2_160, 2],
])("scales a %i x %i viewport by %f", (width, height, growth) => {
  expect(computeScreenScale(width, height)).toBe(growth);
});

it.each([
  [16, 1_920, 1_080, { text: 1, screen: 1.4, pictures: 1.4 }],
  [24, 1_920, 1_080, { text: 1.5, screen: 1, pictures: 1.5 }],
  [24, 450, 844, { text: 1.5, screen: 1, pictures: 1.25 }],
  [16, 280, 600, { text: 1, screen: 1, pictures: 1 }],
])("scales a %i px font in a %i x %i viewport by %j", (size, width, height, factors) => {
  expect(computeScaleFactors(size, width, height)).toEqual(factors);
});

describe("the breakpoints", () => {
  const before = { width: innerWidth, height: innerHeight };
  afterEach(() => happyDOM.setViewport(before));

  it.each([
    [390, 844, ["--phone", "--narrow"]],
    [768, 1_024, ["--phone"]],
    [600, 561, ["--phone", "--narrow", "--small-phone"]],
    [320, 256, ["--phone", "--narrow", "--small-phone", "--low", "--low-and-phone"]],
    [844, 390, ["--low", "--not-phone", "--low-not-phone"]],
    [1_280, 560, ["--low", "--not-phone", "--low-not-phone"]],
    [800, 600, ["--large", "--not-phone"]],
    [901, 1_400, ["--large", "--spacious", "--not-phone"]],
    [1_199, 720, ["--large", "--spacious", "--not-phone"]],
    [1_920, 1_080, ["--large", "--spacious", "--not-phone"]],
  ])("at %i x %i match %j", (width, height, names) => {
    happyDOM.setViewport({ width, height });
    const matching = Object.entries(CUSTOM_MEDIA_QUERIES).filter(([, query]) => matchMedia(query).matches);
    expect(matching.map(([name]) => name)).toEqual(names);
  });
});
