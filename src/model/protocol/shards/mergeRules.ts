/** How a client merges its shards' answers. Sent searches and previews share these rules. */
import type { Neighbour } from "../item.ts";
import type { MergedAnswer } from "./shards.ts";

/** The `k` nearest items across all shards, by descending score and then by id. */
export function mergeNeighbours<Found extends Neighbour>(
  parts: readonly { readonly shard: number; readonly neighbours: readonly Found[] }[],
  k: number,
): readonly (Found & { readonly shard: number })[] {
  const all = parts.flatMap(({ shard, neighbours }) => neighbours.map((neighbour) => ({ ...neighbour, shard })));
  return all.sort((a, b) => b.score - a.score || (a.id < b.id ? -1 : 1)).slice(0, k);
}

/** If a shard is silent, the search has no answer, or a partial one with `partialAnswers`. */
export function mergeOutcomes(
  parts: readonly { readonly outcome: "open" | MergedAnswer["parts"][number]["outcome"] }[],
  partialAnswers: boolean,
): MergedAnswer["outcome"] {
  if (parts.some(({ outcome }) => outcome === "skipped")) return "skipped";
  if (parts.every(({ outcome }) => outcome === "answered" || outcome === "omitted")) return "whole";
  return partialAnswers && parts.some(({ outcome }) => outcome === "answered") ? "partial" : "none";
}
