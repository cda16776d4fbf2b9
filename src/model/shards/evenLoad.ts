/** The items of the option `evenLoad`. A small data set leaves some of many shards empty, so these get copies. */
import { assertDefined } from "../../base/assert.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import { shardName } from "../protocol/shards/shards.ts";

/** Enough that consecutive writes to a shard usually change different items. */
export const MIN_ITEMS_PER_SHARD = 10;

const filledParts = new WeakMap<DatasetContent, DatasetContent>();

function addCopies(part: DatasetContent, fullDataset: DatasetContent, shard: number): DatasetContent {
  const { name, label, similarity, dimension, items, initialCount } = part;
  // Copies of the shard's own items are near its centre, if items are divided by nearness.
  const originals = items.length > 0 ? items : fullDataset.items;
  const duplicates = Array.from({ length: MIN_ITEMS_PER_SHARD - initialCount }, (_, index) => {
    const { id, drafts } = assertDefined(originals[(shard + index) % originals.length], "an item to copy");
    return { id: `${id}~${shardName(shard)}${index + 1}`, drafts };
  });
  return {
    ...{ name, label, similarity, dimension },
    items: items.toSpliced(initialCount, 0, ...duplicates),
    initialCount: MIN_ITEMS_PER_SHARD,
    get byMeaning() {
      return part.byMeaning && fullDataset.byMeaning && fillShard(part.byMeaning, fullDataset.byMeaning, shard);
    },
  };
}

/** A shard's `part` of the data set `fullDataset`, with enough initial items. Any copies are among its first items. */
export function fillShard(part: DatasetContent, fullDataset: DatasetContent, shard: number): DatasetContent {
  if (part.initialCount >= MIN_ITEMS_PER_SHARD) return part;
  const paddedPart = filledParts.get(part) ?? addCopies(part, fullDataset, shard);
  filledParts.set(part, paddedPart);
  return paddedPart;
}
