// Tests that the term label fits inside a replica's glyph.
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
  const low = at + (size * LETTER.height) / 2;
  const text = line.textContent ?? "";
  const half =
    shape === "candidate" ? computeGlyphSizes(disc / 40).diamondRadius - low : Math.sqrt(disc ** 2 - low ** 2);
  return { text, spare: 2 * half - text.length * size * LETTER.width };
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

it("keeps the term inside the disc", () => {
  for (let disc = 18; disc <= 80; disc += 1)
    for (const term of [1, 9, 12]) expect(lineIn(disc, term).spare, `term ${term} in ${disc} px`).toBeGreaterThan(0);
});

it('includes the word "term" in a presentation with five replicas', () => {
  // Radii of the discs in windows of 1440x900 and 1920x1080 pixels.
  for (const disc of [32.3, 28]) expect(lineIn(disc, 2).text).toBe("term 2");
});

it("keeps the term inside a candidate's diamond", () => {
  for (let disc = 18; disc <= 80; disc += 1)
    for (const term of [1, 38])
      expect(lineIn(disc, term, "candidate").spare, `term ${term} in ${disc} px`).toBeGreaterThan(0);
  expect(lineIn(40, 38, "candidate").text).toBe("term 38");
});

it("writes a name of at least 13 px on the small discs of a large cluster", () => {
  for (let disc = 9; disc <= 30; disc += 1) expect(glyphTextMetrics(disc).name).toBeGreaterThanOrEqual(13);
});
