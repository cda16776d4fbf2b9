import { afterEach, describe, expect, it } from "vitest";
import { withWindows } from "../../src/build/namedWindows.ts";
import { growthFor, screenGrowth } from "../../src/view/ui/screenGrowth.ts";
import { LOW, PHONE, WINDOWS } from "../../src/view/ui/windows.ts";

declare const happyDOM: { setViewport(size: { width: number; height: number }): void };

it.each([
  [390, 844, 1],
  [1_440, 900, 1],
  [1_920, 600, 1],
  [1_920, 1_080, 1.4],
  [2_560, 1_440, 1.85],
  [3_840, 2_160, 2],
])("a page of %i x %i grows by %f", (width, height, growth) => {
  expect(screenGrowth(width, height)).toBe(growth);
});

it.each([
  [16, 1_920, 1_080, { own: 1, screen: 1.4, pictures: 1.4 }],
  [24, 1_920, 1_080, { own: 1.5, screen: 1, pictures: 1.5 }],
  [24, 450, 844, { own: 1.5, screen: 1, pictures: 1.25 }],
  [16, 280, 600, { own: 1, screen: 1, pictures: 1 }],
])("type of %i px in a page of %i x %i makes it grow by %j", (size, width, height, factors) => {
  expect(growthFor(size, width, height)).toEqual(factors);
});

describe("the three windows", () => {
  const before = { width: innerWidth, height: innerHeight };
  afterEach(() => happyDOM.setViewport(before));

  it.each([
    [390, 844, ["--phone", "--narrow"]],
    [768, 1_024, ["--phone"]],
    [600, 561, ["--phone", "--narrow"]],
    [320, 256, ["--phone", "--narrow", "--low", "--low-and-phone"]],
    [844, 390, ["--low", "--not-phone", "--low-not-phone"]],
    [1_280, 560, ["--low", "--not-phone", "--low-not-phone"]],
    [800, 600, ["--large", "--not-phone"]],
    [901, 1_400, ["--large", "--not-phone"]],
    [1_920, 1_080, ["--large", "--not-phone"]],
  ])("at %i x %i are %j", (width, height, names) => {
    happyDOM.setViewport({ width, height });
    const matching = Object.entries(WINDOWS).filter(([, query]) => matchMedia(query).matches);
    expect(matching.map(([name]) => name)).toEqual(names);
  });

  it("are named in style sheets, alone or between commas", () => {
    expect(withWindows("(--phone), (--low), (pointer: coarse)", WINDOWS)).toBe(`${PHONE}, ${LOW}, (pointer: coarse)`);
  });

  it.each(["(--tablet)", "(--phone) and (--low)", "not (--large)"])("refuse %s", (media) => {
    expect(() => withWindows(media, WINDOWS)).toThrow("names no window");
  });
});
