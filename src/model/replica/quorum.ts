/** Counts the copies of log entries. It knows nothing of leaders or terms (after etcd's `quorum` package). */

/** An array for {@link quorumMatchIndex}, reused because a leader counts copies for every message. */
const sortedIndexes: number[] = [];

/**
 * The highest log index that at least `quorumSize` replicas have reached. `matchIndexes` has the last index of each.
 */
export function quorumMatchIndex(matchIndexes: readonly number[], quorumSize: number): number {
  // This is insertion sort: a cluster is small, and calling a comparator would take longer.
  for (let count = 0; count < matchIndexes.length; count += 1) {
    const index = matchIndexes[count] ?? 0;
    let position = count;
    for (; position > 0; position -= 1) {
      const previousValue = sortedIndexes[position - 1] ?? 0;
      if (previousValue >= index) break;
      sortedIndexes[position] = previousValue;
    }
    sortedIndexes[position] = index;
  }
  return quorumSize <= matchIndexes.length ? (sortedIndexes[quorumSize - 1] ?? 0) : 0;
}
