/** Orders the changes that help: first by the dangers to data that they add, and then by their gains. */

import { groupBy } from "../../base/groupBy.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import { addsLastingDamage, canLoseMoreData, losesMoreData, misleadsMoreClients } from "./addedRisks.ts";
import { compareCells } from "./compareCells.ts";
import { type Aspect, type Difference, isGain } from "./differences.ts";
import type { Suggestion } from "./suggestionTypes.ts";

const MAX_SUGGESTIONS = 3;
/** Gains are compared in steps of this share, so that noise does not put a costly change before a cheap one. */
const GAIN_STEP = 0.125;

/** A suggestion, and the failure for which it is made. */
export interface Advice {
  readonly suggestion: Suggestion;
  readonly failure: FailureId;
}

/** The gains at the original fault length, as far as the suggestion's own drill shows them too. */
export function listGains(
  { original, judgedColumn, ownColumn }: Suggestion,
  failure: FailureId,
): readonly Difference[] {
  const ownGains = compareCells(original, ownColumn, failure).filter(isGain);
  return compareCells(original, judgedColumn, failure).filter(
    (difference) => isGain(difference) && ownGains.some(({ aspect }) => aspect === difference.aspect),
  );
}

/** Higher is better. */
type Rule = (advice: Advice) => number;

function avoid(isRisky: (suggestion: Suggestion) => boolean): Rule {
  return ({ suggestion }) => Number(!isRisky(suggestion));
}

/** Reads only the advice's own failure, so that a price cannot change the result. */
function improve(...aspects: readonly Aspect[]): Rule {
  return ({ suggestion, failure }) => {
    const harms = compareCells(suggestion.original, suggestion.judgedColumn, failure).filter(({ gain }) => gain < 0);
    const countedDifferences = [...listGains(suggestion, failure), ...harms].filter(({ aspect }) =>
      aspects.includes(aspect),
    );
    return Math.round(countedDifferences.reduce((sum, { gain }) => sum + gain, 0) / GAIN_STEP);
  };
}

/** The first rule that tells two changes apart decides. */
const RULES: Readonly<Record<string, Rule>> = {
  "Risks no more data": avoid(canLoseMoreData),
  "Loses no more data in the runs": avoid(losesMoreData),
  "Prevents a loss": improve("loss"),
  "Adds no lasting damage": avoid(addsLastingDamage),
  "Prevents lasting damage": improve("damage"),
  "Lets writes resume without a repair": improve("recovery"),
  "Lets searches recover without a repair": improve("searchRecovery", "wrongUntilRepair"),
  "Rules out a loss": improve("guarantee"),
  "Adds no wrong answers that last as long as a fault": avoid(misleadsMoreClients),
  "Shortens the harm": improve("outage", "searchOutage", "wrongAnswers", "agreement"),
};

/** The best first. Equally good advice keeps its order. */
export function sortAdvice(entries: readonly Advice[]): readonly Advice[] {
  return entries
    .map((advice) => ({ advice, marks: Object.values(RULES).map((rule) => rule(advice)) }))
    .sort(
      (a, b) => b.marks.map((mark, index) => mark - (a.marks[index] ?? 0)).find((difference) => difference !== 0) ?? 0,
    )
    .map(({ advice }) => advice);
}

/** The best few for one failure, with at most one of each family. */
export function rankSuggestions(helpful: readonly Suggestion[], failure: FailureId): readonly Suggestion[] {
  const rankedSuggestions = sortAdvice(helpful.map((suggestion) => ({ suggestion, failure }))).map(
    ({ suggestion }) => suggestion,
  );
  return groupBy(rankedSuggestions, ({ change }) => change.family ?? change.title)
    .map(([bestOfGroup]) => bestOfGroup)
    .slice(0, MAX_SUGGESTIONS);
}
