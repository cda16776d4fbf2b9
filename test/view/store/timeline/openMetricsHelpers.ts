import { micros, millis, seconds } from "../../../../src/base/units.ts";
import { createEmptyRunState, type RunState } from "../../../../src/view/store/runState.ts";
import { collectMetrics } from "../../../../src/view/store/timeline/metricsExport.ts";
import { computeStartTimestamp, formatOpenMetrics } from "../../../../src/view/store/timeline/openMetrics.ts";
import { aFrame, aLeadership, r1, r2 } from "../../../support/frames.ts";

/** An hour of samples, two of them in one millisecond. */
const SAMPLES = 360;

const facts: RunState = {
  ...createEmptyRunState(),
  counters: { ...aFrame().counters, acknowledgedWritesLost: 3 },
  requests: aFrame().requests,
  virtualNow: seconds(3_600),
  lanes: {
    samples: [
      ...Array.from({ length: SAMPLES }, (_, at) => ({
        at: seconds(at * 10),
        lag: [0, at * 1_000, Number.NaN],
        queueDepth: [0, at, 0],
      })),
      { at: micros(seconds(3_590) + 100), lag: [0, 7_000_000, Number.NaN], queueDepth: [0, 1, 0] },
    ],
    recalls: [{ at: seconds(5), recall: [1, 0.875, Number.NaN] }],
    writes: [],
    leaderships: [aLeadership(r1, 2, millis(200)), aLeadership(r2, 3, seconds(1_800))],
    marks: [],
  },
};

const stretches = [0, 1].map((at) => ({
  ...{ at: seconds(5 + at), p50: millis(26), p99: millis(80 + at), availability: 0.75 },
}));

/** Thursday, 17 December 2026, 12:00 UTC. */
export const NOW = Date.UTC(2026, 11, 17, 12);

export const text = formatOpenMetrics(collectMetrics(facts, stretches), computeStartTimestamp(NOW, seconds(3_600)));

export type Sample = readonly [series: string, value: number, stamp: number];

export function samplesOf(file: string): readonly Sample[] {
  return file
    .trimEnd()
    .split("\n")
    .filter((line) => !line.startsWith("#"))
    .map((line) => {
      const [series = "", value, stamp] = line.split(" ");
      return [series, Number(value), Number(stamp)];
    });
}
