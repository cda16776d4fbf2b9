// Tests that the term label fits on a replica's glyph.
import { expect, it } from "vitest";
import { computeGlyphSizes } from "../../../../../src/view/layout/stage/stageSizes.ts";
import { createReplicaGlyph, glyphTextMetrics } from "../../../../../src/view/ui/drawing/figures/replicaGlyph.ts";

/** Width and height of a digit or letter in the line, as shares of the type size. Measured in "term 1" in Chromium. */
const LETTER = { width: 0.533, height: 0.73 };

function lineIn(disc: number, term: number, shape: "follower" | "candidate" = "follower") {
  const figure = createReplicaGlyph(document.createElementNS("http://www.w3.org/2000/svg", "g"));
  figure.resize({ ...computeGlyphSizes(disc / 40), detail: "plain" });
  figure.draw({ shape, term, name: "r1", countdown: undefined });
  const line = figure.element.querySelector(".stage-term");
  const [size, at] = ["font-size", "y"].map((name) => Number(line?.getAttribute(name)));
  if (line === null || size === undefined || at === undefined) throw new Error("There is no line for the term.");
  const tag = figure.element.querySelector(".stage-term-tag");
  const [top = 0, width = 0, height = 0] = ["y", "width", "height"].map((name) => Number(tag?.getAttribute(name)));
  const text = line.textContent ?? "";
  const spareHeight = Math.min(at - top, top + height - at) - (size * LETTER.height) / 2;
  return { text, width, spare: Math.min(width - text.length * size * LETTER.width, spareHeight) };
}

it("never closes a learner's progress ring, which would look like the leader's", () => {
  const figure = createReplicaGlyph(document.createElementNS("http://www.w3.org/2000/svg", "g"));
  figure.resize({ ...computeGlyphSizes(1), detail: "plain" });
  const isDrawn = (copied: number) => {
    figure.draw({ shape: "follower", term: 1, name: "r4", countdown: undefined }, copied);
    return figure.element.querySelector(".stage-arrived")?.getAttribute("display") !== "none";
  };
  expect([0.5, 1].map(isDrawn)).toEqual([true, false]);
});

it.each(["follower", "candidate"] as const)('writes the word "term" on a tag of its colour for every %s', (shape) => {
  for (let disc = 18; disc <= 80; disc += 1)
    for (const term of [1, 9, 12, 38]) {
      const { text, spare } = lineIn(disc, term, shape);
      expect(text).toBe(`term ${term}`);
      expect(spare, `term ${term} in ${disc} px`).toBeGreaterThan(0);
    }
});

it("keeps the term's tag short of the glyph's links", () => {
  for (let disc = 18; disc <= 80; disc += 1)
    expect(lineIn(disc, 38).width / 2).toBeLessThan(computeGlyphSizes(disc / 40).outerRadius + 2.5);
});

it("writes a name of at least 13 px on the small discs of a large cluster", () => {
  for (let disc = 9; disc <= 30; disc += 1) expect(glyphTextMetrics(disc).name).toBeGreaterThanOrEqual(13);
});
