/** Remembers how a dataset was divided among shards, which is slow to compute and large to keep. */
import { LRUCache } from "lru-cache";

/** Two entries, because a comparison alternates between two runs. */
const MAX_ENTRIES_PER_OWNER = 2;

type CacheKey = object | string | number;

/** An owner's results are garbage-collected with the owner. */
export type ShardingCache<Owner extends object, Key extends CacheKey, Value extends object> = WeakMap<
  Owner,
  LRUCache<Key, Value>
>;

/** Calls `compute` only if `owner` has no result for `key`. */
export function getOrCompute<Owner extends object, Key extends CacheKey, Value extends object>(
  caches: ShardingCache<Owner, Key, Value>,
  owner: Owner,
  key: Key,
  compute: () => Value,
): Value {
  const cache = caches.get(owner) ?? new LRUCache<Key, Value>({ max: MAX_ENTRIES_PER_OWNER });
  caches.set(owner, cache);
  const value = cache.get(key) ?? compute();
  cache.set(key, value);
  return value;
}
