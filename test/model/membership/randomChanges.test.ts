// Random membership changes during crashes and partitions, in every mode. The listed seeds are regression cases.
import { describe, expect, it } from "vitest";
import type { RngState } from "../../../src/base/rng.ts";
import { millis } from "../../../src/base/units.ts";
import { InlineRun } from "../../../src/model/cluster/inlineRun.ts";
import { copyRun } from "../../../src/model/history/copyRun.ts";
import type { RunConfig } from "../../../src/model/protocol/config/config.ts";
import { caseCount } from "../../support/cases.ts";
import { pick } from "../../support/chaos.ts";
import { findViolationsAtRest, randomMembershipConfig, runMembershipFuzz } from "../../support/membershipFuzzer.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const seeds = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

/** Clients cause most of a run's events, so `test:all` lowers their request rate. */
function sweptConfig(seed: number): RunConfig {
  const config = randomMembershipConfig(seed);
  const perSecond = caseCount(20, 6);
  return { ...config, workload: { ...config.workload, writesPerSecond: perSecond, readsPerSecond: perSecond } };
}

describe("random membership changes", () => {
  it("finish and keep every guarantee", () => {
    let configurations = 0;
    const runs = seeds(caseCount(3_000, 12));
    const faults = runs.flatMap((seed) => {
      const group = runMembershipFuzz(seed, caseCount(30, 12), sweptConfig(seed));
      configurations += group.facts("membersWritten").length;
      return findViolationsAtRest(group).map((fault) => `seed ${seed}: ${fault}`);
    });
    expect(faults).toEqual([]);
    expect(configurations).toBeGreaterThan(4 * runs.length);
  });

  it.each([[170, "ends no newcomer that a log names"]])("seed %i: %s", (seed) => {
    const drawShortWait = (rng: RngState) => millis(pick(rng, [1, 15, 40, 100, 300, 600]));
    expect(findViolationsAtRest(runMembershipFuzz(seed, 30, randomMembershipConfig(seed), drawShortWait))).toEqual([]);
  });

  it("keep a quorum read fresh during the replacement of an only voter", () => {
    expect(findViolationsAtRest(runMembershipFuzz(2_000_010, 30, randomMembershipConfig(2_000_010)))).toEqual([]);
  });

  it("give one hash event by event, in windows, and in a copy made among the changes", () => {
    for (const seed of seeds(caseCount(60, 1))) {
      const { run } = runMembershipFuzz(seed);
      const { commands, now } = run.state;
      let again: Pick<InlineRun, "runUntil" | "applyCommand" | "hash"> = new InlineRun(
        randomMembershipConfig(seed),
        tinyDataset,
        "window",
      );
      for (const [number, { at, ...next }] of commands.entries()) {
        again.runUntil(at);
        again.applyCommand(next);
        if (number === 15 && again instanceof InlineRun) again = copyRun(again, tinyDataset);
      }
      again.runUntil(now);
      expect(again.hash(), `seed ${seed}`).toBe(run.hash());
    }
  });
});
