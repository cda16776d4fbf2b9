// The colours of terms: those on one stage differ, and a term keeps its colour while the run goes on.
import fc from "fast-check";
import { expect, it } from "vitest";
import { logIndex, term } from "../../../../src/base/ids.ts";
import { distinctHues, GREY_HUE, HUES, historyHues, hueOf, stageHues } from "../../../../src/view/ui/draw/hues.ts";
import { legendEntriesOf } from "../../../../src/view/ui/stage/legendUse.ts";
import { aFrame, aReplica, r1, r2 } from "../../../support/frames.ts";

const someTerms = fc.uniqueArray(fc.integer({ min: 1, max: 40 }), { maxLength: 10 });
const ledIn = (terms: readonly number[]) => terms.map((one) => ({ term: term(one) }));

it("gives the six newest terms on a stage six colours, and older ones grey", () => {
  fc.assert(
    fc.property(someTerms, someTerms, (shown, led) => {
      const hues = shown.toSorted((a, b) => b - a).map(distinctHues(shown, ledIn(led)));
      const newest = hues.slice(0, HUES);
      expect(new Set(newest).size).toBe(newest.length);
      expect(newest.filter((hue) => hue < 1 || hue > HUES)).toEqual([]);
      expect(hues.slice(HUES).filter((hue) => hue !== GREY_HUE)).toEqual([]);
    }),
  );
});

it("changes no colour when a later leader is chosen, or a candidate wins", () => {
  fc.assert(
    fc.property(someTerms, fc.integer({ min: 1, max: 40 }), (led, one) => {
      const before = historyHues(ledIn(led.filter((other) => other < one)));
      expect(historyHues(ledIn([...led, one]))(one)).toBe(before(one));
    }),
  );
});

it("keeps the usual colours of the first six terms", () => {
  const terms = [1, 2, 3, 4, 5, 6];
  expect(terms.map(distinctHues(terms, ledIn(terms)))).toEqual(terms.map(hueOf));
});

it("tells a leader of term 2 from a candidate of term 14", () => {
  const inTerm = (number: number) => ({ status: { currentTerm: term(number) } });
  const hues = stageHues(aFrame({ replicas: [aReplica(r1, inTerm(2)), aReplica(r2, inTerm(14))] }));
  expect(hues(2)).not.toBe(hues(14));
});

it("draws each cell of the legend in the colour of most cells that it explains", () => {
  const strip = [1, 1, 2, 3].map((number) => ({ term: term(number), doomed: false }));
  const replicas = [aReplica(r1, { strip, status: { commitIndex: logIndex(3) } })];
  const frame = aFrame({ replicas, stripIndices: [1, 2, 3, 4].map(logIndex) });
  expect(legendEntriesOf(frame, new Map(), false).cellHues).toMatchObject({ committed: 1, appended: 3 });
});

it("explains grey cells where a replica has entries only in its snapshot", () => {
  const marksWith = (lastLogIndex: number) => {
    const strip = [{ term: term(0), doomed: false }];
    const replicas = [aReplica(r1, { strip, lastLogIndex: logIndex(lastLogIndex) })];
    return legendEntriesOf(aFrame({ replicas, stripIndices: [logIndex(5)] }), new Map(), false).marks;
  };
  expect(marksWith(5)).toContain("covered");
  expect(marksWith(4)).not.toContain("covered");
});

it("explains dotted cells where a replica lacks several entries of another", () => {
  const stripIndices = [1, 2, 3, 4].map(logIndex);
  const holding = (id: typeof r1, last: number) => {
    const strip = stripIndices.map((index) => ({ term: term(index <= last ? 1 : 0), doomed: false }));
    return aReplica(id, { strip, lastLogIndex: logIndex(last) });
  };
  const marksWith = (last: number) =>
    legendEntriesOf(aFrame({ replicas: [holding(r1, 4), holding(r2, last)], stripIndices }), new Map(), false).marks;
  expect(marksWith(1)).toContain("lacking");
  expect(marksWith(3)).not.toContain("lacking");
  // The log of a replica that has left is not drawn.
  const replicas = [holding(r1, 4), { ...holding(r2, 1), membership: "left" as const }];
  const group = { members: { voters: [r1], learners: [] }, orders: [] };
  const { marks } = legendEntriesOf({ ...aFrame({ replicas, stripIndices }), group }, new Map(), false);
  expect(marks).not.toContain("lacking");
});
