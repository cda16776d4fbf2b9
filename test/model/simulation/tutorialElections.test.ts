// The "tutorial" preset skips the log check, forgets votes and persists nothing. Random faults break its safety, but
// not Raft's.
import { describe, expect, it } from "vitest";
import type { Rules } from "../../../src/model/protocol/config/config.ts";
import { DEFAULT_RULES, TUTORIAL_RULES } from "../../../src/model/protocol/config/defaults.ts";
import type { VerdictName } from "../../../src/model/protocol/guarantees/verdict.ts";
import { compileTestScenario } from "../../cli/scenarioHelpers.ts";
import { caseCount } from "../../support/cases.ts";
import { fuzzOneSeed, RULE_FUZZ_PLANS } from "../../support/safetyRuleFuzzing.ts";

const seeds = Array.from({ length: caseCount(15, 6) }, (_, at) => at + 1);

/** The guarantees violated with this seed. The run ends early once `quarry` is violated. */
function broken(rules: Rules, seed: number, quarry: VerdictName): readonly VerdictName[] {
  const verdicts = fuzzOneSeed(RULE_FUZZ_PLANS.logUpToDateCheck, rules, seed, quarry);
  return verdicts.filter(({ count }) => count > 0).map(({ name }) => name);
}

describe("elections as in a tutorial", () => {
  it("are what a scenario's preset asks for", () => {
    const file = {
      format: "replicascope-scenario",
      version: 1,
      cluster: { rules: { preset: "tutorial" } },
      until: "1s",
    };
    expect(compileTestScenario(file).config.cluster.rules).toEqual(TUTORIAL_RULES);
    const off = Object.entries(TUTORIAL_RULES).filter(
      ([rule, on]) => !on && rule !== "preVote" && rule !== "checkQuorum",
    );
    expect(off.map(([rule]) => rule).sort()).toEqual([
      "keepVoteForTerm",
      "logUpToDateCheck",
      "persistLog",
      "persistTermAndVote",
    ]);
  });

  it("elect two leaders in one term for some seed", () => {
    expect(seeds.some((seed) => broken(TUTORIAL_RULES, seed, "ElectionSafety").includes("ElectionSafety"))).toBe(true);
  });

  it("lose acknowledged writes for some seed", () => {
    const quarry = "AcknowledgedWritesKept";
    expect(seeds.some((seed) => broken(TUTORIAL_RULES, seed, quarry).includes(quarry))).toBe(true);
  });

  it("do neither under Raft's rules, with any of the seeds", () => {
    const found = seeds.flatMap((seed) => broken(DEFAULT_RULES, seed, "ElectionSafety"));
    expect(found).not.toContain("ElectionSafety");
    expect(found).not.toContain("AcknowledgedWritesKept");
  });
});
