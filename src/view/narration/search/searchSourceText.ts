/** The search panel's words for where an answer comes from, and for how good each replica's own answer is. */

import { plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { timeBetween } from "../../../base/units.ts";
import type { ReplicaItemState } from "../../../model/protocol/replication/replicaContents.ts";
import { OUTCOME_WORDS } from "../../../model/protocol/requests/outcomes.ts";
import type { MergedAnswer } from "../../../model/protocol/shards/shards.ts";
import { displayName } from "../../names/shownNames.ts";
import type { MarkedResult } from "../../store/search/markedResults.ts";
import type { SearchMark } from "../../store/search/searchTable.ts";
import { formatClientName } from "../storyPhrases.ts";
import type { PreviewContext } from "./previewStories.ts";

/** Follows "Preview:". */
export function describePreview({
  clientId,
  replicaId,
  isReplicaChosen,
  mustWait,
  answer,
  mergedCount,
}: PreviewContext): string {
  const client = formatClientName(clientId);
  if (replicaId === undefined) return `${client} would get no answer.`;
  const replica = displayName(replicaId);
  if (isReplicaChosen) return `${replica}’s own data.`;
  if (mustWait) return `${client} would wait for ${replica}.`;
  if (answer === undefined) return `${client} would get no answer.`;
  return `${client} would get this from ${replica}${mergedCount === undefined ? "" : `, which merges ${mergedCount} answers`}.`;
}

/** Follows "Sent at 10.600 s:". */
export function describeShardReplies({ client, parts, outcome, startedAt, endedAt }: MergedAnswer): string {
  const name = displayName(client);
  if (outcome === "skipped") return `${name} had too many requests waiting.`;
  const answeredCount = parts.filter((part) => part.outcome === "answered").length;
  const timeoutSuffix =
    outcome === "partial" ? `, and gave up on the rest after ${formatDuration(timeBetween(startedAt, endedAt))}` : "";
  const noErrorSuffix = outcome === "whole" && answeredCount < parts.length ? ", but got no error" : "";
  return `${name} heard from ${answeredCount} of ${plural(parts.length, "shard")}${outcome === "none" ? ", so the search failed" : noErrorSuffix}${timeoutSuffix}.`;
}

export interface AnswerVerdict {
  readonly label: string;
  readonly tone: "correct" | "neutral" | "down" | "warning" | "lost";
}

/** The words for a replica's faulty items, on the map and in the search tabs, with the most serious first. */
const ITEM_FAULTS: readonly (readonly [label: string, states: readonly ReplicaItemState[]])[] = [
  [OUTCOME_WORDS.lost, ["lost"]],
  [OUTCOME_WORDS.atRisk, ["atRisk"]],
  [OUTCOME_WORDS.stale, ["missing", "outdated", "ghost", "onItsWay"]],
  ["to refresh", ["unsearchable"]],
];

/** Counts the most serious kind of fault among a replica's items. Undefined if there is none. */
export function judgeItems(countOf: (state: ReplicaItemState) => number): AnswerVerdict | undefined {
  for (const [word, states] of ITEM_FAULTS) {
    const total = states.reduce((sum, state) => sum + countOf(state), 0);
    // On the stage, "3 at risk" marks the replica that has those writes.
    const verb = states.includes("atRisk") ? "lacks " : "";
    if (total > 0) return { label: `${verb}${total} ${word}`, tone: states.includes("lost") ? "lost" : "warning" };
  }
  return undefined;
}

/** Counts the worst kind of fault in an answer. */
export function judgeAnswer(products: readonly MarkedResult[]): AnswerVerdict {
  const countOf = (state: SearchMark | ReplicaItemState): number =>
    products.filter(({ mark }) => mark === state).length;
  const missedCount = countOf("skipped") + countOf("displaced");
  return (
    judgeItems(countOf) ??
    (missedCount > 0 ? { label: `${missedCount} missed`, tone: "warning" } : { label: "correct", tone: "correct" })
  );
}
