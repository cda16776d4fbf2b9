/** The "Why?" question behind a wrong search result. */
import type { WhyQuestion } from "../../../model/protocol/events/chronicle.ts";
import type { ClusterEvent } from "../../../model/protocol/events/events.ts";
import { toWhyQuestion } from "../../../model/protocol/events/outcomeCauses.ts";
import { compareVersions, type Version } from "../../../model/protocol/item.ts";
import type { SearchComparison } from "../../../model/protocol/search/searchComparison.ts";
import { isLossMark, type SearchCell } from "./searchTable.ts";

function findLossQuestion(feed: readonly ClusterEvent[], id: string, version: Version): WhyQuestion | undefined {
  const loss = feed.findLast(
    ({ fact }) => fact.kind === "writeLost" && fact.id === id && compareVersions(fact.version, version) === 0,
  );
  return loss && toWhyQuestion(loss);
}

/** The "Why" query for a marked cell, about the lost or unapplied write. Undefined if there is nothing to explain. */
export function findWhyQuestion(
  { at, latestItems, answers }: SearchComparison,
  { replicaId, mark }: SearchCell,
  id: string,
  feed: readonly ClusterEvent[],
): WhyQuestion | undefined {
  const version = latestItems.find((entry) => entry.id === id)?.version;
  // A write that some disk still has is not in the feed as lost yet.
  if (isLossMark(mark))
    return (
      version &&
      (findLossQuestion(feed, id, version) ??
        (mark === "atRisk" ? { kind: "unapplied", at, replicaId, version, id } : undefined))
    );
  if (mark === "unsearchable")
    return version && { kind: "unapplied", at, replicaId, version, id, isUnsearchable: true };
  const isBehind = mark === "missing" || mark === "outdated" || mark === "ghost";
  const isHeld = answers.find((answer) => answer.replicaId === replicaId)?.unanswered?.includes(id) === true;
  return version !== undefined && isBehind && !isHeld ? { kind: "unapplied", at, replicaId, version, id } : undefined;
}
