// With regional quorums, "Why?" suggests only quorum sizes that a region can provide.
import { expect, it } from "vitest";
import { clientId, replicaId } from "../../../src/base/ids.ts";
import { seconds, ZERO } from "../../../src/base/units.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { explain } from "../../../src/model/history/explain.ts";
import type { Reason } from "../../../src/model/protocol/events/chronicle.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../support/leaderlessRuns.ts";
import { recordChronicle } from "../../support/recordChronicle.ts";

/**
 * Partitions the replicas `apart` and their clients from the rest. Returns the values that the explanations say W + R
 * must exceed.
 */
function neededSums(quorum: number, apart: readonly number[]): ReadonlySet<number> {
  const config = leaderlessTestConfig({ seed: 1 });
  const east = [1, 2, 3].map(replicaId);
  const west = [4, 5, 6].map(replicaId);
  const group = [...apart.map(replicaId), ...apart.map(clientId)];
  const cluster = {
    ...config.cluster,
    ...{ replicaCount: 6, writeQuorum: quorum, readQuorum: quorum },
    regions: [
      { name: "east", replicas: east },
      { name: "west", replicas: west },
    ],
    leaderless: { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const,
  };
  const workload = { ...config.workload, clients: 6 };
  const commands = [{ at: seconds(1), command: { kind: "partition", groups: [group] } as const }];
  const inputs = { config: { ...config, cluster, workload }, commands };
  const chronicle = recordChronicle(new Timeline(inputs, CONTENDED_DATASET), {
    from: ZERO,
    to: seconds(3),
    limit: 1_000_000,
  });
  const sums = new Set<number>();
  const note = ({ claim, causes }: Reason) => {
    const remedies = claim.kind === "remedies" ? claim.remedies : [];
    for (const remedy of remedies) if (remedy.kind === "overlap") sums.add(remedy.replicas);
    causes.forEach(note);
  };
  for (const { at, fact, sequence } of chronicle.events.flatMap(({ facts }) => facts)) {
    const why = fact.kind === "answered" ? explain(chronicle, { kind: "fact", at, sequence }) : undefined;
    if (why !== undefined) note(why.explanation.reason);
  }
  return sums;
}

it("asks for no W and R that a region cannot give", () => {
  expect([...neededSums(1, [4])]).toEqual([3]);
  expect([...neededSums(2, [4, 5, 6])]).toEqual([]);
});
