// Finds the shard of an id without writing it. Weaviate hashes ids onto a random ring, which its API does not reveal.
import type { ShardKeys } from "./adapter.ts";

/** The ring gives every shard about the same share, so a few times the even share is ample. */
const MAX_TRIALS_PER_KEY = 5;
const RANGE = /"upper":(\d+),"ownsPercentage":[^,]+,"assignedToPhysical":"(\w+)"/g;
const [MURMUR_C1, MURMUR_C2] = [0x87c37b91114253d5n, 0x4cf5ad432745937fn];

/** Sorted by `upper`, the greatest hash of each range. */
export type Ring = readonly { readonly upper: bigint; readonly shard: string }[];

export function buildKey(ordinal: number): string {
  return `00000000-0000-4000-8000-${`${ordinal}`.padStart(12, "0")}`;
}

/** The entry that creates the collection contains the ring as JSON. */
export function parseRing(raftLog: string): Ring {
  return [...raftLog.matchAll(RANGE)]
    .map(([, upper = "", shard = ""]) => ({ upper: BigInt(upper), shard }))
    .toSorted((a, b) => Number(a.upper - b.upper));
}

function wrap(value: bigint): bigint {
  return BigInt.asUintN(64, value);
}

function rotate(value: bigint, bits: bigint): bigint {
  return wrap(value << bits) | (wrap(value) >> (64n - bits));
}

function finalize(value: bigint): bigint {
  const fold = (word: bigint): bigint => wrap(word) ^ (wrap(word) >> 33n);
  return fold(fold(fold(value) * 0xff51afd7ed558ccdn) * 0xc4ceb9fe1a85ec53n);
}

/** The first half of MurmurHash3 x64 128 with seed 0. A UUID is exactly one of its blocks. */
function hashKey(key: string): bigint {
  const block = Buffer.from(key.replaceAll("-", ""), "hex");
  const low = rotate(rotate(block.readBigUInt64LE(0) * MURMUR_C1, 31n) * MURMUR_C2, 27n) * 5n + 0x52dce729n;
  const high = (rotate(rotate(block.readBigUInt64LE(8) * MURMUR_C2, 33n) * MURMUR_C1, 31n) + low) * 5n + 0x38495ab5n;
  const [first, second] = [low ^ BigInt(block.length), high ^ BigInt(block.length)];
  return wrap(finalize(first + second) + finalize(first + 2n * second));
}

/** `count` keys for each of the named shards. */
export function findShardKeys(ring: Ring, shards: readonly string[], count: number): ShardKeys {
  const keys = shards.map((): string[] => []);
  for (let ordinal = 0; ordinal < MAX_TRIALS_PER_KEY * count * shards.length; ordinal += 1) {
    const key = buildKey(ordinal);
    const hash = hashKey(key);
    const range = ring.find(({ upper }) => hash <= upper) ?? ring[0];
    if (range !== undefined) keys[shards.indexOf(range.shard)]?.push(key);
    if (keys.every(({ length }) => length >= count)) return keys.map((own) => own.slice(0, count));
  }
  throw new Error("Cannot find the ids of every shard in Weaviate's Raft log. Use version 1.39, or one shard.");
}
