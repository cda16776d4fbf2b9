// Seed sweeps of the safe modes: synchronous, and quorum with W at least a majority. Raft's five safety properties hold
// after every event, no acknowledged write is lost, and replicas converge after healing. Larger sweeps are in
// test/long.
import { describe, expect, it } from "vitest";
import { caseCount } from "../../support/cases.ts";
import { countTimedOutWrites } from "../../support/requestCounts.ts";
import { RAFT_SAFETY_PROPERTIES, type SeedOutcome, type SweepOptions, sweep } from "../../support/sweep.ts";

const promised = { promised: RAFT_SAFETY_PROPERTIES, keepsWrites: true } as const;

/** Counters that show whether the faults had any effect. */
function countFaultEffects({ watched }: SeedOutcome) {
  const { writesAcknowledged, leaderChanges } = watched.run.state.counters;
  return {
    acknowledged: writesAcknowledged,
    unknown: countTimedOutWrites(watched.run.state),
    leaders: leaderChanges,
    undone: watched.undone,
  };
}

function sweepAndSum(first: number, count: number, options: SweepOptions) {
  const sum = { acknowledged: 0, unknown: 0, leaders: 0, undone: 0 };
  for (const met of sweep(first, count, options, countFaultEffects)) {
    sum.acknowledged += met.acknowledged;
    sum.unknown += met.unknown;
    sum.leaders += met.leaders;
    sum.undone += met.undone;
  }
  return sum;
}

describe("safe modes under crashes, partitions, cuts, loss, duplication and reordering", () => {
  it("quorum with W = majority keeps every guarantee", () => {
    const seeds = caseCount(300, 5);
    const sum = sweepAndSum(1_000, seeds, { ...promised, cluster: { mode: "quorum" } });
    // The sweep is meaningful only if it caused elections, lost replies and log repairs.
    expect(sum.acknowledged).toBeGreaterThan(seeds * 16);
    expect(sum.leaders).toBeGreaterThan(seeds * 1.3);
    expect(sum.unknown).toBeGreaterThan(seeds / 3);
    expect(sum.undone).toBeGreaterThan(seeds / 6);
  });

  it("quorum with W = N keeps every guarantee", () => {
    const seeds = caseCount(60, 2);
    const sum = sweepAndSum(2_000, seeds, {
      ...promised,
      cluster: { mode: "quorum", writeQuorum: 3, replicaCount: 3 },
    });
    expect(sum.acknowledged).toBeGreaterThan(seeds * 8);
  });

  it("synchronous keeps every guarantee", () => {
    const seeds = caseCount(80, 2);
    const sum = sweepAndSum(3_000, seeds, { ...promised, cluster: { mode: "synchronous" } });
    expect(sum.acknowledged).toBeGreaterThan(seeds * 12);
  });

  it("switching between quorum and synchronous breaks none", () => {
    sweepAndSum(4_000, caseCount(40, 3), {
      ...promised,
      cluster: { mode: "quorum" },
      modes: ["quorum", "synchronous"],
    });
  });

  it("pre-vote and check-quorum break none", () => {
    const rules = { preVote: true, checkQuorum: true };
    sweepAndSum(5_000, caseCount(40, 3), { ...promised, cluster: { mode: "quorum" }, rules });
  });
});
