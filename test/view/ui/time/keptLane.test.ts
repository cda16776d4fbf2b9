// What lanes read: kept writes as they lie on the disks, and recall only as long as it is that of the replica as it stands.
import { expect, it } from "vitest";
import { present } from "../../../../src/base/assert.ts";
import { replicaId, slotOf } from "../../../../src/base/ids.ts";
import { type Micros, seconds } from "../../../../src/base/units.ts";
import { InlineRun } from "../../../../src/model/cluster/inline.ts";
import { peerSample } from "../../../../src/model/watch/metrics.ts";
import { attachMonitor } from "../../../../src/model/watch/monitor.ts";
import { fullRows, OPENING_LANES } from "../../../../src/view/layout/timeRows.ts";
import { NO_LANES } from "../../../../src/view/store/timeSeries.ts";
import { AXIS_KINDS } from "../../../../src/view/ui/time/axisKinds.ts";
import { readAt, readingSentence } from "../../../../src/view/ui/time/reading.ts";
import { cases } from "../../../support/cases.ts";
import { FEW, peerConfig } from "../../../support/peerSweep.ts";

it.each([1, 2, 3].slice(0, cases(3, 1)))("counts what all keep for the replica that is cut off, seed %i", (seed) => {
  const away = replicaId(1 + (seed % 5));
  const run = new InlineRun(peerConfig({ seed }), FEW);
  const monitor = attachMonitor(run.state, { verdicts: false, customers: false, view: false });
  run.command({ kind: "isolate", replicaId: away });
  run.runFor(seconds(2));
  const letters = run.state.members.flatMap(({ disk }) => disk.peerDisk?.hints ?? []);
  const own = letters.filter(({ to }) => to === away);
  expect(own.length).toBeGreaterThan(0);
  const peers = present(monitor.peers, "who lacks what");
  const sample = peerSample(peers, run.state, run.state.now);
  expect(sample.kept?.[slotOf(away)]).toBe(own.length);
  const reading = readAt({ ...NO_LANES, samples: [sample] }, [], run.state.now, away, seconds(1));
  expect(readingSentence(reading, AXIS_KINDS.leaderless)).toContain(`kept writes ${own.length} for r${away}`);
});

it("takes the place of another: the axis is as high with a leader as without", () => {
  expect(fullRows(OPENING_LANES.leaderless).height).toBe(fullRows(OPENING_LANES.led).height);
});

it("does not tell the recall of a replica that has caught up since it was asked", () => {
  const [asked, healed] = [seconds(3), seconds(3.4)];
  const sample = (at: Micros, lag: readonly number[]) => ({ at, lag, queueDepth: lag });
  const recalls = [{ at: asked, recall: [0.694, 0.8, 1] }];
  // r2 is in step all the time: its approximate search finds less.
  const lanes = { ...NO_LANES, recalls, samples: [sample(asked, [900, 0, 0]), sample(healed, [0, 0, 0])] };
  const recallOf = (at: Micros) => readAt(lanes, [], at, undefined, seconds(1)).rows.recall;
  expect(recallOf(asked)).toEqual([0.694, 0.8, 1]);
  expect(recallOf(healed)).toEqual([Number.NaN, 0.8, 1]);
});
