// Searches for safety violations with each rule on and off, using many more seeds than `test:all`.
import { describe, expect, it } from "vitest";
import { VIOLATIONS_WITHOUT_RULE } from "../../src/model/checkers/ruleViolations.ts";
import { fuzzSeeds, RULE_FUZZ_PLANS } from "../support/safetyRuleFuzzing.ts";

const table = VIOLATIONS_WITHOUT_RULE.map(({ rule, violates }) => ({ rule, known: violates[0] }));

describe("every rule, over many more seeds", () => {
  it.each(table)("disabling $rule violates $known but no remaining guarantee", ({ rule, known }) => {
    const hunt = RULE_FUZZ_PLANS[rule];
    const { broken, outOfTurn } = fuzzSeeds(hunt, { [rule]: false }, known, false, { from: 1, to: hunt.seeds * 4 });
    expect(broken.length).toBeGreaterThan(1);
    expect(outOfTurn).toEqual([]);
  });

  it.each(table)("with $rule $known holds", ({ rule, known }) => {
    const hunt = RULE_FUZZ_PLANS[rule];
    const seeds = { from: 1, to: hunt.seeds * 10 };
    expect(fuzzSeeds(hunt, { [rule]: true }, known, false, seeds)).toEqual({ broken: [], outOfTurn: [] });
  });
});
