// Qdrant places replicas at random, so the rig moves them to the scenario's machines while they are still empty.
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import type { Host, Layout } from "../rig/layout.ts";
import { waitFor } from "../rig/waiting.ts";
import { MAX_START_SECONDS } from "./adapter.ts";
import { requestJson } from "./http.ts";
import { collectionUrlOf } from "./qdrantServer.ts";

export const SETUP_TIMEOUT_MS = 60_000;
const SETUP_POLL_INTERVAL_MS = 100;

const replicasSchema = z.array(z.object({ shard_id: z.number(), state: z.string() }));
const placementSchema = z.object({
  result: z.object({
    peer_id: z.number(),
    local_shards: replicasSchema,
    remote_shards: replicasSchema,
    shard_transfers: z.array(z.unknown()),
  }),
});

/** What one node knows about a collection. */
export interface NodePlacement {
  readonly host: Host;
  readonly peerId: number;
  readonly ownShards: readonly number[];
  readonly areOwnActive: boolean;
  /** True if every node's replicas are active, and none is being copied. */
  readonly isSettled: boolean;
}

interface ShardMove {
  readonly shard_id: number;
  readonly from_peer_id: number;
  readonly to_peer_id: number;
}

/** Polls often, because a cluster's start consists of many short steps. */
export function awaitSetup<Value>(what: string, check: () => Promise<Value | false>): Promise<Value> {
  return waitFor(what, MAX_START_SECONDS, check, SETUP_POLL_INTERVAL_MS);
}

function areActive(replicas: z.infer<typeof replicasSchema>): boolean {
  return replicas.every(({ state }) => state === "Active");
}

export async function readPlacement(host: Host, collection?: string): Promise<NodePlacement> {
  const { result } = placementSchema.parse(await requestJson(`${collectionUrlOf(host, collection)}/cluster`));
  return {
    host,
    peerId: result.peer_id,
    ownShards: result.local_shards.map(({ shard_id }) => shard_id),
    areOwnActive: areActive(result.local_shards),
    isSettled: areActive([...result.local_shards, ...result.remote_shards]) && result.shard_transfers.length === 0,
  };
}

export function awaitPlacement(nodes: readonly Host[], collection?: string): Promise<readonly NodePlacement[]> {
  const readSettled = async (): Promise<readonly NodePlacement[] | false> => {
    const placement = await Promise.all(nodes.map((host) => readPlacement(host, collection)));
    return placement.every(({ isSettled }) => isSettled) && placement;
  };
  return awaitSetup("every replica to be active", readSettled);
}

export function isAsPlanned({ host, ownShards, isSettled }: NodePlacement, shards: Layout["shards"]): boolean {
  return isSettled && shards.every((names, shard) => names.includes(host.name) === ownShards.includes(shard));
}

export function planMoves(placement: readonly NodePlacement[], shards: Layout["shards"]): readonly ShardMove[] {
  return shards.flatMap((names, shard) => {
    const sources = placement.filter(({ host, ownShards }) => ownShards.includes(shard) && !names.includes(host.name));
    const targets = placement.filter(({ host, ownShards }) => !ownShards.includes(shard) && names.includes(host.name));
    return targets.map(({ peerId }, at) => ({
      shard_id: shard,
      from_peer_id: assertDefined(sources[at], "a misplaced replica").peerId,
      to_peer_id: peerId,
    }));
  });
}

export async function isPlaced(nodes: readonly Host[], shards: Layout["shards"]): Promise<boolean> {
  const placement = await Promise.all(nodes.map((host) => readPlacement(host)));
  return placement.every((node) => isAsPlanned(node, shards));
}

export async function placeReplicas(nodes: readonly Host[], shards: Layout["shards"]): Promise<void> {
  const url = `${collectionUrlOf(assertDefined(nodes[0], "a node"))}/cluster`;
  // An empty shard has no records to stream, whereas the default method would copy its files.
  for (const move of planMoves(await awaitPlacement(nodes), shards))
    await requestJson(url, {
      body: { move_shard: { ...move, method: "stream_records" } },
      timeoutMs: SETUP_TIMEOUT_MS,
    });
  await awaitSetup("the replicas to move", () => isPlaced(nodes, shards));
}
