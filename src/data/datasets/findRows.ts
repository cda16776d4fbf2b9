/** Finds data set rows by a substring of their id or text. */
import type { DatasetContent, DatasetItem } from "../../model/protocol/dataset.ts";

/** The rows that match a typed text, the best match first. `hasMore` is true when there are more of them. */
export interface FoundRows {
  readonly rows: readonly DatasetItem[];
  readonly hasMore: boolean;
}

/** The rank of an item for `wanted`, in lower case: 0 if it is the id, up to 3 for a weak match, else undefined. */
function rankOf({ id, drafts }: DatasetItem, wanted: string): number | undefined {
  const name = id.toLowerCase();
  if (name === wanted) return 0;
  const text = drafts[0]?.text.toLowerCase() ?? "";
  if (name.startsWith(wanted)) return 1;
  if (text.startsWith(wanted)) return 2;
  return name.includes(wanted) || text.includes(wanted) ? 3 : undefined;
}

/** Up to `most` rows with `typed` in their id or text; the first rows when `typed` is empty. */
export function findRows({ items }: DatasetContent, typed: string, most: number): FoundRows {
  const wanted = typed.trim().toLowerCase();
  if (wanted === "") return { rows: items.slice(0, most), hasMore: items.length > most };
  const byRank: DatasetItem[][] = [[], [], [], []];
  let count = 0;
  for (const item of items) {
    const rank = rankOf(item, wanted);
    if (rank === undefined) continue;
    count += 1;
    const found = byRank[rank];
    if (found !== undefined && found.length < most) found.push(item);
  }
  return { rows: byRank.flat().slice(0, most), hasMore: count > most };
}
