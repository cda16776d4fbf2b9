/** Says where the followed item ranks in each replica's search results. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { ReplicaAnswer, SearchComparison } from "../../../model/protocol/search/searchComparison.ts";
import { formatNames } from "../../store/format.ts";

/** Counts from 1; 0 if the answer lacks the item. */
function findRank(answer: ReplicaAnswer | undefined, id: string): number {
  return (answer?.neighbours.findIndex((neighbour) => neighbour.id === id) ?? -1) + 1;
}

/** "rank 9 on r1 and r2; rank 1 on r3". `longer` is the same search with more results, for an item that dropped out. */
export function describeRanks(id: string, comparison: SearchComparison, longer: SearchComparison | undefined): string {
  const groups = new Map<string, readonly ReplicaId[]>();
  for (const answer of comparison.answers.filter(({ alive }) => alive)) {
    const extendedRank = findRank(
      longer?.answers.find(({ replicaId }) => replicaId === answer.replicaId),
      id,
    );
    // A longer search of an approximate index can find an item that the shown search missed.
    const rank = findRank(answer, id) || (extendedRank > comparison.k ? extendedRank : 0);
    const rankText = rank > 0 ? `rank ${rank}` : `not in the top ${comparison.k}`;
    groups.set(rankText, [...(groups.get(rankText) ?? []), answer.replicaId]);
  }
  return [...groups]
    .map(
      ([rankText, ids]) =>
        `${rankText} on ${ids.length === comparison.answers.length ? "every replica" : formatNames(ids)}`,
    )
    .join("; ");
}
