// Checks the claims of the partition dialogs against the quorum rules, which are in turn tested against real runs.
import { describe, expect, it } from "vitest";
import { clientId, replicaIds } from "../../../../../src/base/ids.ts";
import type { ClusterConfig } from "../../../../../src/model/protocol/config/config.ts";
import {
  canSustainWrites,
  meetsQuorum,
  quorumRulesOf,
} from "../../../../../src/model/protocol/replication/quorumRules.ts";
import type { ReplicaFrame } from "../../../../../src/model/protocol/replication/replicaFrame.ts";
import { extractFrameState } from "../../../../../src/view/store/applyFrame.ts";
import { createEmptyRunState, type ReplicaSummary } from "../../../../../src/view/store/runState.ts";
import {
  describePartitionSide,
  findWritableShards,
} from "../../../../../src/view/ui/shell/partition/partitionOutlook.ts";
import { aFrame, aReplica, r1, r2, r3 } from "../../../../support/frameBuilders.ts";
import { buildCluster, listPartitions, listSettings, runPartition } from "../../../../support/partitionRuns.ts";

const c1 = clientId(1);

function buildReplicas({ replicaCount, initialLeader }: ClusterConfig): readonly ReplicaFrame[] {
  return replicaIds(replicaCount).map((id) =>
    aReplica(id, { status: { role: id === initialLeader ? "leader" : "follower" } }),
  );
}

function summarize(cluster: ClusterConfig): readonly ReplicaSummary[] {
  return extractFrameState(createEmptyRunState(), aFrame({ replicas: buildReplicas(cluster) })).replicas;
}

it.each([3, 4, 5])("agrees with the quorum rules on every side of %i replicas", (size) => {
  const sides = new Map(
    listPartitions(replicaIds(size))
      .flat()
      .map((side) => [side.join(), side]),
  );
  for (const settings of Object.values(listSettings(size)).flat()) {
    const cluster = buildCluster(size, settings);
    const [rules, summaries] = [quorumRulesOf(cluster), summarize(cluster)];
    const replicas = buildReplicas(cluster).map((one) => ({
      ...one,
      machine: one.replicaId,
      membership: "voter" as const,
    }));
    const isLed = cluster.mode !== "leaderless";
    for (const side of sides.values()) {
      const sentence = describePartitionSide([...side, c1], cluster, summaries);
      const writes = canSustainWrites(rules, side, cluster.initialLeader);
      expect(
        {
          writes: /can write|and acknowledge writes|still acknowledges/.test(sentence),
          elects: /can elect/.test(sentence),
          searches: /can (write and )?search/.test(sentence),
          shards: findWritableShards(cluster, [{ replicas }], side),
        },
        `${sentence} ${JSON.stringify(settings)}`,
      ).toEqual({
        writes,
        elects: isLed && meetsQuorum(rules.electionQuorum(), side),
        searches: !isLed && side.some((id) => rules.canRead(id, side)),
        shards: writes ? ["A"] : [],
      });
    }
  }
});

describe("an isolated synchronous leader that may degrade", () => {
  const degrading = buildCluster(3, { mode: "synchronous", synchronousDegrades: true });

  it.each([
    [false, "but r1 still acknowledges writes in degraded mode"],
    [true, "and r1 will step down, so writes stop"],
  ])("does what the dialog says (checkQuorum: %s)", (checkQuorum, outlook) => {
    const cluster = { ...degrading, rules: { ...degrading.rules, checkQuorum } };
    expect(describePartitionSide([r1, c1], cluster, summarize(cluster))).toBe(
      `The side with r1 and client c1 (1 of 3 replicas) cannot elect a leader, ${outlook}.`,
    );
    expect(runPartition(cluster, [[r1], [r2, r3]]).writing.includes(r1)).toBe(!checkQuorum);
  });
});

it.each([
  [
    { paused: true },
    "The side with r1 and r2 (1 of 3 replicas, r2 not responding) can neither elect a leader nor acknowledge writes.",
  ],
  [
    { refusesWrites: true },
    "The side with r1 and r2 (2 of 3 replicas, r2 refusing writes) can elect a leader, but a write needs 2 replicas.",
  ],
])("does not count on a replica with the fault %j", (fault, sentence) => {
  const cluster = buildCluster(3, {});
  const replicas = summarize(cluster).map((one) =>
    one.replicaId === r2 ? { ...one, conditions: { ...one.conditions, ...fault } } : one,
  );
  expect(describePartitionSide([r1, r2], cluster, replicas)).toBe(sentence);
});
