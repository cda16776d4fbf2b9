// Tests when the compact timeline shows its lag lane, and which replica it names.
import { expect, it } from "vitest";
import { seconds } from "../../../../../src/base/units.ts";
import { compactRows } from "../../../../../src/view/layout/timelineRows.ts";
import { createEmptyRunState } from "../../../../../src/view/store/runState.ts";
import { selectVisibleMetrics } from "../../../../../src/view/store/toolbarMetrics.ts";
import { describeLongestLag } from "../../../../../src/view/ui/shell/timeline/compactLagLane.ts";

const samples = [0, 0.4, 1.4, 2.4, 0].map((lag, at) => ({
  at: seconds(at),
  lag: [0, 0, seconds(lag)],
  queueDepth: [],
}));

function inSight(from: number, span: number) {
  const window = { start: seconds(from), span: seconds(span) };
  return describeLongestLag({
    lanes: { ...createEmptyRunState().lanes, samples },
    window,
    width: 400,
    now: seconds(4),
  });
}

it("reports the longest visible lag and when it began", () => {
  expect(inSight(0, 4)).toEqual({ words: "r3’s lag 2.4 s", began: seconds(0.6) });
  expect(inSight(0, 0.5)).toBeUndefined();
});

it("appears once lag reaches a second, without moving other rows", () => {
  const shown = (lag: number) =>
    selectVisibleMetrics({
      showsMarks: false,
      feed: [],
      config: undefined,
      furthest: { stale: 0, empty: 0, failedWrites: 0, lag: seconds(lag) },
    }).lag;
  expect([0, 0.9, 1, 5].map(shown)).toEqual([false, false, true, true]);
  const [without, with_] = [compactRows("lag", false), compactRows("lag", true)];
  expect(without.lag).toBeUndefined();
  expect({ ...with_, lag: undefined }).toEqual(without);
});

it("names the follower that a waiting leader's lag comes from", () => {
  const lanes = {
    ...createEmptyRunState().lanes,
    samples: [{ at: seconds(3), lag: [seconds(2), seconds(2)], queueDepth: [0, 9] }],
  };
  const window = { start: seconds(0), span: seconds(4) };
  expect(describeLongestLag({ lanes, window, width: 400, now: seconds(4) })?.words).toMatch(/^r2/);
});
