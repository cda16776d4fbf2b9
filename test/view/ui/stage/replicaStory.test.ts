// What the stage says of one replica: a lag is told where there is one that a person could name.
import { expect, it } from "vitest";
import { logIndex, replicaId } from "../../../../src/base/ids.ts";
import { type Micros, micros, millis, seconds } from "../../../../src/base/units.ts";
import { clusterOf, replicaStory } from "../../../../src/view/ui/draw/replicaStory.ts";
import { aFrame, aReplica, leading } from "../../../support/frames.ts";

const [r1, r2] = [replicaId(1), replicaId(2)];

/** The lags that the leader r1 and its follower r2 are said to have, both with an entry of this age that is not applied. */
function toldLags(lag: Micros): readonly string[] {
  const frame = aFrame({ replicas: [aReplica(r1, { lag, status: leading([r2]) }), aReplica(r2, { lag })] });
  return frame.replicas.map((replica) => replicaStory(replica, clusterOf(frame), frame.virtualNow).lag);
}

it("tells of a follower every lag that does not read as nothing", () => {
  expect(toldLags(micros(10))).toEqual(["", ""]);
  expect(toldLags(millis(4))).toEqual(["", "4 ms"]);
});

it("tells of a leader only that it cannot commit", () => {
  expect(toldLags(seconds(5))).toEqual(["5.0 s", "5.0 s"]);
});

it("tells no lag while nobody leads of a replica whose log is as long as the dead leader's", () => {
  const [lag, lastLogIndex] = [seconds(6), logIndex(9)];
  const replicas = [
    aReplica(r1, { alive: false, lastLogIndex, status: leading([r2]) }),
    aReplica(r2, { lag, lagEntries: 1, lastLogIndex }),
    aReplica(replicaId(3), { lag, lagEntries: 2, lastLogIndex: logIndex(8) }),
  ];
  const frame = aFrame({ replicas });
  const [, whole, short] = replicas.map((replica) => replicaStory(replica, clusterOf(frame), frame.virtualNow));
  expect(whole).toMatchObject({ lag: "", late: "", unapplied: "1 not applied" });
  expect(short).toMatchObject({ lag: "6.0 s", late: "6.0 s", unapplied: "" });
});
