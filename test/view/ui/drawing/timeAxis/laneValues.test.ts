// Tests the values of the hints and recall lanes.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId, slotOf } from "../../../../../src/base/ids.ts";
import { type Micros, seconds } from "../../../../../src/base/units.ts";
import { InlineRun } from "../../../../../src/model/cluster/inlineRun.ts";
import { attachMonitor } from "../../../../../src/model/observers/monitor.ts";
import { sampleLeaderlessLag } from "../../../../../src/model/observers/replication/replicationLag.ts";
import { DEFAULT_LANES, layoutAxisRows } from "../../../../../src/view/layout/timeline/timelineRows.ts";
import { EMPTY_LANES } from "../../../../../src/view/store/timeline/timeSeries.ts";
import { AXIS_KINDS } from "../../../../../src/view/ui/drawing/timeAxis/axisKinds.ts";
import {
  describeLaneValues,
  formatLaneValues,
  readLanesAt,
} from "../../../../../src/view/ui/drawing/timeAxis/laneValues.ts";
import { caseCount } from "../../../../support/cases.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../../../support/leaderlessRuns.ts";

it.each([1, 2, 3].slice(0, caseCount(3, 1)))("counts all hints held for an isolated replica, seed %i", (seed) => {
  const away = replicaId(1 + (seed % 5));
  const run = new InlineRun(leaderlessTestConfig({ seed }), CONTENDED_DATASET);
  const monitor = attachMonitor(run.state, { verdicts: false, answerQuality: false, view: false });
  run.command({ kind: "isolate", replicaId: away });
  run.runFor(seconds(2));
  const letters = run.state.replicas.flatMap(({ disk }) => disk.leaderlessDisk?.hints ?? []);
  const own = letters.filter(({ to }) => to === away);
  expect(own.length).toBeGreaterThan(0);
  const peers = assertDefined(monitor.divergence, "who lacks what");
  const sample = sampleLeaderlessLag(peers, run.state, run.state.now);
  expect(sample.hintCounts?.[slotOf(away)]).toBe(own.length);
  const reading = readLanesAt({ ...EMPTY_LANES, samples: [sample] }, [], run.state.now, away, seconds(1));
  expect(describeLaneValues(reading, AXIS_KINDS.leaderless)).toContain(`hints ${own.length} for r${away}`);
});

it("names the selected replica, so that its lag of zero is not read as the cluster's", () => {
  const lanes = { ...EMPTY_LANES, samples: [{ at: seconds(9), lag: [0, 0, seconds(3.8)], queueDepth: [0, 0, 7] }] };
  const worst = formatLaneValues(readLanesAt(lanes, [], seconds(9), undefined, seconds(1)));
  expect(worst.lag).toEqual({ value: "3.8 s", replicaName: "r3" });
  const selected = readLanesAt(lanes, [], seconds(9), replicaId(1), seconds(1));
  expect(formatLaneValues(selected).lag).toEqual({ value: "0 ms", replicaName: "r1" });
  expect(describeLaneValues(selected, AXIS_KINDS.led)).toContain("queue 0 on r1; search recall unknown on r1");
});

it("the timeline has the same default height with and without a leader", () => {
  expect(layoutAxisRows("full", DEFAULT_LANES.leaderless).height).toBe(
    layoutAxisRows("full", DEFAULT_LANES.led).height,
  );
});

it("hides the recall of a replica that has caught up since it was measured", () => {
  const [asked, healed] = [seconds(3), seconds(3.4)];
  const sample = (at: Micros, lag: readonly number[]) => ({ at, lag, queueDepth: lag });
  const recalls = [{ at: asked, recall: [0.694, 0.8, 1] }];
  // r2 never lags. Its recall is low because its search is approximate.
  const lanes = { ...EMPTY_LANES, recalls, samples: [sample(asked, [900, 0, 0]), sample(healed, [0, 0, 0])] };
  const recallOf = (at: Micros) => readLanesAt(lanes, [], at, undefined, seconds(1)).rows.recall;
  expect(recallOf(asked)).toEqual([0.694, 0.8, 1]);
  expect(recallOf(healed)).toEqual([Number.NaN, 0.8, 1]);
});
