// Disabling each safety rule lets some seed cause the violation listed for it, while the remaining guarantees hold.
// With the rule enabled, that seed is safe.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../src/base/assert.ts";
import { noWithdrawals, recordRules, whyNotGuaranteed } from "../../../src/model/checkers/guarantees.ts";
import { VIOLATIONS_WITHOUT_RULE } from "../../../src/model/checkers/ruleViolations.ts";
import { DEFAULT_NETWORK, DEFAULT_RULES, defaultRun } from "../../../src/model/protocol/config/defaults.ts";
import { CHECKED_GUARANTEES } from "../../../src/model/protocol/guarantees/verdict.ts";
import { fuzzSeeds, RULE_FUZZ_PLANS } from "../../support/safetyRuleFuzzing.ts";

const table = VIOLATIONS_WITHOUT_RULE.map(({ rule, violates }) => ({ rule, known: violates[0] }));

describe("each safety rule", () => {
  it.each(table)("without $rule a search finds that $known breaks, with it that seed does not", ({ rule, known }) => {
    const without = fuzzSeeds(RULE_FUZZ_PLANS[rule], { [rule]: false }, known, true);
    expect(without.broken).toHaveLength(1);
    expect(without.outOfTurn).toEqual([]);
    // test/long/safetyRules.test.ts tries all seeds, and many more.
    const seed = assertDefined(without.broken[0], "a seed");
    const kept = fuzzSeeds(RULE_FUZZ_PLANS[rule], { [rule]: true }, known, false, { from: seed, to: seed });
    expect(kept.broken).toEqual([]);
    expect(kept.outOfTurn).toEqual([]);
  });
});

describe("the table", () => {
  it("names every rule once, and no verdict twice in a row", () => {
    expect([...VIOLATIONS_WITHOUT_RULE.map(({ rule }) => rule), "learnersFirst", "strictReconfigCheck"].sort()).toEqual(
      Object.keys(DEFAULT_RULES).sort(),
    );
    for (const { violates } of VIOLATIONS_WITHOUT_RULE) expect(new Set(violates).size).toBe(violates.length);
  });

  it("lists exactly the guarantees that stay withdrawn after a rule is re-enabled", () => {
    const { cluster } = defaultRun(1);
    const calm = {
      ...cluster,
      readPolicy: "linearizable",
      rules: { ...DEFAULT_RULES, preVote: true, checkQuorum: true },
    } as const;
    const why = (withdrawals = noWithdrawals()) =>
      CHECKED_GUARANTEES.raft.filter((name) => whyNotGuaranteed(name, calm, DEFAULT_NETWORK, withdrawals) !== "");
    const before = why();
    for (const { rule, violates, isPermanent } of VIOLATIONS_WITHOUT_RULE) {
      const withdrawals = noWithdrawals();
      recordRules(withdrawals, { ...calm, rules: { ...calm.rules, [rule]: false } });
      recordRules(withdrawals, calm);
      const expected = CHECKED_GUARANTEES.raft.filter(
        (name) => before.includes(name) || (isPermanent && violates.includes(name)),
      );
      expect(why(withdrawals)).toEqual(expected);
    }
  });
});
