/** Tests the timeline's pure functions: window, ticks, formatting, leader band, lanes, markers and speeds. */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatClock, formatDuration, formatTime } from "../../../../src/base/formatTime.ts";
import { millis, seconds } from "../../../../src/base/units.ts";
import type { LagSample } from "../../../../src/model/protocol/samples.ts";
import {
  backlogHeight,
  highestReplicaValue,
  indicesBetween,
  LAG_SCALE,
  lastSampleAt,
  latencyHeight,
  lowestReplicaValue,
  niceAxisMax,
  QUEUE_SCALE,
  recallFloor,
} from "../../../../src/view/layout/timeline/laneScales.ts";
import { buildLeaderIntervals, leaderIntervalAt } from "../../../../src/view/layout/timeline/leaderIntervals.ts";
import { clusterMarks } from "../../../../src/view/layout/timeline/markerClusters.ts";
import {
  nextSpeedStep,
  rateToSliderPosition,
  SPEED_STEPS,
  sliderPositionToRate,
} from "../../../../src/view/layout/timeline/playbackSpeeds.ts";
import { describeRate, describeRateShortfall, formatRate } from "../../../../src/view/layout/timeline/timeFormat.ts";
import { timeTicks } from "../../../../src/view/layout/timeline/timeTicks.ts";
import {
  cursorStep,
  DEFAULT_SPAN,
  followRun,
  INITIAL_TIME_VIEW,
  longestSpan,
  MIN_SPAN,
  panTimeView,
  resolveTimeView,
  revealTime,
  showsWholeRun,
  snapToPixels,
  timeToX,
  timeViewForSpeed,
  xToTime,
  zoomTimeView,
} from "../../../../src/view/layout/timeline/timeWindow.ts";
import { aLeadership, r1, r2, r4 } from "../../../support/frameBuilders.ts";

describe("the window", () => {
  it("shows the whole run while that is short, then the last twenty seconds", () => {
    const early = resolveTimeView(INITIAL_TIME_VIEW, seconds(12));
    expect(early.start).toBe(0);
    expect(timeToX(early, 1_000, seconds(12))).toBeCloseTo(930);
    const late = resolveTimeView(INITIAL_TIME_VIEW, seconds(60));
    expect(late.span).toBe(DEFAULT_SPAN);
    expect(timeToX(late, 1_000, seconds(60))).toBeCloseTo(930);
  });

  it("initially covers a minute of playback, and at least the default span", () => {
    expect(timeViewForSpeed(100).span).toBe(seconds(6_000));
    expect(timeViewForSpeed(0.2)).toEqual(INITIAL_TIME_VIEW);
    const tenMinutes = resolveTimeView(timeViewForSpeed(100), seconds(600));
    expect(tenMinutes.start).toBe(0);
  });

  it("stops following when it is moved into the past, and follows again once it is moved back", () => {
    const now = seconds(60);
    const past = panTimeView(INITIAL_TIME_VIEW, -seconds(5), now);
    expect(past.isFollowing).toBe(false);
    expect(resolveTimeView(past, seconds(90)).start).toBe(past.start);
    expect(panTimeView(past, seconds(5), now).isFollowing).toBe(true);
    expect(resolveTimeView(followRun(past), now)).toEqual(resolveTimeView(INITIAL_TIME_VIEW, now));
  });

  it("zooms around the pointer, and keeps following when zoomed at the current time", () => {
    const now = seconds(60);
    const at = seconds(50);
    const near = zoomTimeView(INITIAL_TIME_VIEW, 0.01, at, now);
    expect(near.isFollowing).toBe(false);
    expect(timeToX(near, 1_000, at)).toBeCloseTo(timeToX(resolveTimeView(INITIAL_TIME_VIEW, now), 1_000, at));
    expect(zoomTimeView(INITIAL_TIME_VIEW, 0.01, now, now).isFollowing).toBe(true);
  });

  it("keeps showing the whole run until zoomed in again", () => {
    const all = zoomTimeView(INITIAL_TIME_VIEW, 1_000, seconds(50), seconds(60));
    expect(showsWholeRun(all, seconds(60))).toBe(true);
    expect(resolveTimeView(all, seconds(3_600))).toMatchObject({ start: 0, span: longestSpan(seconds(3_600)) });
    expect(zoomTimeView(all, 0.5, seconds(60), seconds(60)).span).toBeCloseTo(longestSpan(seconds(60)) / 2);
  });

  it("reaches from five milliseconds to the whole run, and never before its beginning", async () => {
    await fc.assert(
      fc.property(
        fc.double({ min: -8, max: 8, noNaN: true }),
        fc.integer({ min: 0, max: 3_600_000_000 }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (power, now, share) => {
          const view = resolveTimeView(zoomTimeView(INITIAL_TIME_VIEW, Math.exp(power), share * now, now), now);
          expect(view.start).toBeGreaterThanOrEqual(0);
          expect(view.start).toBeLessThanOrEqual(now);
          expect(view.span).toBeGreaterThanOrEqual(MIN_SPAN);
          expect(view.span).toBeLessThanOrEqual(longestSpan(now));
        },
      ),
    );
  });

  it("falls back to now when the run begins again", () => {
    const past = panTimeView(INITIAL_TIME_VIEW, -seconds(60), seconds(300));
    expect(resolveTimeView(past, seconds(5))).toMatchObject({ start: 0, isFollowing: true });
  });

  it("snaps to device pixels", () => {
    const window = { start: 12_345_678, span: DEFAULT_SPAN };
    const snapped = snapToPixels(window, 1_244, 2);
    const pixel = snapped.span / 1_244 / 2;
    expect(snapped.start / pixel).toBeCloseTo(Math.round(snapped.start / pixel));
    expect(Math.abs(snapped.start - window.start)).toBeLessThan(pixel);
    expect(snapped.span - window.span).toBeLessThan(pixel);
  });

  it("stays the same for a while when it grows with a long run", () => {
    const shown = (now: number) =>
      snapToPixels(resolveTimeView({ ...INITIAL_TIME_VIEW, span: Number.POSITIVE_INFINITY }, now), 1_244, 1);
    const painted = new Set(Array.from({ length: 60 }, (_, at) => shown(seconds(1_800 + at / 60)).span));
    expect(painted.size).toBeLessThan(8);
  });

  it("pans only as far as needed to reveal a time", () => {
    const now = seconds(60);
    expect(revealTime(INITIAL_TIME_VIEW, seconds(50), now)).toBe(INITIAL_TIME_VIEW);
    expect(timeToX(revealTime(INITIAL_TIME_VIEW, seconds(10), now), 1_000, seconds(10))).toBeCloseTo(100);
  });

  it("converts between pixels and time", () => {
    const window = { start: seconds(3), span: seconds(7) };
    expect(timeToX(window, 800, xToTime(window, 800, 123))).toBeCloseTo(123);
  });

  it("moves the cursor in round steps that suit the zoom", () => {
    expect(cursorStep({ start: 0, span: seconds(20) })).toBe(millis(100));
    expect(cursorStep({ start: 0, span: millis(100) })).toBe(500);
    expect(cursorStep({ start: 0, span: MIN_SPAN })).toBe(20);
  });
});

describe("the ruler", () => {
  const labels = (start: number, span: number, width = 1_244) =>
    timeTicks({ start, span }, width).flatMap(({ label }) => (label === undefined ? [] : [label]));

  it("labels the opening window every two seconds", () => {
    expect(labels(0, DEFAULT_SPAN)).toEqual("0 2 4 6 8 10 12 14 16 18 20".split(" ").map((at) => `${at} s`));
  });

  it("uses minutes after the first minute, and exact fractions of a second", () => {
    expect(labels(seconds(56), DEFAULT_SPAN).slice(0, 4)).toEqual(["56 s", "58 s", "1:00", "1:02"]);
    expect(labels(seconds(12.7), millis(10)).slice(0, 3)).toEqual(["12.700 s", "12.701 s", "12.702 s"]);
    expect(labels(seconds(62), millis(500)).at(1)).toBe("1:02.05");
  });

  it("has unique, well-spaced labels", async () => {
    await fc.assert(
      fc.property(
        fc.double({ min: 0, max: 7_200, noNaN: true }),
        fc.double({ min: Math.log(MIN_SPAN), max: Math.log(seconds(7_200)), noNaN: true }),
        fc.integer({ min: 300, max: 1_800 }),
        (start, logSpan, width) => {
          const window = { start: seconds(start), span: Math.exp(logSpan) };
          const ticks = timeTicks(window, width).filter(({ label }) => label !== undefined);
          expect(new Set(ticks.map(({ label }) => label)).size).toBe(ticks.length);
          const places = ticks.map(({ at }) => timeToX(window, width, at));
          for (const [at, place] of places.entries()) {
            if (at > 0) expect(place - (places[at - 1] ?? 0)).toBeGreaterThan(91);
          }
        },
      ),
    );
  });
});

describe("formatting", () => {
  it("writes the clock in seconds, then in minutes and hours", () => {
    expect(formatClock(seconds(12.742))).toBe("12.742 s");
    expect(formatClock(seconds(59.9996))).toBe("1:00.000");
    expect(formatClock(seconds(3_662.5))).toBe("1:01:02.500");
    expect(formatTime(seconds(65), 0)).toBe("1:05");
  });

  it("formats durations with two or three digits", () => {
    expect([0, 850, 2_400, 12_000, 348_200, 1_000_000, 4_230_000, 75_000_000].map(formatDuration)).toEqual(
      "0 ms|0.9 ms|2.4 ms|12 ms|348 ms|1 s|4.2 s|75 s".split("|"),
    );
  });

  it("describes the requested speed, and the actual speed when it falls short", () => {
    expect(describeRate(0.02)).toBe("1/50×: 20 ms of simulated time per second");
    expect(describeRate(1)).toBe("1×: 1 s of simulated time per second");
    expect(describeRate(0.001)).toBe("1/1000×: 1 ms of simulated time per second");
    expect(describeRateShortfall(100, 31.2)).toBe("31× instead of 100×");
  });
});

describe("the band", () => {
  it("shows a dashed gap while there is no leader, and both leaders while there are two", () => {
    const first = aLeadership(r2, 3, millis(400), millis(3_000));
    const old = aLeadership(r1, 4, millis(3_460));
    const second = aLeadership(r4, 5, millis(14_466));
    const pieces = buildLeaderIntervals([first, old, second]);
    expect(pieces.map(({ leaderships }) => leaderships.map(({ term }) => term))).toEqual([[], [3], [], [4], [5, 4]]);
    expect(leaderIntervalAt(pieces, millis(3_200))?.leaderships).toEqual([]);
    expect(leaderIntervalAt(pieces, seconds(99))?.leaderships).toEqual([second, old]);
  });

  it("covers the run from 0 on without gap or overlap, whatever the leaderships", async () => {
    const span = fc.tuple(fc.nat(1_000), fc.nat(300), fc.boolean());
    await fc.assert(
      fc.property(fc.array(span, { maxLength: 12 }), (spans) => {
        const pieces = buildLeaderIntervals(
          spans.map(([from, length, lasts], at) =>
            lasts
              ? aLeadership(r1, at + 1, millis(from))
              : aLeadership(r1, at + 1, millis(from), millis(from + length)),
          ),
        );
        expect(pieces[0]?.from).toBe(0);
        expect(pieces.at(-1)?.to).toBe(Number.POSITIVE_INFINITY);
        for (const [at, piece] of pieces.entries()) {
          if (at > 0) expect(piece.from).toBe(pieces[at - 1]?.to);
        }
      }),
    );
  });
});

describe("the lanes", () => {
  const sample = (at: number, ...lag: readonly number[]): LagSample => ({ at: millis(at), lag, queueDepth: lag });

  it("finds the highest value, ignoring replicas that are down", () => {
    expect(highestReplicaValue([Number.NaN, 5, 9, 2])).toEqual({ value: 9, replicaIndex: 2 });
    expect(highestReplicaValue([Number.NaN])).toBeUndefined();
  });

  it("finds the lowest value, and picks the tightest recall scale", () => {
    expect(lowestReplicaValue([1, Number.NaN, 0.8, 0.9])).toEqual({ value: 0.8, replicaIndex: 2 });
    expect(lowestReplicaValue([Number.NaN])).toBeUndefined();
    expect([1, 0.95, 0.9, 0.89, 0.6, 0.5, 0.2, 0].map(recallFloor)).toEqual([0.9, 0.9, 0.9, 0.75, 0.5, 0.5, 0, 0]);
  });

  it("includes one extra sample on each side of the window", () => {
    const samples = [0, 10, 20, 30, 40].map((at) => sample(at, 0));
    expect(indicesBetween(samples, millis(15), millis(25))).toEqual({ from: 1, to: 4 });
    expect(lastSampleAt(samples, millis(25))?.at).toBe(millis(20));
    expect(lastSampleAt(samples, -1)).toBeUndefined();
  });

  it("ends its scale at 1, 2 or 5 times a power of ten, and does not magnify a calm cluster", () => {
    expect([3, 99, 101, 348, 2_000].map((value) => niceAxisMax(value, 100))).toEqual([100, 100, 200, 500, 2_000]);
  });

  it.each([LAG_SCALE, QUEUE_SCALE])(
    "draws a larger backlog taller, up to the top of the scale at $top",
    async (scale) => {
      const value = fc.nat(scale.top - 1);
      await fc.assert(fc.property(value, (low) => backlogHeight(low + 1, scale) > backlogHeight(low, scale)));
      expect([0, scale.top, 100 * scale.top].map((backlog) => backlogHeight(backlog, scale))).toEqual([0, 1, 1]);
    },
  );

  it("draws an overload over half a lane taller than a healthy backlog", () => {
    expect(backlogHeight(659, QUEUE_SCALE) - backlogHeight(5, QUEUE_SCALE)).toBeGreaterThan(0.5);
    expect(backlogHeight(seconds(3), LAG_SCALE) - backlogHeight(millis(25), LAG_SCALE)).toBeGreaterThan(0.5);
  });

  it("puts write times on a log scale from 1 ms to 2 s", () => {
    expect(latencyHeight(millis(1))).toBe(0);
    expect(latencyHeight(seconds(2))).toBe(1);
    expect(latencyHeight(seconds(9))).toBe(1);
    expect(latencyHeight(millis(44.7))).toBeCloseTo(0.5, 1);
  });
});

describe("marks", () => {
  const marks = [10, 12, 30, 31, 33, 80].map((at) => ({ at }));

  it("are grouped when they would overlap, represented by the most important", () => {
    const clusters = clusterMarks(marks, 5, ({ at }) => -at);
    expect(clusters.map((cluster) => [cluster.mainMark.at, cluster.marks.length])).toEqual([
      [12, 2],
      [33, 3],
      [80, 1],
    ]);
  });
});

describe("speeds", () => {
  it("have stops at 1, 2 and 5 of every decade", () => {
    expect(SPEED_STEPS).toHaveLength(16);
    expect(nextSpeedStep(0.05, 1)).toBeCloseTo(0.1);
    expect(nextSpeedStep(0.05, -1)).toBeCloseTo(0.02);
    expect(nextSpeedStep(0.03, 1)).toBeCloseTo(0.05);
    expect(nextSpeedStep(100, 1)).toBe(100);
    expect(nextSpeedStep(0.001, -1)).toBe(0.001);
  });

  it("snap to the slow and real presets, and are otherwise rounded", () => {
    expect(sliderPositionToRate(rateToSliderPosition(0.052))).toBe(0.05);
    expect(sliderPositionToRate(rateToSliderPosition(1.1))).toBe(1);
    expect(formatRate(sliderPositionToRate(rateToSliderPosition(0.0271)))).toBe("1/37×");
    expect(formatRate(sliderPositionToRate(rateToSliderPosition(23.4)))).toBe("23×");
    expect(sliderPositionToRate(9)).toBe(100);
  });

  it("are placed logarithmically on the slider", () => {
    expect(rateToSliderPosition(0.001)).toBeCloseTo(-3);
    expect(rateToSliderPosition(1)).toBe(0);
    expect(rateToSliderPosition(100)).toBe(2);
  });
});

it("gathers a series of markers into one group, even across another marker", () => {
  const marks = ["lost", "lost", "heal", "lost"].map((kind, place) => ({ kind, at: 100 * place }));
  const clusters = clusterMarks(
    marks,
    10,
    () => 0,
    ({ kind }, { mainMark }) => kind === "lost" && mainMark.kind === "lost",
  );
  expect(clusters.map((cluster) => cluster.marks.map(({ at }) => at))).toEqual([[0, 100, 300], [200]]);
});
