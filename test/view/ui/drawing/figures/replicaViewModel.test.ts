// Tests when the stage shows a replica's lag.
import { expect, it } from "vitest";
import { logIndex, replicaId } from "../../../../../src/base/ids.ts";
import { type Micros, micros, millis, seconds } from "../../../../../src/base/units.ts";
import {
  buildClusterContext,
  buildReplicaViewModel,
} from "../../../../../src/view/ui/drawing/figures/replicaViewModel.ts";
import { aFrame, aReplica, leading } from "../../../../support/frames.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];

/** Returns the lag text of leader r1 and follower r2 when both have this lag. */
function displayedLags(lag: Micros): readonly (string | undefined)[] {
  const frame = aFrame({ replicas: [aReplica(r1, { lag, status: leading([r2]) }), aReplica(r2, { lag })] });
  return frame.replicas.map(
    (replica) => buildReplicaViewModel(replica, buildClusterContext(frame), frame.virtualNow).lag?.text,
  );
}

it("gives a follower's lag, but none for the moment in which a leader commits", () => {
  expect(displayedLags(micros(10))).toEqual(["0 ms", "0 ms"]);
  expect(displayedLags(millis(4))).toEqual(["0 ms", "4 ms"]);
});

it("shows a leader's lag once it is unable to commit", () => {
  expect(displayedLags(seconds(5))).toEqual(["5 s", "5 s"]);
});

it("shows no lag for a replica with a complete log while there is no leader", () => {
  const [lag, lastLogIndex] = [seconds(6), logIndex(9)];
  const replicas = [
    aReplica(r1, { alive: false, lastLogIndex, status: leading([r2]) }),
    aReplica(r2, { lag, lagEntries: 1, lastLogIndex }),
    aReplica(replicaId(3), { lag, lagEntries: 2, lastLogIndex: logIndex(8) }),
  ];
  const frame = aFrame({ replicas });
  const [, whole, short] = replicas.map((replica) =>
    buildReplicaViewModel(replica, buildClusterContext(frame), frame.virtualNow),
  );
  expect(whole).toMatchObject({ lag: undefined, unappliedText: "1 not applied" });
  expect(short).toMatchObject({ lag: { text: "6 s", isLong: true }, unappliedText: "" });
});
