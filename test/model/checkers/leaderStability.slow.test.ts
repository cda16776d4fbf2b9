// Searches random faults for a violation of leader stability.
import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { runWithCheckers } from "../../support/checkedRuns.ts";
import { generateLivenessFaults } from "../../support/livenessFaults.ts";

it("leader stability is found broken without pre-vote by a search over seeds, and in none of them with it", () => {
  const seeds = Array.from({ length: 12 }, (_, ordinal) => ordinal + 1);
  const run = (seed: number, preVote: boolean) =>
    runWithCheckers(
      { seed, replicas: 5, rules: { preVote } },
      generateLivenessFaults(seed, 5, seconds(16)),
      seconds(20),
    );
  expect(seeds.some((seed) => run(seed, false).notStable.length > 0)).toBe(true);
  expect(seeds.flatMap((seed) => run(seed, true).notStable)).toEqual([]);
});
