// The line of terms under a presentation: its words are true of the moment at which they are read.
import fc from "fast-check";
import { expect, it } from "vitest";
import { nameOf } from "../../../../src/base/ids.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import { gapIn, inLanes, termsUntil } from "../../../../src/view/ui/present/TermLine.tsx";
import { aLeadership, r1, r3 } from "../../../support/frameBuilders.ts";

it("says that a dead leader led, and who leads now", () => {
  const terms = [aLeadership(r1, 1, millis(100), seconds(10)), aLeadership(r3, 3, millis(10_190))];
  const said = (now: number) => termsUntil(terms, millis(now)).map(({ say }) => say);
  expect(said(9_999)).toEqual(["r1 leads term 1"]);
  expect(said(10_100)).toEqual(["r1 led term 1"]);
  expect(said(10_200)).toEqual(["r1 led term 1", "r3 leads term 3"]);
});

it("has “leads” for those who lead at that moment and for nobody else, and stays within the line", () => {
  const span = fc.tuple(fc.nat(20_000), fc.integer({ min: 1, max: 9_000 }), fc.constantFrom(r1, r3));
  fc.assert(
    fc.property(fc.array(span, { maxLength: 6 }), fc.nat(30_000), (spans, now) => {
      const terms = spans.map(([from, length, who], at) =>
        aLeadership(who, at + 1, millis(from), millis(from + length)),
      );
      const shown = termsUntil(terms, millis(now));
      const leading = terms.filter(({ from, to }) => from < millis(now) && to !== undefined && millis(now) < to);
      expect(shown.flatMap(({ say }) => (say.includes("leads") ? [say] : []))).toEqual(
        leading.map(({ replicaId, term }) => `${nameOf(replicaId)} leads term ${term}`),
      );
      for (const { left, width } of shown) {
        expect(Math.min(left, width)).toBeGreaterThanOrEqual(0);
        expect(left + width).toBeLessThanOrEqual(100.001);
      }
    }),
  );
});

it("says that nobody led, and who has just begun to", () => {
  const terms = [aLeadership(r1, 1, seconds(0), seconds(10)), aLeadership(r3, 3, seconds(60))];
  const said = (now: number) => gapIn(termsUntil(terms, seconds(now)))?.say;
  expect(said(9)).toBeUndefined();
  expect(said(30)).toBe("nobody leads");
  expect(said(60.001)).toBe("nobody led, then r3 leads term 3");
  expect(said(66)).toBe("nobody led");
  expect(said(90)).toBeUndefined();
});

it("gives two leaders at the same time a lane each, and a leader alone the whole height", () => {
  const split = [aLeadership(r1, 3, seconds(0), seconds(8)), aLeadership(r3, 5, seconds(4), seconds(9))];
  const terms = [...split, aLeadership(r1, 6, seconds(10))];
  const places = (now: number) => inLanes(termsUntil(terms, seconds(now))).map(({ top, height }) => `${top}+${height}`);
  expect(places(3)).toEqual(["0+100"]);
  expect(places(4.001)).toEqual(["0+50", "50+50"]);
  expect(places(11)).toEqual(["0+50", "50+50", "0+100"]);
});
