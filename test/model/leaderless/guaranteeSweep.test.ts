// A leaderless cluster keeps its guarantees under random faults, and disabling any safeguard makes some seed violate
// one.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { seconds } from "../../../src/base/units.ts";
import type { VerdictName } from "../../../src/model/protocol/guarantees/verdict.ts";
import { caseCount } from "../../support/cases.ts";
import {
  areReplicasEqual,
  type LeaderlessRunOptions,
  listViolatedGuarantees,
  listViolatedProperties,
  runLeaderlessWithFaults,
} from "../../support/leaderlessRuns.ts";

const SEEDS = Array.from({ length: caseCount(500, 10) }, (_, at) => at + 1);
/** The seeds are split into batches so that no test times out on a busy machine. */
const PARTS = Array.from({ length: 10 }, (_, part) => part);

/** The first of 80 seeds, starting at `from`, that violates the guarantee `name`. */
function findViolatingSeed(
  name: VerdictName,
  from: number,
  parts: Omit<LeaderlessRunOptions, "seed">,
): number | undefined {
  const seeds = Array.from({ length: 80 }, (_, at) => from + at);
  return seeds.find((seed) =>
    listViolatedProperties(runLeaderlessWithFaults({ ...parts, seed, hasShortWaits: true })).includes(name),
  );
}

describe("a leaderless cluster", () => {
  it.each(PARTS)("keeps its guarantees and converges (batch %i of 10)", (part) => {
    const wrong: string[] = [];
    for (const seed of SEEDS.filter((one) => one % PARTS.length === part)) {
      const isBlocking = seed % 3 === 0;
      const asks = seed % 7 === 0;
      const end = runLeaderlessWithFaults({
        seed,
        leaderless: { readRepair: isBlocking ? "blocking" : "background", askBeforeWriting: asks },
        ...(asks ? { wrongClock: seconds(2) } : {}),
      });
      if (!areReplicasEqual(end)) wrong.push(`seed ${seed}: replicas differ`);
      for (const name of listViolatedGuarantees(end)) wrong.push(`seed ${seed}: ${name}`);
    }
    expect(wrong).toEqual([]);
  });

  // Each search starts just before a seed known to cause the violation.
  it.each<[string, VerdictName, number, Omit<LeaderlessRunOptions, "seed">]>([
    ["quorums that do not overlap", "FreshReads", 1, { cluster: { readQuorum: 1, writeQuorum: 1 } }],
    ["a wrong clock", "AcknowledgedWritesKept", 1, { wrongClock: seconds(2) }],
    [
      "reads that repair nothing",
      "MonotonicReads",
      276,
      { leaderless: { readRepair: "off", hintedHandoff: false, antiEntropy: false } },
    ],
  ])("violates a guarantee with %s", (_, name, from, parts) => {
    expect(findViolatingSeed(name, from, parts)).toBeDefined();
  });

  it("returns correct search results with overlapping quorums and confirmed neighbours", () => {
    let rightAnswers = 0;
    const wrongIn = (seed: number, confirmNeighbours: boolean) => {
      const { monitor } = runLeaderlessWithFaults({ seed, leaderless: { confirmNeighbours }, searchesPerSecond: 60 });
      const { right, outdated, missing, ghost } = assertDefined(monitor.answerCounts, "customers").counts;
      rightAnswers += right;
      return outdated + missing + ghost;
    };
    const seeds = SEEDS.slice(0, caseCount(60, 2));
    expect(seeds.filter((seed) => wrongIn(seed, true) > 0)).toEqual([]);
    expect(rightAnswers).toBeGreaterThan(caseCount(1_000, 100));
    expect(seeds.some((seed) => wrongIn(seed, false) > 0)).toBe(true);
  });

  it("can stay divergent without anti-entropy, hinted handoff and read repair", () => {
    const off = { antiEntropy: false, hintedHandoff: false, readRepair: "off" } as const;
    expect(
      SEEDS.slice(0, 20).some((seed) => !areReplicasEqual(runLeaderlessWithFaults({ seed, leaderless: off }))),
    ).toBe(true);
  });
});
