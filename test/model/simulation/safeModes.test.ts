// Seed sweeps where safety is promised: quorum with W >= majority, synchronous, and switching between the two. After
// every event of every seed all five properties of Raft's figure 3 hold, no acknowledged write is ever lost, and after
// healing everybody agrees. Thousands more run under test/long.
import { describe, expect, it } from "vitest";
import { cases } from "../../support/cases.ts";
import { ALL_FIVE, type Outcome, type SweepOptions, sweep } from "../../support/sweep.ts";

const promised = { promised: ALL_FIVE, keepsWrites: true } as const;

/** What shows that a sweep has met some trouble. */
function troubleMet({ watched }: Outcome) {
  const { writesAcknowledged, writesUnknown, leaderChanges } = watched.run.state.counters;
  return { acknowledged: writesAcknowledged, unknown: writesUnknown, leaders: leaderChanges, undone: watched.undone };
}

function sweepAndSum(first: number, count: number, options: SweepOptions) {
  const sum = { acknowledged: 0, unknown: 0, leaders: 0, undone: 0 };
  for (const met of sweep(first, count, options, troubleMet)) {
    sum.acknowledged += met.acknowledged;
    sum.unknown += met.unknown;
    sum.leaders += met.leaders;
    sum.undone += met.undone;
  }
  return sum;
}

describe("safe modes under crashes, partitions, cuts, loss, duplication and reordering", () => {
  it("quorum with W = majority keeps every promise", () => {
    const seeds = cases(300, 5);
    const sum = sweepAndSum(1_000, seeds, { ...promised, cluster: { mode: "quorum" } });
    // The sweep is worth something only if there was trouble: elections, lost answers, logs that had to be repaired.
    expect(sum.acknowledged).toBeGreaterThan(seeds * 16);
    expect(sum.leaders).toBeGreaterThan(seeds * 1.3);
    expect(sum.unknown).toBeGreaterThan(seeds / 3);
    expect(sum.undone).toBeGreaterThan(seeds / 6);
  });

  it("quorum with W = N keeps every promise", () => {
    const seeds = cases(60, 2);
    const sum = sweepAndSum(2_000, seeds, {
      ...promised,
      cluster: { mode: "quorum", writeQuorum: 3, replicaCount: 3 },
    });
    expect(sum.acknowledged).toBeGreaterThan(seeds * 8);
  });

  it("synchronous keeps every promise", () => {
    const seeds = cases(80, 2);
    const sum = sweepAndSum(3_000, seeds, { ...promised, cluster: { mode: "synchronous" } });
    expect(sum.acknowledged).toBeGreaterThan(seeds * 12);
  });

  it("switching between quorum and synchronous breaks none", () => {
    sweepAndSum(4_000, cases(40, 3), { ...promised, cluster: { mode: "quorum" }, modes: ["quorum", "synchronous"] });
  });

  it("pre-vote and check-quorum break none", () => {
    const rules = { preVote: true, checkQuorum: true };
    sweepAndSum(5_000, cases(40, 3), { ...promised, cluster: { mode: "quorum" }, rules });
  });
});
