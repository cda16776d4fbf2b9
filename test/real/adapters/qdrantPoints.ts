// The rig's own reads and writes of Qdrant's items, which it calls points. A key is a point's integer id, as text.
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import { INITIAL_VERSION } from "../../../src/model/protocol/search/searchRecords.ts";
import type { Host } from "../rig/layout.ts";
import type { Items, ShardKeys } from "./adapter.ts";
import { requestJson } from "./http.ts";
import { buildVector, PROBE_QUERY, readVersion } from "./itemVectors.ts";
import { awaitPlacement, SETUP_TIMEOUT_MS } from "./qdrantPlacement.ts";
import { collectionUrlOf } from "./qdrantServer.ts";

/** Above the most writes that a run can send. */
export const MAX_ITEMS = 100_000;
const SCRATCH_COLLECTION = "keys";
const MAX_KEY_ROUNDS = 20;
/** The hash ring is uneven, so each round tries this many times the ids that an even one would need. */
const KEY_SURPLUS = 1.2;

const completedSchema = z.object({ result: z.object({ status: z.literal("completed") }) });
const idsSchema = z.object({ result: z.object({ points: z.array(z.object({ id: z.number() })) }) });
const hitsSchema = z.object({ result: z.object({ points: z.array(z.object({ id: z.number(), score: z.number() })) }) });

function listIds(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, at) => first + at);
}

async function upsert(collectionUrl: string, points: readonly object[]): Promise<void> {
  const url = `${collectionUrl}/points?wait=true`;
  completedSchema.parse(await requestJson(url, { method: "PUT", body: { points }, timeoutMs: SETUP_TIMEOUT_MS }));
}

export function loadItems(host: Host, keys: ShardKeys): Promise<void> {
  const points = keys.flat().map((key) => ({ id: Number(key), vector: buildVector(key, INITIAL_VERSION) }));
  return upsert(collectionUrlOf(host), points);
}

/** An exact search uses no index, so it finds every stored item. */
export async function searchAll(host: Host, timeoutMs: number): Promise<Items> {
  const body = { query: PROBE_QUERY, limit: MAX_ITEMS, params: { exact: true } };
  const { result } = hitsSchema.parse(await requestJson(`${collectionUrlOf(host)}/points/query`, { body, timeoutMs }));
  if (result.points.length >= MAX_ITEMS)
    throw new Error(`The answer of ${host.name} filled its limit, so it may lack items.`);
  return Object.fromEntries(result.points.map(({ id, score }) => [id, readVersion(score)]));
}

/** A point's shard depends only on its id and the number of shards, so a scratch collection shows where ids go. */
export async function findKeys(nodes: readonly Host[], shardCount: number, count: number): Promise<ShardKeys> {
  if (shardCount === 1) return [listIds(0, count).map(String)];
  const url = collectionUrlOf(assertDefined(nodes[0], "a node"), SCRATCH_COLLECTION);
  const timeoutMs = SETUP_TIMEOUT_MS;
  const small = { wal_config: { wal_capacity_mb: 1 }, optimizers_config: { default_segment_number: 1 } };
  await requestJson(url, { method: "PUT", body: { ...small, vectors: {}, shard_number: shardCount }, timeoutMs });
  const placement = await awaitPlacement(nodes, SCRATCH_COLLECTION);
  const readKeys = async (shard: number): Promise<readonly string[]> => {
    const holder = placement.find(({ ownShards }) => ownShards.includes(shard));
    const shardUrl = `${collectionUrlOf(assertDefined(holder, "the shard's node").host, SCRATCH_COLLECTION)}/shards/${shard}`;
    const body = { limit: count, with_payload: false };
    const { result } = idsSchema.parse(await requestJson(`${shardUrl}/points/scroll`, { body, timeoutMs }));
    return result.points.map(({ id }) => `${id}`);
  };
  for (let round = 0, nextId = 0, missing = count; round < MAX_KEY_ROUNDS; round += 1) {
    const points = listIds(nextId, Math.ceil(KEY_SURPLUS * missing * shardCount)).map((id) => ({ id, vector: {} }));
    nextId += points.length;
    await upsert(url, points);
    const keys = await Promise.all(listIds(0, shardCount).map(readKeys));
    missing = count - Math.min(...keys.map(({ length }) => length));
    if (missing > 0) continue;
    await requestJson(url, { method: "DELETE", timeoutMs });
    return keys;
  }
  throw new Error(`A shard still has fewer than ${count} keys after ${MAX_KEY_ROUNDS} rounds.`);
}
