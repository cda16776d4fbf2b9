import { expect, it } from "vitest";
import { measureQuorumHealth } from "../../../src/model/cluster/quorumHealth.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { r1, r2, r3 } from "../../support/frameBuilders.ts";
import { aCluster, TestCluster } from "../../support/testCluster.ts";

it("counts connected voters from the leader, unless the leader has lost its majority", () => {
  const { watched } = aCluster({ replicas: 3, seed: 1 }).withLeader(r1);
  for (const to of [r2, r3]) {
    watched.command({ kind: "cut", from: r1, to });
    expect(measureQuorumHealth(watched.run.state)).toEqual({ voterCount: 3, connectedVoters: 2, requiredVoters: 2 });
  }
});

it.each([
  ["lastWrite", 1],
  ["siblings", 2],
] as const)("needs R replicas only if writes read first (%s)", (conflictRule, needed) => {
  const cluster = { mode: "leaderless", writeQuorum: 1, leaderless: { ...DEFAULT_LEADERLESS, conflictRule } } as const;
  const { watched } = new TestCluster({ replicas: 3, seed: 1, cluster });
  expect(measureQuorumHealth(watched.run.state).requiredVoters).toBe(needed);
});
