/** A small least-recently-used cache, for results that are slow to compute and large to keep. */

/** Two entries, because a comparison alternates between two runs. */
const DEFAULT_MAX_ENTRIES = 2;

export class LruCache<Key, Value> {
  /** Results by key; the one that was used last is at the end. */
  readonly #values = new Map<Key, Value>();
  readonly #maxEntries: number;

  constructor(maxEntries = DEFAULT_MAX_ENTRIES) {
    this.#maxEntries = maxEntries;
  }

  /** Returns the cached value for `key`, or undefined on a miss. */
  find(key: Key): Value | undefined {
    const value = this.#values.get(key);
    return value === undefined ? undefined : this.get(key, () => value);
  }

  /** Returns the cached value for `key`, and calls `create` on a miss. */
  get(key: Key, create: () => Value): Value {
    const value = this.#values.get(key) ?? create();
    this.#values.delete(key);
    this.#values.set(key, value);
    for (const oldest of this.#values.keys()) {
      if (this.#values.size <= this.#maxEntries) break;
      this.#values.delete(oldest);
    }
    return value;
  }
}

/** Gets or creates the cache for `owner`. The cache is garbage-collected with its owner. */
export function getCacheFor<Owner extends object, Key, Value>(
  caches: WeakMap<Owner, LruCache<Key, Value>>,
  owner: Owner,
): LruCache<Key, Value> {
  const recent = caches.get(owner) ?? new LruCache<Key, Value>();
  caches.set(owner, recent);
  return recent;
}
