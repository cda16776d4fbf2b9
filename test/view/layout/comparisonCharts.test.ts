// Tests the shared scales and SVG paths of the charts that compare runs.
import { describe, expect, it } from "vitest";
import { micros, ZERO } from "../../../src/base/units.ts";
import type { SeriesPoint } from "../../../src/model/protocol/comparison.ts";
import { heightFraction, seriesPath, sharedAxisMax, timeFraction } from "../../../src/view/layout/comparisonCharts.ts";
import { lastSampleAt } from "../../../src/view/layout/timeline/laneScales.ts";

function point(at: number, writeMs: number | null): SeriesPoint {
  return { at: micros(at), lag: ZERO, queueDepth: 0, writeMs, acknowledged: 0, lost: 0, stale: 0, recall: null };
}

const read = ({ writeMs }: SeriesPoint) => writeMs;
const span = { from: micros(100), to: micros(300) };
const plane = { width: 100, height: 10, top: 50, scale: "even" } as const;

describe("shared axes", () => {
  it("fit every run and respect the minimum", () => {
    expect(sharedAxisMax([[point(100, 3)], [point(100, 42), point(200, null)]], read, 10)).toBe(50);
    expect(sharedAxisMax([[point(100, null)], []], read, 10)).toBe(10);
  });

  it("map points to chart coordinates", () => {
    const points = [point(100, 0), point(200, 25), point(300, 50)];
    expect(seriesPath(points, read, span, plane)).toBe("M0.0 10.0h0.1L50.0 5.0L100.0 0.0");
  });

  it("break a line where nothing was measured, and still show a single point", () => {
    const points = [point(100, 50), point(150, null), point(200, 50), point(250, null)];
    expect(seriesPath(points, read, span, plane)).toBe("M0.0 0.0h0.1M50.0 0.0h0.1");
  });

  it("keep both milliseconds and seconds visible on a log scale", () => {
    const log = { top: 10_000, scale: "log" } as const;
    expect(heightFraction(0, log)).toBe(0);
    expect(heightFraction(10_000, log)).toBe(1);
    expect(heightFraction(25, log)).toBeGreaterThan(0.3);
    expect(heightFraction(25, log)).toBeLessThan(0.4);
    expect(heightFraction(20_000, { top: 10_000, scale: "even" })).toBe(1);
  });

  it("look up the last sample at or before a time", () => {
    const points = [point(100, 1), point(200, 2)];
    expect(lastSampleAt(points, 99)).toBeUndefined();
    expect(lastSampleAt(points, 100)?.writeMs).toBe(1);
    expect(lastSampleAt(points, 199)?.writeMs).toBe(1);
    expect(lastSampleAt(points, 9_999)?.writeMs).toBe(2);
  });

  it("clamp times outside the span to its edges", () => {
    expect([50, 100, 150, 300, 400].map((at) => timeFraction(at, span))).toEqual([0, 0, 0.25, 1, 1]);
    expect(timeFraction(100, { from: micros(100), to: micros(100) })).toBe(0);
  });
});
