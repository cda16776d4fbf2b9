// Tests the heights of the timeline's charts, and the peaks that they label.
import { describe, expect, it } from "vitest";
import { millis, seconds } from "../../../../../src/base/units.ts";
import { DEFAULT_LANES, LANES, layoutAxisRows } from "../../../../../src/view/layout/timeline/timelineRows.ts";
import type { LaneCache } from "../../../../../src/view/ui/shell/timeline/laneCache.ts";
import { findPeaks, placePeakLabel } from "../../../../../src/view/ui/shell/timeline/laneLabels.ts";
import { paintAxis } from "../../../../../src/view/ui/shell/timeline/paintAxis.ts";
import { buildPaintData, longHistory } from "./axisFixtures.ts";

describe("the heights of the charts", () => {
  it("are at least 40 px, also beside the recall lane", () => {
    for (const rows of [
      layoutAxisRows("full", DEFAULT_LANES.led),
      layoutAxisRows("full", [...DEFAULT_LANES.led, "recall"]),
    ]) {
      expect(rows.lag?.height).toBeGreaterThanOrEqual(40);
      expect(rows.queue?.height).toBe(rows.lag?.height);
    }
  });

  it("are at least 45 px on a phone, and 36 px beside the recall lane", () => {
    expect(layoutAxisRows("stacked", DEFAULT_LANES.led).queue?.height).toBeGreaterThanOrEqual(45);
    expect(layoutAxisRows("stacked", [...DEFAULT_LANES.led, "recall"]).queue?.height).toBeGreaterThanOrEqual(36);
  });

  it("double when only one chart is shown, and do not shrink for a lane that the user adds", () => {
    const { lag, height } = layoutAxisRows("full", DEFAULT_LANES.led);
    expect(layoutAxisRows("full", ["lag"])).toMatchObject({ height, lag: { height: 2 * (lag?.height ?? 0) } });
    expect(layoutAxisRows("full", [...DEFAULT_LANES.led, "writes"]).lag).toEqual(lag);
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

it("places a peak's label clear of the curve: after it, or else before it, or else nowhere", () => {
  const place = (values: readonly number[]) => {
    const extreme = Float64Array.from(values);
    const columns = { count: values.length, xs: extreme.map((_, at) => 20 * at), lines: [extreme], extreme };
    const shape = { columns, heightOf: (value: number) => 40 - value, end: 20 * (values.length - 1) };
    return placePeakLabel(shape, 20 * values.indexOf(40), 40, 14);
  };
  expect(place([0, 40, 30, 0, 0, 0, 0])).toBe(66);
  expect(place([0, 0, 10, 20, 30, 40, 0])).toBe(14);
  expect(place([30, 30, 30, 40, 30, 30, 30])).toBeUndefined();
});

it("adds the lag lane to the collapsed axis without moving other rows", () => {
  expect({ ...layoutAxisRows("compact", ["lag"]), lag: undefined }).toEqual(layoutAxisRows("compact", []));
});

it("names the metrics of the charts, and the range of the recall, latency and availability lanes", () => {
  const picture = { ...buildPaintData(longHistory([0.5, 1])), rows: layoutAxisRows("full", LANES) };
  const written: [string, number][] = [];
  const methods = {
    measureText: (text: string) => ({ width: 6 * text.length }),
    fillText: (text: string, _: number, y: number) => written.push([text, y]),
  };
  const context = new Proxy({} as CanvasRenderingContext2D, {
    get: (_, name) => Reflect.get(methods, name) ?? (() => {}),
  });
  paintAxis(context, picture, { paint: () => {} } as unknown as LaneCache);
  const readRow = ({ top, height } = { top: 0, height: 0 }) =>
    written.filter(([, y]) => y > top && y < top + height).map(([text]) => text);
  expect(readRow(picture.rows.lag)).toContain("replication_lag_seconds, log scale");
  expect(readRow(picture.rows.queue)).toContain("replication_queue_depth, log scale");
  expect(readRow(picture.rows.recall)).toEqual([expect.stringMatching(/^(0|50|75|90)–100%$/)]);
  expect(readRow(picture.rows.writes)).toEqual(["1 ms–2 s, log scale"]);
  expect(readRow(picture.rows.quantiles)).toEqual(["1 ms–2 s, log scale"]);
  expect(readRow(picture.rows.availability)).toEqual(["0–100%"]);
});
