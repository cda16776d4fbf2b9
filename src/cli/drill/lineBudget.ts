/** Fits a text into a number of lines by leaving out the last entries of its lists. */

/** Returns the first entries of the named list, as far as they have room. */
export type Take<List> = <Entry>(list: List, entries: readonly Entry[]) => readonly Entry[];

/**
 * Each cut names a list and the entries that it keeps at least. The cuts apply in order, one entry at a time, until the
 * text fits. `layOut` gets the number of omitted entries of each shortened list, so that the text can admit to them.
 */
export function fitToLines<List>(
  maxLines: number,
  shortenableLists: readonly (readonly [list: List, least: number])[],
  layOut: (takeEntries: Take<List>, omittedCounts: ReadonlyMap<List, number>) => readonly string[],
): readonly string[] {
  const omittedCounts = new Map<List, number>();
  const keptCounts = new Map<List, number>();
  const takeEntries: Take<List> = (list, entries) => {
    keptCounts.set(list, entries.length - (omittedCounts.get(list) ?? 0));
    return entries.slice(0, keptCounts.get(list));
  };
  let lines = layOut(takeEntries, omittedCounts);
  for (const [list, minEntries] of shortenableLists)
    while (lines.length > maxLines && (keptCounts.get(list) ?? 0) > minEntries) {
      omittedCounts.set(list, (omittedCounts.get(list) ?? 0) + 1);
      lines = layOut(takeEntries, omittedCounts);
    }
  return lines;
}
