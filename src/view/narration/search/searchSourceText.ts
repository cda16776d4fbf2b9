/** The search panel's words for where an answer comes from, and for how good each replica's own answer is. */

import { plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { timeBetween } from "../../../base/units.ts";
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

const STALE_MARKS: readonly SearchMark[] = ["missing", "outdated", "ghost", "unsearchable"];

/** Counts the worst kind of fault in an answer. */
export function judgeAnswer(products: readonly MarkedResult[]): AnswerVerdict {
  const count = (marks: readonly SearchMark[]): number =>
    products.filter(({ mark }) => mark !== undefined && marks.includes(mark)).length;
  const lostCount = count(["lost"]);
  if (lostCount > 0) return { label: `${lostCount} lost`, tone: "lost" };
  const faults = [
    { label: "stale", total: count(STALE_MARKS) },
    { label: "at risk", total: count(["atRisk"]) },
    { label: "missed", total: count(["skipped", "displaced"]) },
  ];
  const worstFault = faults.find(({ total }) => total > 0);
  return worstFault
    ? { label: `${worstFault.total} ${worstFault.label}`, tone: "warning" }
    : { label: "correct", tone: "correct" };
}
