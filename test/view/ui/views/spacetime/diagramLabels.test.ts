// Tests label placement in the space-time diagram.
import fc from "fast-check";
import { expect, it } from "vitest";
import { type DiagramLabel, resolveLabelOverlaps } from "../../../../../src/view/ui/views/spacetime/labelOverlap.ts";
import { caseCount } from "../../../../support/cases.ts";

const words = fc.constantFrom("vote", "vote request", "leads 2", "1", "W", "down");
const aLabel: fc.Arbitrary<DiagramLabel> = fc.record({
  text: words,
  at: fc.record({ x: fc.integer({ min: 0, max: 300 }), y: fc.integer({ min: 0, max: 120 }) }),
  anchor: fc.constantFrom("start" as const, "middle" as const, "end" as const),
  colour: fc.constant("black"),
  isStrong: fc.boolean(),
  hasTwoSides: fc.boolean(),
});

/** The left edge of a text whose letters are `letter` wide. */
function left({ text, at, anchor }: DiagramLabel, letter: number): number {
  return at.x - text.length * letter * { start: 0, middle: 0.5, end: 1 }[anchor];
}

it("keeps labels from overlapping", () => {
  const property = fc.property(fc.array(aLabel, { maxLength: 30 }), (labels) => {
    const placed = resolveLabelOverlaps(labels);
    for (const label of labels) if (label.anchor === "middle") expect(placed).toContainEqual(label);
    for (const [index, one] of placed.entries())
      for (const other of placed.slice(index + 1)) {
        // Centred labels are pinned to their arrows.
        if (one.anchor === "middle" && other.anchor === "middle") continue;
        const isBeside = Math.abs(one.at.y - other.at.y) >= 13;
        const [a, b] = left(one, 6) <= left(other, 6) ? [one, other] : [other, one];
        expect(isBeside || left(a, 6) + a.text.length * 6 <= left(b, 6)).toBe(true);
      }
  });
  fc.assert(property, { numRuns: caseCount(300, 40) });
});

it("moves neither emphasised labels nor labels that already fit", () => {
  const at = (y: number) => ({ x: 10, y });
  const shared = { anchor: "start", colour: "black" } as const;
  const quiet = { ...shared, text: "leads 2", at: at(20), isStrong: false };
  const strong = { ...shared, text: "vote", at: at(22), isStrong: true };
  const far = { ...shared, text: "down", at: at(100), isStrong: false };
  const placed = resolveLabelOverlaps([quiet, strong, far]);
  expect(placed).toContainEqual(strong);
  expect(placed).toContainEqual(far);
  expect(placed).toHaveLength(3);
  expect(placed).not.toContainEqual(quiet);
});
