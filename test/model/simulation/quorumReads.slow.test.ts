// Quorum reads (Charapko, Ailijiang, Demirbas 2019) miss no acknowledged write if W is at least a majority, W + R > N,
// and the read waits for logged entries to be applied. Without that wait, some seed misses a write.
import { describe, expect, it } from "vitest";
import { caseCount } from "../../support/cases.ts";
import { clientFiguresOf } from "../../support/requestCounts.ts";
import { RAFT_SAFETY_PROPERTIES, type SeedOutcome, type SweepOptions, sweep } from "../../support/sweep.ts";

const workload = { writesPerSecond: 40, readsPerSecond: 40, searchesPerSecond: 10 };

function readsOf({ seed, watched }: SeedOutcome) {
  const { reads, searches } = clientFiguresOf(watched.run.state);
  return { seed, served: reads.succeeded + searches.succeeded, missed: watched.missedRead };
}

function sweepReads(first: number, count: number, options: Pick<SweepOptions, "cluster" | "rules" | "promised">) {
  const { cluster, ...others } = options;
  return sweep(
    first,
    count,
    { ...others, cluster: { readPolicy: "quorum", ...cluster }, workload, keepsWrites: true },
    readsOf,
  );
}

describe("quorum reads under random faults", () => {
  it("with the wait miss no acknowledged write", () => {
    const seeds = caseCount(80, 3);
    const outcomes = sweepReads(10_000, seeds, {
      cluster: { mode: "quorum" },
      promised: [...RAFT_SAFETY_PROPERTIES, "QuorumReads"],
    });
    expect(outcomes.reduce((sum, { served }) => sum + served, 0)).toBeGreaterThan(seeds * 50);
  });

  it("with W = N and R = 1 miss none either", () => {
    const cluster = { mode: "quorum", replicaCount: 3, writeQuorum: 3, readQuorum: 1 } as const;
    sweepReads(11_000, caseCount(20, 2), { cluster, promised: [...RAFT_SAFETY_PROPERTIES, "QuorumReads"] });
  });

  it("without the wait W + R > N is not enough", () => {
    const rules = { quorumReadWaits: false };
    const outcomes = sweepReads(12_000, 20, { cluster: { mode: "quorum" }, rules, promised: RAFT_SAFETY_PROPERTIES });
    expect(outcomes.filter(({ missed }) => missed !== undefined).length).toBeGreaterThan(0);
  });
});
