// Clusters without a leader under random faults: what is promised holds in every seed, and without each switch some seed breaks.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import type { VerdictName } from "../../../src/model/protocol/verdict.ts";
import { cases } from "../../support/cases.ts";
import { areEqual, brokenPromises, type PeerParts, peerRun, whatBroke } from "../../support/peerSweep.ts";

const SEEDS = Array.from({ length: cases(500, 10) }, (_, at) => at + 1);
/** In so many parts, so that each has time on a busy machine. */
const PARTS = Array.from({ length: 10 }, (_, part) => part);

/** The first seed of some tens from `from` on in which `name` breaks; undefined where it breaks in none. */
function firstBreak(name: VerdictName, from: number, parts: Omit<PeerParts, "seed">): number | undefined {
  const seeds = Array.from({ length: 80 }, (_, at) => from + at);
  return seeds.find((seed) => whatBroke(peerRun({ ...parts, seed })).includes(name));
}

describe("a cluster without a leader", () => {
  it.each(PARTS)("keeps what it promises, and all replicas become equal once they are left alone: %i of 10", (part) => {
    const wrong: string[] = [];
    for (const seed of SEEDS.filter((one) => one % PARTS.length === part)) {
      const isBlocking = seed % 3 === 0;
      const asks = seed % 7 === 0;
      const end = peerRun({
        seed,
        leaderless: { readRepair: isBlocking ? "blocking" : "background", askBeforeWriting: asks },
        ...(asks ? { wrongClock: seconds(2) } : {}),
      });
      if (!areEqual(end)) wrong.push(`seed ${seed}: replicas differ`);
      for (const name of brokenPromises(end)) wrong.push(`seed ${seed}: ${name}`);
    }
    expect(wrong).toEqual([]);
  });

  // Each search begins shortly before a seed that shows it.
  it.each<[string, VerdictName, number, Omit<PeerParts, "seed">]>([
    ["quorums that do not overlap", "FreshReads", 1, { cluster: { readQuorum: 1, writeQuorum: 1 } }],
    ["a wrong clock", "AcknowledgedWritesKept", 1, { wrongClock: seconds(2) }],
    [
      "reads that repair nothing",
      "MonotonicReads",
      276,
      { leaderless: { readRepair: "off", hintedHandoff: false, antiEntropy: false } },
    ],
  ])("is caught with %s", (_, name, from, parts) => {
    expect(firstBreak(name, from, parts)).toBeDefined();
  });

  it("answers searches with what is true where reads are fresh and results are confirmed", () => {
    let rightAnswers = 0;
    const wrongIn = (seed: number, confirmNeighbours: boolean) => {
      const { monitor } = peerRun({ seed, leaderless: { confirmNeighbours }, searchesPerSecond: 60 });
      const { right, outdated, missing, ghost } = present(monitor.customers, "customers").counts;
      rightAnswers += right;
      return outdated + missing + ghost;
    };
    const seeds = SEEDS.slice(0, cases(60, 2));
    expect(seeds.filter((seed) => wrongIn(seed, true) > 0)).toEqual([]);
    expect(rightAnswers).toBeGreaterThan(cases(1_000, 100));
    expect(seeds.some((seed) => wrongIn(seed, false) > 0)).toBe(true);
  });

  it("stays apart without anti-entropy and kept writes", () => {
    const off = { antiEntropy: false, hintedHandoff: false, readRepair: "off" } as const;
    expect(SEEDS.slice(0, 20).some((seed) => !areEqual(peerRun({ seed, leaderless: off })))).toBe(true);
  });
});
