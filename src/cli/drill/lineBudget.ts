/** Fits a text into a number of lines by leaving out the last entries of its lists. */

/** Returns the first entries of the named list, as far as they have room. */
export type Take<List> = <Entry>(list: List, entries: readonly Entry[]) => readonly Entry[];

/**
 * Each cut names a list and the entries that it keeps at least. The cuts apply in order, one entry at a time, until the
 * text fits. `layOut` gets the number of omitted entries of each shortened list, so that the text can admit to them.
 */
export function fitToLines<List>(
  maxLines: number,
  cuts: readonly (readonly [list: List, least: number])[],
  layOut: (take: Take<List>, omitted: ReadonlyMap<List, number>) => readonly string[],
): readonly string[] {
  const omitted = new Map<List, number>();
  const kept = new Map<List, number>();
  const take: Take<List> = (list, entries) => {
    kept.set(list, entries.length - (omitted.get(list) ?? 0));
    return entries.slice(0, kept.get(list));
  };
  let lines = layOut(take, omitted);
  for (const [list, least] of cuts)
    while (lines.length > maxLines && (kept.get(list) ?? 0) > least) {
      omitted.set(list, (omitted.get(list) ?? 0) + 1);
      lines = layOut(take, omitted);
    }
  return lines;
}
