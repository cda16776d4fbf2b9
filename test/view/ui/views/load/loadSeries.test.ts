import { expect, it } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import type { LoadSample } from "../../../../../src/model/protocol/overload/overload.ts";
import { describeLoadChart, findOutages, findRemedySpans } from "../../../../../src/view/ui/views/load/loadSeries.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];

/** One sample for each second of a run. */
function createSamples(...changes: Partial<LoadSample>[]): LoadSample[] {
  const counts = { requests: 85, attempts: 90, skipped: 0, dropped: 0, answered: 80 };
  const healthy = { ...counts, capacity: 100, stopped: [], paused: [], remedies: [] };
  return changes.map((change, index) => ({ ...healthy, at: seconds(index + 1), ...change }));
}

it("starts another outage when the stopped replicas change, and after a healthy second", () => {
  const both = { stopped: [r1, r2], paused: [r2] };
  expect(findOutages(createSamples({ stopped: [r1] }, { stopped: [r1] }, both, {}, both))).toEqual([
    { from: 0, to: 2, label: "r1 down" },
    { from: 2, to: 3, label: "r1 down, r2 paused" },
    { from: 4, to: 5, label: "r1 down, r2 paused" },
  ]);
});

it("starts another span when a remedy is turned on again", () => {
  const remedy = "retry budget";
  const on = { remedies: [remedy] } as const;
  expect(findRemedySpans(createSamples(on, on, {}, on))).toEqual([
    { from: 0, to: 2, remedy },
    { from: 3, to: 4, remedy },
  ]);
});

it("describes evenly spaced samples up to the newest, and then the outages", () => {
  const text = describeLoadChart(createSamples({}, { stopped: [r2] }, {}, {}, {}, {}, {}, {}));
  expect(text.match(/At \d s/g)).toEqual(["At 2 s", "At 4 s", "At 6 s", "At 8 s"]);
  expect(text).toContain("At 8 s: attempts 90, capacity 100, goodput 80. r2 down from 1 s to 2 s.");
});
