/** The items of the option `evenLoad`. A small data set leaves some of many shards empty, so these get copies. */
import { present } from "../../base/assert.ts";
import type { DatasetContent } from "../protocol/dataset.ts";
import { shardName } from "../protocol/shards/shards.ts";

/** Enough that consecutive writes to a shard usually change different items. */
export const MIN_ITEMS_PER_SHARD = 10;

const filledParts = new WeakMap<DatasetContent, DatasetContent>();

function addCopies(part: DatasetContent, whole: DatasetContent, shard: number): DatasetContent {
  const { name, label, similarity, dimension, items, initialCount } = part;
  // Copies of the shard's own items are near its centre, if items are divided by nearness.
  const originals = items.length > 0 ? items : whole.items;
  const copies = Array.from({ length: MIN_ITEMS_PER_SHARD - initialCount }, (_, at) => {
    const { id, drafts } = present(originals[(shard + at) % originals.length], "an item to copy");
    return { id: `${id}~${shardName(shard)}${at + 1}`, drafts };
  });
  return {
    ...{ name, label, similarity, dimension },
    items: items.toSpliced(initialCount, 0, ...copies),
    initialCount: MIN_ITEMS_PER_SHARD,
    get byMeaning() {
      return part.byMeaning && whole.byMeaning && fillShard(part.byMeaning, whole.byMeaning, shard);
    },
  };
}

/** A shard's `part` of the data set `whole`, with enough initial items. Any copies are among its first items. */
export function fillShard(part: DatasetContent, whole: DatasetContent, shard: number): DatasetContent {
  if (part.initialCount >= MIN_ITEMS_PER_SHARD) return part;
  const filled = filledParts.get(part) ?? addCopies(part, whole, shard);
  filledParts.set(part, filled);
  return filled;
}
