// Each remedy that "Why?" suggests is a valid setting, and prevents the problem under the same faults.

import { describe, expect, it } from "vitest";
import { clientId, type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { randomIntBelow, rngStream, StreamKind } from "../../../src/base/rng.ts";
import { millis, seconds, ZERO } from "../../../src/base/units.ts";
import { whyNotGuaranteedLeaderless } from "../../../src/model/checkers/leaderlessGuarantees.ts";
import { Timeline } from "../../../src/model/history/checkpointTimeline.ts";
import { explain } from "../../../src/model/history/explain.ts";
import { quorumReplicasFor, readRemedies } from "../../../src/model/history/leaderlessRemedies.ts";
import type { TimedCommand } from "../../../src/model/protocol/commands.ts";
import type { ClusterConfig } from "../../../src/model/protocol/config/config.ts";
import { leaderlessConfigOf, tooSmallRegion } from "../../../src/model/protocol/config/effectiveConfig.ts";
import type { Reason } from "../../../src/model/protocol/events/chronicle.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless/leaderless.ts";
import type { Remedy } from "../../../src/model/protocol/leaderless/leaderlessChronicle.ts";
import { caseCount } from "../../support/cases.ts";
import { CONTENDED_DATASET, leaderlessTestConfig } from "../../support/leaderlessRuns.ts";
import { recordChronicle } from "../../support/recordChronicle.ts";

const SEEDS = [1, 2].slice(0, caseCount(2, 1));
const REPLICAS = 6;

interface Case {
  readonly seed: number;
  readonly cluster: ClusterConfig;
}

function clusterOf(parts: Partial<ClusterConfig>): ClusterConfig {
  return { ...leaderlessTestConfig({ seed: 1 }).cluster, replicaCount: REPLICAS, ...parts };
}

function regional(sizes: readonly number[], quorum: number): ClusterConfig {
  let next = 1;
  const regions = sizes.map((size, at) => {
    const replicas = Array.from({ length: size }, (_, of): ReplicaId => replicaId(next + of));
    next += size;
    return { name: `region ${at}`, replicas };
  });
  const leaderless = { ...DEFAULT_LEADERLESS, quorumOf: "region" } as const;
  return clusterOf({ writeQuorum: quorum, readQuorum: quorum, regions, leaderless });
}

/** Four seeded partitions. */
function faultsFor({ seed }: Case): readonly TimedCommand[] {
  const rng = rngStream(seed, StreamKind.faults, 1);
  return Array.from({ length: 4 }, (_, round) => {
    const cut = replicaIds(REPLICAS).filter(() => randomIntBelow(rng, 2) === 0);
    const groups = [[...cut, ...cut.map((id) => clientId(id))]];
    return { at: millis(400 + round * 500), command: { kind: "partition", groups } };
  });
}

/** Whether W and R are valid for this cluster. */
function isPossible(cluster: ClusterConfig): boolean {
  const { writeQuorum, readQuorum, replicaCount } = cluster;
  return tooSmallRegion(cluster) === undefined && Math.max(writeQuorum, readQuorum) <= replicaCount;
}

/** The distinct remedies suggested for a run's stale answers. */
function adviceIn(one: Case): ReadonlyMap<string, Remedy> {
  const { workload, ...config } = leaderlessTestConfig({ seed: one.seed });
  const inputs = {
    config: { ...config, cluster: one.cluster, workload: { ...workload, clients: REPLICAS } },
    commands: faultsFor(one),
  };
  const chronicle = recordChronicle(new Timeline(inputs, CONTENDED_DATASET), {
    from: ZERO,
    to: seconds(2.5),
    limit: 1_000_000,
  });
  const advice = new Map<string, Remedy>();
  const note = ({ claim, causes }: Reason) => {
    for (const remedy of claim.kind === "remedies" ? claim.remedies : []) advice.set(JSON.stringify(remedy), remedy);
    causes.forEach(note);
  };
  for (const { at, fact, sequence } of chronicle.events.flatMap(({ facts }) => facts)) {
    if (fact.kind !== "answered") continue;
    const why = explain(chronicle, { kind: "fact", at, sequence });
    if (why !== undefined) note(why.explanation.reason);
  }
  return advice;
}

/** The smallest equal W and R whose sum exceeds `replicas`. */
function overlappingQuorums(replicas: number): Pick<ClusterConfig, "writeQuorum" | "readQuorum"> {
  const quorum = Math.floor(replicas / 2) + 1;
  return { writeQuorum: quorum, readQuorum: quorum };
}

/** The same case with the remedy applied. */
function applyRemedy(one: Case, remedy: Remedy): Case {
  const { cluster } = one;
  const change = (parts: Partial<ClusterConfig>) => ({ ...one, cluster: { ...cluster, ...parts } });
  const leaderless = leaderlessConfigOf(cluster);
  switch (remedy.kind) {
    case "overlap":
      return change(overlappingQuorums(remedy.replicas));
    case "strictQuorum":
      return change({ leaderless: { ...leaderless, sloppyQuorum: false } });
    case "blockingRepair": {
      const wide = remedy.replicas === undefined ? {} : overlappingQuorums(remedy.replicas);
      return change({ ...wide, leaderless: { ...leaderless, readRepair: "blocking" } });
    }
  }
}

const unrepaired = { ...DEFAULT_LEADERLESS, readRepair: "off" } as const;

describe("a suggested remedy", () => {
  const troubles: [string, ClusterConfig, readonly Remedy["kind"][]][] = [
    ["low W", clusterOf({ writeQuorum: 1, readQuorum: 1, leaderless: unrepaired }), ["overlap"]],
    ["low W in two regions", regional([3, 3], 1), ["overlap"]],
    ["low W in a small region and a large one", regional([4, 2], 1), ["overlap"]],
  ];

  it.each(troubles.slice(0, caseCount(3, 1)))(
    "under %s is valid and is not suggested again once applied",
    (_, cluster, kinds) => {
      const given = new Set<Remedy["kind"]>();
      for (const seed of SEEDS) {
        const one: Case = { seed, cluster };
        for (const remedy of adviceIn(one).values()) {
          given.add(remedy.kind);
          const next = applyRemedy(one, remedy);
          expect(isPossible(next.cluster)).toBe(true);
          expect([...adviceIn(next).values()].map(({ kind }) => kind)).not.toContain(remedy.kind);
        }
      }
      expect([...given].sort()).toEqual(kinds);
    },
  );

  const calm = { storage: "", clocks: "", absence: "", blindness: "" };
  const settings = [
    [3, 3],
    [4, 2],
    [2, 2, 2],
  ].flatMap((sizes) =>
    [1, 2].flatMap((quorum) =>
      (["all", "region"] as const).flatMap((quorumOf) =>
        (["off", "blocking"] as const).map((readRepair) => {
          const cluster = regional(sizes, quorum);
          return { ...cluster, leaderless: { ...DEFAULT_LEADERLESS, quorumOf, readRepair } };
        }),
      ),
    ),
  );

  it("restores the guarantee from any initial settings", () => {
    const [r1, r2] = [replicaId(1), replicaId(2)];
    let advised = 0;
    for (const cluster of settings) {
      const one: Case = { seed: 1, cluster };
      const sessions = cluster.leaderless.quorumOf === "all" ? "" : "InRegion";
      for (const wasRead of [false, true]) {
        for (const remedy of readRemedies(cluster, r1, {
          sourceReplica: r2,
          wasRead,
          writeQuorum: cluster.writeQuorum,
        })) {
          advised += 1;
          const next = applyRemedy(one, remedy).cluster;
          expect(isPossible(next)).toBe(true);
          const isSmall =
            quorumReplicasFor(next, r1).length < Math.max(...next.regions.map(({ replicas }) => replicas.length));
          if (isSmall) continue;
          const name = `${wasRead ? "MonotonicReads" : "FreshReads"}${sessions}` as const;
          expect(whyNotGuaranteedLeaderless(name, next, calm)).toBe("");
        }
      }
    }
    expect(advised).toBeGreaterThan(settings.length);
  });
});
