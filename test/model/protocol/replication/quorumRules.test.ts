// Compares the predictions of the quorum rules with real runs.
import { describe, expect, it } from "vitest";
import { replicaIds } from "../../../../src/base/ids.ts";
import {
  canSustainWrites,
  meetsQuorum,
  quorumRulesOf,
  tallyQuorum,
} from "../../../../src/model/protocol/replication/quorumRules.ts";
import { countRequiredReplicas } from "../../../../src/model/protocol/replication/quorumSizes.ts";
import { caseCount, isLongSuite } from "../../../support/cases.ts";
import { r1, r2, r3, r4, r5 } from "../../../support/frameBuilders.ts";
import {
  buildCluster,
  listDistinctPartitions,
  listPartitions,
  listSettings,
  runPartition,
} from "../../../support/partitionRuns.ts";

it("enumerates every partition of three to five replicas", () => {
  expect([3, 4, 5].map((size) => listPartitions(replicaIds(size)).length)).toEqual([5, 15, 52]);
  expect([3, 4, 5].map((size) => listDistinctPartitions(buildCluster(size, {})).length)).toEqual([4, 7, 12]);
});

describe.each([3, 4, 5].slice(0, caseCount(3, 2)))("with %i replicas", (size) => {
  const ids = replicaIds(size);
  const families = listSettings(size);

  it.each(Object.entries(families))("predicts who leads, reads and writes in a partition: %s", (_, family) => {
    for (const settings of family) {
      const cluster = buildCluster(size, settings);
      const rules = quorumRulesOf(cluster);
      const isLed = cluster.mode !== "leaderless";
      for (const sides of isLongSuite ? listPartitions(ids) : listDistinctPartitions(cluster)) {
        const { leaders, reading, searching, writing } = runPartition(cluster, sides);
        for (const side of sides) {
          const leader = side.find((id) => leaders.includes(id));
          // A follower redirects the requests that it cannot serve to its leader.
          const readers = side.filter((id) => rules.canRead(leader ?? id, side, leader));
          const writers = side.filter((id) => writing.includes(id));
          expect(
            {
              hasLeader:
                isLed && (side.includes(r1) ? rules.canKeepLeading(side) : meetsQuorum(rules.electionQuorum(), side)),
              canWrite: canSustainWrites(rules, side, cluster.initialLeader),
              writers:
                isLed && leader === undefined ? [] : side.filter((id) => rules.canAcknowledge(leader ?? id, side)),
              readers,
              searchers: readers,
            },
            JSON.stringify({ side, sides, settings }),
          ).toEqual({
            hasLeader: leader !== undefined,
            canWrite: writers.length > 0,
            writers,
            readers: side.filter((id) => reading.includes(id)),
            searchers: side.filter((id) => searching.includes(id)),
          });
        }
      }
    }
  });

  it("counts as many required replicas as the smallest set that can fail over", () => {
    for (const settings of Object.values(families).flat()) {
      const cluster = buildCluster(size, settings);
      const smallest = ids.find((count) => quorumRulesOf(cluster).canFailOver(r1, ids.slice(0, count)));
      expect(countRequiredReplicas(cluster), JSON.stringify(settings)).toBe(smallest);
    }
  });
});

it.each([[[r3]], [[r2, r3]]])("predicts writes while the disks of %j refuse them", (refusing) => {
  const ids = replicaIds(3);
  const storing = ids.filter((id) => !refusing.includes(id));
  for (const settings of Object.values(listSettings(3)).flat()) {
    const cluster = buildCluster(3, settings);
    const rules = quorumRulesOf(cluster);
    if (!rules.canKeepLeading(storing)) continue;
    const predicted = ids.filter((id) => rules.canAcknowledge(cluster.initialLeader ?? id, ids, storing));
    expect(predicted, JSON.stringify(settings)).toEqual(runPartition(cluster, [ids], refusing).writing);
  }
});

it("lets followers answer only under the read policies that allow it", () => {
  const policies = ["any", "session", "monotonic", "bounded", "leader", "linearizable", "quorum"] as const;
  expect(
    policies.filter((readPolicy) => !quorumRulesOf(buildCluster(3, { readPolicy })).canRead(r2, [r1, r2], r1)),
  ).toEqual(["leader", "linearizable"]);
});

describe("during a membership change", () => {
  const joint = { voters: [r3, r4, r5], outgoing: [r1, r2, r3], learners: [] };

  it("needs a quorum of both the old and the new voters, and tallies the weaker one", () => {
    const rules = quorumRulesOf(buildCluster(3, {}), joint);
    expect([joint.voters, joint.outgoing, [r2, r3, r4]].map((side) => rules.canFailOver(r3, side))).toEqual([
      false,
      false,
      true,
    ]);
    expect(tallyQuorum(rules.electionQuorum(), joint.voters)).toEqual({
      electorate: joint.outgoing,
      needed: 2,
      count: 1,
    });
  });

  it("needs a majority even in asynchronous mode, until the change commits", () => {
    const cluster = buildCluster(3, { mode: "asynchronous" });
    expect(
      [true, false].map((isChanging) => quorumRulesOf(cluster, joint, { isChanging }).canAcknowledge(r3, [r3])),
    ).toEqual([false, true]);
  });

  it("waits for a joining replica only in a leaderless cluster", () => {
    const members = { voters: [r1, r2, r3], learners: [r4] };
    const modes = ["quorum", "leaderless"] as const;
    expect(
      modes.map((mode) => quorumRulesOf(buildCluster(3, { mode }), members).canAcknowledge(r1, members.voters)),
    ).toEqual([true, false]);
  });
});
