// Tests the heights of the timeline's charts, and the peaks that they label.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { DEFAULT_LANES, fullRows } from "../../../../../src/view/layout/timelineRows.ts";
import { findPeaks } from "../../../../../src/view/ui/shell/timeline/chartFrame.ts";

describe("the heights of the charts", () => {
  it("are at least 40 px, also beside the recall lane", () => {
    for (const rows of [fullRows(DEFAULT_LANES.led), fullRows([...DEFAULT_LANES.led, "recall"])]) {
      expect(rows.lag?.height).toBeGreaterThanOrEqual(40);
      expect(rows.queue?.height).toBe(rows.lag?.height);
    }
  });

  it("leave the stage its height when the controls are above the axis", () => {
    const CONTROLS_HEIGHT = 42;
    expect(fullRows(DEFAULT_LANES.led, 1, false).height + CONTROLS_HEIGHT).toBe(fullRows(DEFAULT_LANES.led).height);
  });

  it("double when only one chart is shown, and do not shrink for a lane that the user adds", () => {
    const { lag, height } = fullRows(DEFAULT_LANES.led);
    expect(fullRows(["lag"])).toMatchObject({ height, lag: { height: 2 * (lag?.height ?? 0) } });
    expect(fullRows([...DEFAULT_LANES.led, "writes"]).lag).toEqual(lag);
  });
});

it("finds where each replica's peak ends, merges equal peaks and ignores ordinary lag", () => {
  const lines = [
    [0, millis(30), 0, 0],
    [seconds(2), seconds(2), 0, Number.NaN],
    [0, 0, seconds(4), 0],
    [0, 0, seconds(4), 0],
  ].map((values) => Float64Array.from(values));
  const columns = { count: 4, xs: Float64Array.of(0, 100, 200, 300), lines, extreme: new Float64Array(4) };
  expect(findPeaks({ columns, heightOf: (lag) => 50 - lag / millis(100) }, millis(70))).toEqual([
    { slots: [2, 3], value: seconds(4), x: 200, y: 10 },
    { slots: [1], value: seconds(2), x: 100, y: 30 },
  ]);
});
