// Chooses the item of each write. No item is written twice, so the final items show which writes were lost.
import { assertDefined } from "../../../src/base/assert.ts";
import type { Collection, ShardKeys } from "../adapters/adapter.ts";
import type { Layout } from "./layout.ts";

/** As many as the simulated collection has. */
const INITIAL_ITEMS = 240;
/** Of this many writes to a shard, one updates an initial item and one deletes another, for as long as any are left. */
const WRITE_CYCLE = 10;
/** For each shard's warm-up, and for its share of the initial items. */
const SPARE_KEYS = 400;

export interface ItemSupply {
  readonly initialKeys: readonly string[];
  /** A key that has not been used. */
  takeKey(shard: number): string;
  takeWrite(shard: number): { readonly key: string; readonly deletes?: boolean };
}

function nameKeys(shardCount: number, count: number): ShardKeys {
  return Array.from({ length: shardCount }, (_, shard) =>
    Array.from({ length: count }, (_, at) => `item-${shard}-${at}`),
  );
}

/** Loads the initial items. Without a collection there are none, and every write is an insert. */
export async function supplyItems(
  { shards, workload }: Pick<Layout, "shards" | "workload">,
  collection: Pick<Collection, "findKeys" | "load"> | undefined,
  runSeconds: number,
): Promise<ItemSupply> {
  const count = SPARE_KEYS + Math.ceil((runSeconds * workload.writesPerSecond) / shards.length);
  const keys = (await collection?.findKeys?.(count)) ?? nameKeys(shards.length, count);
  const initialCount = collection === undefined ? 0 : Math.ceil(INITIAL_ITEMS / shards.length);
  const initial = keys.map((own) => own.slice(0, initialCount));
  await collection?.load(initial);
  const stocks = keys.map((own) => ({
    initial: own.slice(0, initialCount),
    unused: own.slice(initialCount),
    writes: 0,
  }));
  const takeKey = (shard: number): string => assertDefined(stocks[shard]?.unused.shift(), "an unused key");
  return {
    initialKeys: initial.flat(),
    takeKey,
    takeWrite(shard) {
      const stock = assertDefined(stocks[shard], "the shard's keys");
      stock.writes += 1;
      const key = stock.writes % (WRITE_CYCLE / 2) === 0 ? stock.initial.shift() : undefined;
      return key === undefined ? { key: takeKey(shard) } : { key, deletes: stock.writes % WRITE_CYCLE === 0 };
    },
  };
}
