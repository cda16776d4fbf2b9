/** How a client merges its shards' answers. Sent searches and previews share these rules. */
import { isNearer, type Neighbour } from "../item.ts";
import type { MergedAnswer } from "./shards.ts";

/** The `k` nearest items across all shards, by descending score and then by id. */
export function mergeNeighbours<Result extends Neighbour>(
  parts: readonly { readonly shard: number; readonly neighbours: readonly Result[] }[],
  k: number,
): readonly (Result & { readonly shard: number })[] {
  const merged: (Result & { readonly shard: number })[] = [];
  for (const { shard, neighbours } of parts) {
    for (const neighbour of neighbours) {
      const rank = 1 + merged.findLastIndex((entry) => !isNearer(neighbour, entry));
      // With many shards, few items get a place even for a while, so only those are copied.
      if (rank >= k) continue;
      merged.splice(rank, 0, { ...neighbour, shard });
      if (merged.length > k) merged.pop();
    }
  }
  return merged;
}

/** If a shard is silent, the search has no answer, or a partial one with `allowsPartialAnswers`. */
export function mergeOutcomes(
  parts: readonly { readonly outcome: "open" | MergedAnswer["parts"][number]["outcome"] }[],
  allowsPartialAnswers: boolean,
): MergedAnswer["outcome"] {
  if (parts.some(({ outcome }) => outcome === "skipped")) return "skipped";
  if (parts.every(({ outcome }) => outcome === "answered" || outcome === "omitted")) return "whole";
  return allowsPartialAnswers && parts.some(({ outcome }) => outcome === "answered") ? "partial" : "none";
}
