// Members change among crashes and cuts, in every mode. The seeds that are named once broke something.
import { describe, expect, it } from "vitest";
import { InlineRun } from "../../../src/model/cluster/inline.ts";
import { copyRun } from "../../../src/model/history/sharing.ts";
import type { RunConfig } from "../../../src/model/protocol/config.ts";
import { cases } from "../../support/cases.ts";
import { changingConfig, changingRun, faultsAtRest } from "../../support/changingMembers.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";

const seeds = (count: number) => Array.from({ length: count }, (_, at) => at + 1);

/** Clients make most of a run's events: every commit has them ask less often. */
function sweptConfig(seed: number): RunConfig {
  const config = changingConfig(seed);
  const perSecond = cases(20, 6);
  return { ...config, workload: { ...config.workload, writesPerSecond: perSecond, readsPerSecond: perSecond } };
}

describe("random changes of members", () => {
  it("lose nothing that is promised, break no promise, and come to an end", () => {
    let configurations = 0;
    const runs = seeds(cases(3_000, 12));
    const faults = runs.flatMap((seed) => {
      const group = changingRun(seed, cases(30, 12), sweptConfig(seed));
      configurations += group.facts("membersWritten").length;
      return faultsAtRest(group).map((fault) => `seed ${seed}: ${fault}`);
    });
    expect(faults).toEqual([]);
    expect(configurations).toBeGreaterThan(4 * runs.length);
  });

  it.each([[170, "ends no newcomer that a log names"]])("seed %i: %s", (seed) => {
    expect(faultsAtRest(changingRun(seed))).toEqual([]);
  });

  it("give one hash event by event, in windows, and in a copy made among the changes", () => {
    for (const seed of seeds(cases(60, 1))) {
      const { run } = changingRun(seed);
      const { commands, now } = run.state;
      let again: Pick<InlineRun, "runUntil" | "take" | "hash"> = new InlineRun(
        changingConfig(seed),
        tinyDataset,
        "window",
      );
      for (const [number, { at, ...next }] of commands.entries()) {
        again.runUntil(at);
        again.take(next);
        if (number === 15 && again instanceof InlineRun) again = copyRun(again, tinyDataset);
      }
      again.runUntil(now);
      expect(again.hash(), `seed ${seed}`).toBe(run.hash());
    }
  });
});
