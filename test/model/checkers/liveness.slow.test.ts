// Searches random faults for a violation of liveness.
import { expect, it } from "vitest";
import { seconds } from "../../../src/base/units.ts";
import { runWithCheckers } from "../../support/checkedRuns.ts";
import { generateLivenessFaults } from "../../support/livenessFaults.ts";

it("liveness is found broken without check-quorum by a search over seeds, and in none of them with it", () => {
  const seeds = Array.from({ length: 12 }, (_, ordinal) => ordinal + 16);
  const run = (seed: number, rules: { readonly preVote: boolean; readonly checkQuorum: boolean }) =>
    runWithCheckers({ seed, replicas: 5, rules }, generateLivenessFaults(seed, 5, seconds(20)), seconds(24));
  const found = seeds.find((seed) => run(seed, { preVote: true, checkQuorum: false }).notLive.length > 0);
  expect(found).toBeDefined();
  expect(seeds.flatMap((seed) => run(seed, { preVote: true, checkQuorum: true }).notLive)).toEqual([]);
});
