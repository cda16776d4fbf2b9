/** Finds data set rows by a substring of their id or text. */
import type { DatasetContent, DatasetItem } from "../../model/protocol/dataset.ts";

/** The rows that match a typed text, the best match first. `hasMore` is true when there are more of them. */
export interface FoundRows {
  readonly rows: readonly DatasetItem[];
  readonly hasMore: boolean;
}

/** The rank of an item for `needle`, in lower case: 0 if it is the id, up to 3 for a weak match, else undefined. */
function rankOf({ id, drafts }: DatasetItem, needle: string): number | undefined {
  const name = id.toLowerCase();
  if (name === needle) return 0;
  const text = drafts[0]?.text.toLowerCase() ?? "";
  if (name.startsWith(needle)) return 1;
  if (text.startsWith(needle)) return 2;
  return name.includes(needle) || text.includes(needle) ? 3 : undefined;
}

/** Up to `maxRows` rows with `input` in their id or text; the first rows when `input` is empty. */
export function findRows({ items }: DatasetContent, input: string, maxRows: number): FoundRows {
  const needle = input.trim().toLowerCase();
  if (needle === "") return { rows: items.slice(0, maxRows), hasMore: items.length > maxRows };
  const byRank: DatasetItem[][] = [[], [], [], []];
  let count = 0;
  for (const item of items) {
    const rank = rankOf(item, needle);
    if (rank === undefined) continue;
    count += 1;
    const rankMatches = byRank[rank];
    if (rankMatches !== undefined && rankMatches.length < maxRows) rankMatches.push(item);
  }
  return { rows: byRank.flat().slice(0, maxRows), hasMore: count > maxRows };
}
