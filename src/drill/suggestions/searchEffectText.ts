/** What a change does to searches in one failure, in words. */

import { areSearchesWorse } from "../cellResult.ts";
import type { CellResult, Range } from "../drillTypes.ts";
import { formatSearchSeconds } from "../searches/searchText.ts";
import { losesLateAnswers, measureMisledShare } from "./compareSearches.ts";
import { type Aspect, isSearchAspect, type SearchAspect } from "./differences.ts";
import { findDamage, isOnlyRealDamage, rankDamage } from "./lastingDamage.ts";

function formatInstead(after: Range, before?: Range): string {
  return `${formatSearchSeconds(after)}${before?.max ? ` instead of ${formatSearchSeconds(before)}` : ""}`;
}

function describeWrongTime({ searches }: CellResult, before?: CellResult): string {
  if (searches.wrongUntilRepair) return "until the fault ends";
  return `for ${formatInstead(searches.wrongSeconds, before?.searches.wrongSeconds)}`;
}

function nameAnswers({ searches }: CellResult): string {
  return searches.onlyIsolated || searches.wrongUntilRepair === "isolated" ? "Isolated clients’ answers" : "Answers";
}

function describeMisledClients(before: CellResult | undefined, after: CellResult): string {
  const { wrongSeconds, wrongUntilRepair } = after.searches;
  if (wrongSeconds.max === 0) return "Answers stay correct";
  if (wrongUntilRepair === undefined)
    return `Wrong answers end by themselves after ${formatSearchSeconds(wrongSeconds)}`;
  const subject = before?.searches.wrongUntilRepair === "any" ? "Only isolated clients’ answers" : nameAnswers(after);
  return `${subject} are wrong ${describeWrongTime(after)}`;
}

function describeDamage(before: CellResult | undefined, after: CellResult): string {
  const { wrongSeconds, agreementSeconds, onlyRealDiffer, worst } = after.searches;
  if (!Number.isFinite(wrongSeconds.max)) return "Answers stay wrong";
  if (Number.isFinite(before?.searches.wrongSeconds.max ?? 0)) {
    if (onlyRealDiffer) return "Real replicas may never agree again";
    return Number.isFinite(agreementSeconds.max) ? "The replicas agree again" : "The replicas never agree again";
  }
  const timerNote = worst.searches.causes.ending === "antiEntropy" ? ", depending on the repair timer" : "";
  if (after.searches.wrongUntilRepair) return `Wrong answers end, but only after the fault does${timerNote}`;
  return wrongSeconds.max === 0
    ? "Answers stay correct"
    : `Wrong answers end after ${formatSearchSeconds(wrongSeconds)}${timerNote}`;
}

/** A clause. `before` is undefined if the failure did not apply. */
export function describeSearchEffect(aspect: SearchAspect, before: CellResult | undefined, after: CellResult): string {
  const { recovery, outageSeconds, wrongSeconds, agreementSeconds } = after.searches;
  switch (aspect) {
    case "damage":
      return describeDamage(before, after);
    case "searchRecovery":
    case "searchOutage":
      if (recovery === "never") return "Searches do not resume";
      if (recovery === "afterRepair")
        return before?.searches.recovery === "never"
          ? "Searches resume after the repair"
          : "Searches fail until the repair";
      if (outageSeconds.max === 0) return "No search fails";
      if (losesLateAnswers(before, after))
        return `Searches fail for ${formatSearchSeconds(outageSeconds)}, and retries no longer rescue them all`;
      return aspect === "searchRecovery"
        ? `Searches resume by themselves after ${formatSearchSeconds(outageSeconds)}`
        : `Searches fail for ${formatInstead(outageSeconds, before?.searches.outageSeconds)}`;
    case "wrongUntilRepair":
      return describeMisledClients(before, after);
    case "wrongAnswers":
      if (wrongSeconds.max === 0) return "Answers stay correct";
      return `${nameAnswers(after)} are wrong ${describeWrongTime(after, before)}`;
    case "agreement":
      if (agreementSeconds.max === 0) return "The replicas agree as soon as the fault ends";
      return `The replicas disagree for ${formatInstead(agreementSeconds, before?.searches.agreementSeconds)} after the fault`;
  }
}

/** The worst harm to searches that was there before, and that none of `mentionedAspects` covers. */
export function describeRemainingHarm(
  before: CellResult | undefined,
  after: CellResult,
  mentionedAspects: readonly Aspect[],
): readonly string[] {
  const { recovery, outageSeconds, wrongSeconds } = after.searches;
  const isOpen = (...aspects: readonly Aspect[]): boolean =>
    !aspects.some((aspect) => mentionedAspects.includes(aspect));
  const isDamaged = findDamage(after) !== "none" && !isOnlyRealDamage(after);
  if (isDamaged && rankDamage(before) >= rankDamage(after))
    return [Number.isFinite(wrongSeconds.max) ? "The replicas still never agree." : "Answers stay wrong, as before."];
  if (
    isOpen("damage", "wrongUntilRepair", "wrongAnswers") &&
    !isDamaged &&
    wrongSeconds.max > 0 &&
    before?.searches.wrongSeconds.max
  )
    return [`${nameAnswers(after)} are still wrong ${describeWrongTime(after)}.`];
  // Beside a write outage of the same length, failed searches are no news.
  const isRelevant = mentionedAspects.some(isSearchAspect) || areSearchesWorse(after);
  if (
    isRelevant &&
    isOpen("searchRecovery", "searchOutage") &&
    outageSeconds.max > 0 &&
    before?.searches.outageSeconds.max
  )
    return [`Searches still fail${recovery === "alone" ? ` for ${formatSearchSeconds(outageSeconds)}` : ""}.`];
  return [];
}

/** The figure by which the failures with the same harm are ordered. */
export function measureSearchHarm(aspect: SearchAspect, result: CellResult): number {
  const { outageSeconds, wrongSeconds, agreementSeconds } = result.searches;
  if (aspect === "damage") return rankDamage(result);
  if (aspect === "wrongUntilRepair") return measureMisledShare(result);
  if (aspect === "wrongAnswers") return wrongSeconds.max;
  return aspect === "agreement" ? agreementSeconds.max : outageSeconds.max;
}
