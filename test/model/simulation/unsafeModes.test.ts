// Seed sweeps with W below a majority. Raft's first three safety properties still hold, rollbacks restore the right
// items, and replicas converge. Some seeds must lose acknowledged writes, or the simulator would overstate these modes'
// safety.
import { describe, expect, it } from "vitest";
import { monitorOf } from "../../../src/model/observers/monitor.ts";
import { caseCount } from "../../support/cases.ts";
import { HOLDS_IN_EVERY_MODE, type SeedOutcome, sweep } from "../../support/sweep.ts";

const promised = { promised: HOLDS_IN_EVERY_MODE, keepsWrites: false } as const;

function lostWrites({ seed, watched }: SeedOutcome) {
  return { seed, lost: monitorOf(watched.run.state).lostWrites, undone: watched.undone };
}

function seedsThatLose(outcomes: readonly { readonly seed: number; readonly lost: number }[]) {
  return outcomes.filter(({ lost }) => lost > 0).map(({ seed }) => seed);
}

describe("below a majority", () => {
  it("asynchronous keeps its guarantees but loses acknowledged writes", () => {
    const seeds = caseCount(80, 12);
    const outcomes = sweep(6_000, seeds, { ...promised, cluster: { mode: "asynchronous" } }, lostWrites);
    expect(seedsThatLose(outcomes).length).toBeGreaterThan(seeds / 8);
    expect(outcomes.reduce((sum, { undone }) => sum + undone, 0)).toBeGreaterThan(seeds / 4);
  });

  it("quorum with W = 2 of 5 keeps its guarantees but loses acknowledged writes", () => {
    const cluster = { mode: "quorum", writeQuorum: 2, replicaCount: 5 } as const;
    const outcomes = sweep(7_000, caseCount(60, 6), { ...promised, cluster }, lostWrites);
    expect(seedsThatLose(outcomes).length).toBeGreaterThan(0);
  });

  it("switching through all modes while running breaks none of the three", () => {
    const modes = ["asynchronous", "quorum", "synchronous"] as const;
    const outcomes = sweep(8_000, caseCount(60, 12), { ...promised, cluster: { mode: "quorum" }, modes }, lostWrites);
    expect(seedsThatLose(outcomes).length).toBeGreaterThan(0);
  });

  it("synchronous that degrades is as safe as asynchronous, no more", () => {
    const cluster = { mode: "synchronous", synchronousDegrades: true } as const;
    const outcomes = sweep(9_000, caseCount(40, 5), { ...promised, cluster }, lostWrites);
    expect(seedsThatLose(outcomes).length).toBeGreaterThan(0);
  });
});
