/** Sums up a run in the few words of the toolbar's verdict. */

import { plural } from "../../../base/formatText.ts";
import type { FollowedOperation } from "../../../model/protocol/following/followedItem.ts";
import { selectShownWrongAnswer } from "../../store/drillResult.ts";
import { formatCount, formatList } from "../../store/format.ts";
import { selectFailures } from "../../store/requests/failedRequests.ts";
import { countWrongResults, selectStaleReplicas, type WrongResultCounts } from "../../store/search/wrongResults.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { selectLossFigures } from "../../store/writes/lostWrites.ts";
import { formatOutcomes, listFailedQueries, listWriteOutcomes } from "../requests/counterText.ts";
import { type GuaranteeSummary, summarizeGuarantees } from "./guaranteeText.ts";

export interface RunVerdict {
  /** "failed" means that no write is lost, but clients met unsuccessful requests or stale results. */
  readonly state: GuaranteeSummary["state"] | "failed" | "conflict";
  readonly label: string;
  /** Replaces `label` in a narrow toolbar. */
  readonly shortText: string;
  /** The verdict for screen readers, which also says why no guarantee applied. */
  readonly description: string;
}

function createVerdict(state: RunVerdict["state"], label: string, shortText: string): RunVerdict {
  return { state, label, shortText, description: label };
}

/** The toolbar has room for this many counts. Its dialog has them all. */
const MAX_COUNTS = 2;

function judgeRequests(view: ViewState, results: WrongResultCounts): RunVerdict | undefined {
  const [failures, queries] = [selectFailures(view, "writes"), listFailedQueries(view)];
  const flaws = (["stale", "partial"] as const)
    .map((word) => ({ word, count: results[word] }))
    .filter(({ count }) => count > 0);
  const outcomes = [...listWriteOutcomes(failures, queries.length + flaws.length > 0 ? 1 : MAX_COUNTS), ...queries];
  const [first] = [...listWriteOutcomes(failures, 1), ...queries, ...flaws];
  if (first === undefined) return undefined;
  const requestTexts = formatOutcomes(outcomes);
  const flawTexts = flaws.map(({ word, count }) => plural(count, `${word} result`));
  const shownTexts =
    outcomes.length > 0 && flaws.length > 0
      ? [requestTexts[0], flawTexts[0]]
      : [...[...requestTexts, ...flawTexts].slice(0, MAX_COUNTS), "nothing lost"];
  return {
    ...createVerdict("failed", shownTexts.join(", "), `${formatCount(first.count)} ${first.word}`),
    description: [...requestTexts, ...flawTexts, "nothing lost"].join(", "),
  };
}

function judgePreview(view: ViewState): RunVerdict | undefined {
  const wrongAnswer = selectShownWrongAnswer(view);
  if (wrongAnswer !== undefined)
    return createVerdict("failed", `wrong results on ${wrongAnswer.member}`, "wrong results");
  const stale = selectStaleReplicas(view);
  if (stale.length === 0) return undefined;
  const replicasText = stale.length === 1 ? formatList(stale) : plural(stale.length, "replica");
  return createVerdict("failed", `stale data on ${replicasText}`, "stale data");
}

function isDiscardedWrite(operation: FollowedOperation): boolean {
  const isAcknowledged = operation.success !== undefined;
  return operation.kind === "write" && operation.wasConcurrent && !operation.isBackground && isAcknowledged;
}

/** Violations come first, then writes that are lost or at risk, a conflict, restores, unsuccessful requests and anomalies. */
function judgeRun(view: ViewState): RunVerdict {
  const losses = selectLossFigures(view);
  const { state, note, sentence, shortText } = summarizeGuarantees(view, losses);
  const verdict = { state, label: sentence, shortText, description: note === "" ? sentence : `${note}: ${sentence}` };
  if (state === "broken") return verdict;
  const [outcome] = formatOutcomes(listWriteOutcomes(selectFailures(view, "writes"), 1), "write");
  const failedSuffix = outcome === undefined ? "" : `, ${outcome}`;
  if (state === "named") {
    const suffix = losses.atRisk > 0 ? `, ${formatCount(losses.atRisk)} at risk` : failedSuffix;
    return { ...verdict, label: `${plural(losses.lost, "write")} lost${suffix}` };
  }
  const atRiskText = `${plural(losses.atRisk, "write")} at risk${failedSuffix}`;
  if (state === "atRisk") return { ...verdict, label: atRiskText };
  if (view.stranded !== undefined || view.shownStory?.warnsOfLoss)
    return createVerdict("atRisk", atRiskText, `${formatCount(losses.atRisk)} at risk`);
  // Frames report only the followed item's conflict, so the verdict gives no count.
  if (view.followedItem !== undefined && view.followedItem.conflict.length > 0)
    return createVerdict("conflict", `conflicting writes${failedSuffix}`, "conflict");
  const { writesRecovered: recoveredCount, writesDiscarded } = view.counters ?? {};
  if (writesDiscarded !== undefined) return verdict;
  if (recoveredCount !== undefined)
    return createVerdict(
      "counted",
      `${plural(recoveredCount, "lost write")} recovered`,
      `${formatCount(recoveredCount)} recovered`,
    );
  const results = countWrongResults(view);
  const warning = judgeRequests(view, results) ?? judgePreview(view);
  if (warning !== undefined || state !== "intact") return warning ?? verdict;
  // Such a write does not count as lost, and frames report it only for the followed item.
  if (view.followedItem?.operations.some(isDiscardedWrite))
    return createVerdict("conflict", "concurrent write discarded", "discarded");
  const { inexact } = results;
  if (inexact > 0)
    return createVerdict(
      "counted",
      `${plural(inexact, "inexact result")}, nothing lost`,
      `${formatCount(inexact)} inexact`,
    );
  return { ...verdict, label: `${plural(view.requests?.writes.succeeded ?? 0, "write")}, nothing lost` };
}

export function selectVerdict(view: ViewState): RunVerdict {
  const verdict = judgeRun(view);
  const shards = view.allShards?.worstShards ?? [];
  if (shards.length === 0 || verdict.state === "failed" || verdict.state === "conflict") return verdict;
  const shardsText =
    shards.length > 2 ? `${shards.length} shards` : `${shards.length === 1 ? "shard" : "shards"} ${formatList(shards)}`;
  return { ...verdict, description: `${verdict.description}, in ${shardsText}` };
}
