/** Finds a drill's suggestions in the test's thread. */
import type { FailureId } from "../../src/data/databases/failures.ts";
import { planColumn } from "../../src/drill/drillPlan.ts";
import type { ClusterSetup } from "../../src/drill/drillTypes.ts";
import { findSuggestions } from "../../src/drill/suggestions/findSuggestions.ts";
import { describeGain, describePrice, listSetArguments } from "../../src/drill/suggestions/suggestionText.ts";
import { inlineRunner } from "./drills.ts";

export async function suggest(setup: ClusterSetup, failure: FailureId) {
  const search = await findSuggestions(planColumn({ name: "Ours", setup }), failure, 1, inlineRunner);
  const texts = search.suggestions.map((one) => ({
    set: listSetArguments(one.change).join(" "),
    gain: describeGain(one, failure).join(" "),
    price: describePrice(one)?.join(" "),
  }));
  return { search, texts };
}
