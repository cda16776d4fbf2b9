/** Sums up a run in the few words of the toolbar's verdict. */
import { plural } from "../../../base/formatText.ts";
import { countDrillFailures, selectShownWrongAnswer } from "../../store/drillResult.ts";
import { formatCount, formatList } from "../../store/format.ts";
import { countFailedRequests, type FailedRequests } from "../../store/requests/failedRequests.ts";
import { countWrongResults, selectStaleReplicas, type WrongResultCounts } from "../../store/search/wrongResults.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { selectLossFigures } from "../../store/writes/lostWrites.ts";
import { listFailures } from "../requests/counterText.ts";
import { type GuaranteeSummary, summarizeGuarantees } from "./guaranteeText.ts";

export interface RunVerdict {
  /** "failed" means that no write is lost, but clients met failed requests or wrong results. */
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

function judgeRequests(failed: FailedRequests, { stale, wrong }: WrongResultCounts): RunVerdict | undefined {
  const total = failed.writes + failed.reads + failed.searches;
  const [flawedCount, flawLabel] = wrong > 0 ? [wrong, "wrong"] : [stale, "stale"];
  if (total + flawedCount === 0) return undefined;
  const results = plural(flawedCount, `${flawLabel} result`);
  if (total === 0)
    return createVerdict("failed", `${results}, nothing lost`, `${formatCount(flawedCount)} ${flawLabel}`);
  const failures = listFailures(failed);
  const subject = failures.length === 1 ? formatList(failures) : plural(total, "request");
  const suffix = flawedCount > 0 ? results : `${total === failed.writes ? "none" : "nothing"} lost`;
  return createVerdict("failed", `${subject} failed, ${suffix}`, `${formatCount(total)} failed`);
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

/** Violations come first, then writes that are lost or at risk, a conflict, restores, failed requests and anomalies. */
function judgeRun(view: ViewState): RunVerdict {
  const losses = selectLossFigures(view);
  const { state, note, sentence, shortText } = summarizeGuarantees(view, losses);
  const verdict = { state, label: sentence, shortText, description: note === "" ? sentence : `${note}: ${sentence}` };
  if (state === "broken") return verdict;
  const failed = countDrillFailures(view) ?? countFailedRequests(view);
  const failedSuffix = failed.writes > 0 ? `, ${formatCount(failed.writes)} failed` : "";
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
  const warning = judgeRequests(failed, results) ?? judgePreview(view);
  if (warning !== undefined || state !== "intact") return warning ?? verdict;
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
