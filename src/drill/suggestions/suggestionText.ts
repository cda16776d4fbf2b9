/** A suggestion's gain and price in words, for the page, the terminal and Markdown alike. */

import { assertDefined } from "../../base/assert.ts";
import { formatCount, formatList, plural } from "../../base/formatText.ts";
import { groupBy } from "../../base/groupBy.ts";
import { toSeconds } from "../../base/units.ts";
import type { FailureId } from "../../data/databases/failures.ts";
import { formatLatencyMs } from "../../data/formats/metricText.ts";
import { formatSweptValue } from "../../data/scenarios/config/applySettings.ts";
import { areSearchesWorse, formatRange } from "../cellResult.ts";
import { configOfSetup } from "../clusterSetup.ts";
import { formatLostItems, formatOutage } from "../drillText.ts";
import type { CellResult, DrillColumn } from "../drillTypes.ts";
import { FAILURES, nameFailure } from "../failureTable.ts";
import { listCellWarnings } from "../warnedResults.ts";
import { compareCells, findResult } from "./compareCells.ts";
import { type Aspect, CORRECTNESS_ASPECTS, isSearchAspect, SEARCH_ASPECTS } from "./differences.ts";
import { listGains } from "./rankSuggestions.ts";
import { describeRealEvidence } from "./realEvidence.ts";
import { describeRemainingHarm, describeSearchEffect, measureSearchHarm } from "./searchEffectText.ts";
import type { Change, StallPrice, Suggestion, SuggestionSearch } from "./suggestionTypes.ts";

export const PRICE_CAVEAT =
  "Prices cover only the drill’s failures. Cold caches and new connections after a needless failover are not simulated.";

const NO_PRICE = "No price appeared in these failures, but that does not make the change free.";

export function formatChange({ title, detail }: Change): string {
  return detail === undefined ? title : `${title}, ${detail}`;
}

/** The arguments of `--set` that make the change. */
export function listSetArguments({ settings }: Pick<Change, "settings">): readonly string[] {
  return settings.map(({ key, value }) => `${key}=${formatSweptValue(value)}`);
}

function formatSeconds({ writeOutageSeconds }: CellResult): string {
  return `${formatRange(writeOutageSeconds, formatOutage)} s`;
}

function formatLength(column: DrillColumn, failure: FailureId): string {
  const [variant] = FAILURES[failure].listVariants(configOfSetup(column.testedSetup), column);
  return `${toSeconds(variant?.downtime ?? column.faultLength)} s`;
}

/** As in the table, writes that were acknowledged late are named apart. */
function formatLost({ lostInTime, lostAfterTimeout }: CellResult): string {
  const lateText =
    lostAfterTimeout.max === 0 ? "" : ` (and ${formatRange(lostAfterTimeout, formatCount)} acknowledged late)`;
  return `${formatRange(lostInTime, formatCount)}${lateText}`;
}

function describeLoss(before: CellResult | undefined, after: CellResult): string {
  if (after.lostItems.max > 0 && before?.lostItems.max)
    return `${formatLostItems(after)} are lost instead of ${formatRange(before.lostItems, formatCount)}`;
  if (after.lostItems.max > 0) return `${formatLostItems(after)} are lost`;
  if (before?.lostItems.max)
    return `The data survives, ${after.lostWrites.max === 0 ? "and no writes are lost" : `but ${describeLoss(undefined, after)}`}`;
  if (after.lostWrites.max === 0) return "No writes are lost";
  if (before?.lostWrites.max)
    return `Lost writes ${after.lostWrites.max < before.lostWrites.max ? "fall" : "rise"} from ${formatLost(before)} to ${formatLost(after)}`;
  const writes = after.lostWrites.max === 1 ? "write is" : "writes are";
  return `${formatRange(after.lostWrites, formatCount)} ${writes} ${after.lostInTime.max === 0 ? "acknowledged late and " : ""}lost`;
}

/** What happens after the change, as a clause. `before` is undefined if the failure did not apply. */
function describeEffect(aspect: Aspect, before: CellResult | undefined, after: CellResult): string {
  if (isSearchAspect(aspect)) return describeSearchEffect(aspect, before, after);
  const instead = (format: (result: CellResult) => string, isApplicable = true): string =>
    before && isApplicable ? ` instead of ${format(before)}` : "";
  switch (aspect) {
    case "loss":
      return describeLoss(before, after);
    case "guarantee":
      return "Acknowledged writes can be lost";
    case "recovery":
    case "outage":
      if (after.recovery === "never") return "Writes do not resume";
      if (after.recovery === "afterRepair")
        return before?.recovery === "never" ? "Writes resume after the repair" : "Writes stop until the repair";
      if (!after.hasOutage) return "Writes do not stop";
      return aspect === "recovery"
        ? `Writes resume by themselves after ${formatSeconds(after)}`
        : `Writes stop for ${formatSeconds(after)}${instead(formatSeconds, before?.hasOutage)}`;
    case "latency": {
      const format = ({ worst }: CellResult): string => formatLatencyMs(worst.baseline?.writeLatencyMs ?? null);
      return `Writes take ${format(after)}${instead(format)}`;
    }
    case "completion":
      return "The drill cannot finish";
  }
}

function listWorseAspects(original: DrillColumn, changed: DrillColumn, failure: FailureId): readonly Aspect[] {
  return compareCells(original, changed, failure).flatMap(({ aspect, gain }) => (gain < 0 ? [aspect] : []));
}

/** What gets worse in the suggestion's own drill. A longer fault or a shorter grace alone makes answers wrong for longer. */
function listShownHarms({ original, judgedColumn, ownColumn }: Suggestion, failure: FailureId): readonly Aspect[] {
  const confirmedAspects = listWorseAspects(original, judgedColumn, failure);
  return listWorseAspects(original, ownColumn, failure).filter(
    (aspect) => (aspect !== "wrongAnswers" && aspect !== "agreement") || confirmedAspects.includes(aspect),
  );
}

/** The first sentence is the main gain. */
export function describeGain(suggestion: Suggestion, failure: FailureId): readonly string[] {
  const { original, judgedColumn, ownColumn } = suggestion;
  const [before, after] = [
    findResult(original, failure),
    assertDefined(findResult(ownColumn, failure), "the suggestion's cell"),
  ];
  const rankAspect = (aspect: Aspect): number =>
    Number(isSearchAspect(aspect) && before !== undefined && areSearchesWorse(before));
  const gains = listGains(suggestion, failure)
    .map(({ aspect }) => aspect)
    .sort((a, b) => rankAspect(b) - rankAspect(a));
  const changed = compareCells(original, judgedColumn, failure).map(({ aspect }) => aspect);
  const effects = gains.flatMap((aspect) => {
    if (aspect === "guarantee")
      return gains.includes("loss") ? [] : "The simulation can no longer lose a write in this failure.";
    const isLucky = aspect === "loss" && after.lostWrites.max === 0 && after.risks.length > 0;
    return `${describeEffect(aspect, before, after)}${isLucky ? " in these runs, but that is not guaranteed" : ""}.`;
  });
  const worseAspects = listShownHarms(suggestion, failure);
  const harmTexts = worseAspects
    .filter((aspect) => aspect === "loss" || aspect === "recovery" || aspect === "outage" || isSearchAspect(aspect))
    .map((aspect) => describeEffect(aspect, before, after).replace(/^./, (initial) => initial.toLowerCase()));
  const isDoubtful =
    gains.includes("guarantee") && listCellWarnings(ownColumn, failure).some(({ error }) => error === "loss");
  const mayStayWrong =
    CORRECTNESS_ASPECTS.some((aspect) => gains.includes(aspect)) &&
    listCellWarnings(ownColumn, failure).some(({ error }) => error === "answers");
  const judgedResult = findResult(judgedColumn, failure);
  const dependsOnLength =
    gains.includes("loss") &&
    judgedResult &&
    compareCells(judgedColumn, ownColumn, failure).some(({ aspect }) => aspect === "loss");
  const isSameOutage = after.hasOutage && !changed.includes("outage") && !changed.includes("recovery");
  return [
    ...effects,
    ...(dependsOnLength
      ? [
          `These figures are for a failure of ${formatLength(ownColumn, failure)}. At the original ${formatLength(judgedColumn, failure)}, the loss is ${formatLost(judgedResult)}.`,
        ]
      : []),
    ...(harmTexts.length === 0 ? [] : [`However, ${formatList(harmTexts)}.`]),
    ...describeRealEvidence(suggestion, failure),
    ...(isDoubtful ? ["Real servers may still lose writes, because the simulation misses a loss here."] : []),
    ...(mayStayWrong ? ["Real searches may still be wrong."] : []),
    ...(isSameOutage
      ? [
          after.recovery === "alone"
            ? `Writes still stop for ${formatSeconds(after)}.`
            : "The write outage is unchanged.",
        ]
      : []),
    ...(after.lostWrites.max > 0 && !changed.includes("loss") ? ["Writes are still lost."] : []),
    ...describeRemainingHarm(before, after, [...gains, ...worseAspects]),
    ...(after.searches.onlyRealDiffer && !worseAspects.includes("damage")
      ? ["Real replicas may still stay out of sync."]
      : []),
  ];
}

function describeStall({ target, before, after }: StallPrice): readonly string[] {
  if (after === null || after >= (before ?? Number.POSITIVE_INFINITY)) return [];
  const effect =
    target === "leader" ? "A stall of the leader can cause a failover" : "A stall of the controller can stop writes";
  return [`${effect} after ${after} s${before === null ? "" : ` instead of ${before} s`}.`];
}

interface Harm {
  readonly id: FailureId;
  readonly aspect: Aspect;
  readonly after: CellResult;
  readonly effect: string;
  /** Names the fault's length if the suggestion's own drill does not show the harm. */
  readonly length: string;
}

/** Everything that gets worse in any failure, at either fault length. */
function listHarms(suggestion: Suggestion): readonly Harm[] {
  const { original, judgedColumn, ownColumn } = suggestion;
  return original.cells.flatMap(({ id }) => {
    const shownAspects = listShownHarms(suggestion, id);
    const aspects = [...new Set([...shownAspects, ...listWorseAspects(original, judgedColumn, id)])];
    return aspects
      .filter((aspect) => aspect !== "guarantee" || !aspects.includes("loss"))
      .map((aspect) => {
        const after = assertDefined(
          findResult(shownAspects.includes(aspect) ? ownColumn : judgedColumn, id),
          "the suggestion's cell",
        );
        const length = shownAspects.includes(aspect) ? "" : `, in a failure of ${formatLength(judgedColumn, id)}`;
        return { id, aspect, after, effect: describeEffect(aspect, findResult(original, id), after), length };
      });
  });
}

/** `harmGroup` are harms with the same wording. */
function formatHarm(harmGroup: readonly [Harm, ...Harm[]], column: DrillColumn): string {
  const conditions = harmGroup.flatMap(({ id }) => (id === "none" ? [] : `if ${nameFailure(id, column).condition}`));
  const [{ effect, length }] = harmGroup;
  return conditions.length === 0 ? effect : `${effect} ${formatList(conditions, "or")}${length}`;
}

function isOnlyWarned(suggestion: Suggestion, { after: { searches } }: Harm): boolean {
  return (
    searches.onlyRealDiffer && Number.isFinite(searches.wrongSeconds.max) && listNewWarnings(suggestion).length > 0
  );
}

/** A harm to searches tends to recur in most failures, so only its worst case is spelled out. */
function describeHarms(suggestion: Suggestion): readonly string[] {
  const harms = listHarms(suggestion);
  const writeHarms = groupBy(
    harms.filter(({ aspect }) => !isSearchAspect(aspect)),
    ({ effect, length }) => effect + length,
  );
  const searchHarms = SEARCH_ASPECTS.flatMap((aspect) => {
    const [worstHarm, ...otherHarms] = harms
      // The warning that says so is part of the price.
      .filter((harm) => harm.aspect === aspect && !(aspect === "damage" && isOnlyWarned(suggestion, harm)))
      .sort((a, b) => measureSearchHarm(aspect, b.after) - measureSearchHarm(aspect, a.after));
    const othersText =
      otherHarms.length === 0
        ? ""
        : ` (${plural(otherHarms.length, "other failure gets", "other failures get")} worse too)`;
    return worstHarm === undefined ? [] : `${formatHarm([worstHarm], suggestion.ownColumn)}${othersText}.`;
  });
  return [...writeHarms.map((harmGroup) => `${formatHarm(harmGroup, suggestion.ownColumn)}.`), ...searchHarms];
}

/** The warnings that the change adds to any cell. */
function listNewWarnings({ original, ownColumn }: Suggestion): readonly string[] {
  const listTexts = (column: DrillColumn, id: FailureId): readonly string[] =>
    findResult(column, id) === undefined ? [] : listCellWarnings(column, id).map(({ text }) => text);
  const added = ownColumn.cells.flatMap(({ id }) => {
    // A failure that applies only now brings nothing new if another cell has the same warning.
    const previousWarnings = (findResult(original, id) ? [{ id }] : original.cells).flatMap((cell) =>
      listTexts(original, cell.id),
    );
    return listTexts(ownColumn, id).filter((text) => !previousWarnings.includes(text));
  });
  return [...new Set(added)];
}

/** Undefined while the suggestion is provisional. */
export function describePrice(suggestion: Suggestion): readonly string[] | undefined {
  const { change, stalls } = suggestion;
  if (stalls === undefined) return undefined;
  const prices = [
    ...(change.cost ? [change.cost] : []),
    ...describeHarms(suggestion),
    ...stalls.flatMap(describeStall),
    ...listNewWarnings(suggestion),
    ...(change.approximation ? [change.approximation] : []),
  ];
  return prices.length === 0 ? [NO_PRICE] : prices;
}

/** For a finished search without a suggestion. */
export function describeNoSuggestion({ tried }: SuggestionSearch): string {
  if (tried.length === 0) return "The drill knows no change to try for this cluster.";
  return `No change helped: ${plural(tried.length, "change was", "changes were")} tried. Several changes together may still help.`;
}
