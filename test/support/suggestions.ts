/** Finds a drill's suggestions in the test's thread. */
import { present } from "../../src/base/assert.ts";
import type { FailureId } from "../../src/data/databases/failures.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup, TrialResult, TrialRunner } from "../../src/drill/drillTypes.ts";
import { findSuggestions } from "../../src/drill/suggestions/findSuggestions.ts";
import { describeGain, describePrice, listSetArguments } from "../../src/drill/suggestions/suggestionText.ts";
import { inlineRunner } from "./drills.ts";

const results = new Map<string, Promise<TrialResult>>();
export const rememberingRunner: TrialRunner = {
  run: (task) => {
    const key = JSON.stringify(task);
    if (!results.has(key)) results.set(key, inlineRunner.run(task));
    return present(results.get(key), "a result");
  },
};

export async function suggest(setup: ClusterSetup, failure: FailureId) {
  const search = await findSuggestions(planColumn({ name: "Ours", setup }), failure, 1, rememberingRunner);
  const texts = search.suggestions.map((one) => ({
    set: listSetArguments(one.change).join(" "),
    gain: describeGain(one, failure).join(" "),
    price: describePrice(one)?.join(" "),
  }));
  return { search, texts };
}
