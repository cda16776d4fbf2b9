// Puts Weaviate's shards where the layout has them. Their names are random, and the rig numbers them alphabetically.
import { randomUUID } from "node:crypto";
import { z } from "zod";
import { assertDefined } from "../../../src/base/assert.ts";
import { errorMessage } from "../../../src/base/formatText.ts";
import type { Host, Layout } from "../rig/layout.ts";
import type { ShardKeys } from "./adapter.ts";
import { requestJson, requestText } from "./http.ts";
import { buildUrl, COLLECTION, SETUP_TIMEOUT_MS } from "./weaviateItems.ts";
import { DATA_PORT } from "./weaviateServer.ts";

const nodeSchema = z.object({ name: z.string(), shards: z.array(z.object({ name: z.string() })).nullish() });
const nodesSchema = z.object({ nodes: z.array(nodeSchema) });

/** The nodes that have loaded each shard, in the order of the layout's shards. */
export type Placement = readonly { readonly shard: string; readonly nodes: readonly string[] }[];

export interface Move {
  readonly shard: string;
  readonly from: readonly string[];
  readonly to: readonly string[];
}

export async function readPlacement(host: Host): Promise<Placement> {
  const { nodes } = nodesSchema.parse(await requestJson(buildUrl(host, `/nodes/${COLLECTION}?output=verbose`)));
  const copies = nodes.flatMap(({ name: node, shards }) => (shards ?? []).map(({ name }) => ({ node, shard: name })));
  return [...new Set(copies.map(({ shard }) => shard))].toSorted().map((shard) => ({
    shard,
    nodes: copies.filter((copy) => copy.shard === shard).map(({ node }) => node),
  }));
}

export function hasAllReplicas(placement: Placement, planned: Layout["shards"]): boolean {
  return planned.every(({ length }, at) => placement[at]?.nodes.length === length);
}

export function listMoves(placement: Placement, planned: Layout["shards"]): readonly Move[] {
  return placement.flatMap(({ shard, nodes }, at) => {
    const wanted = assertDefined(planned[at], "the shard's machines");
    const [from, to] = [nodes.filter((node) => !wanted.includes(node)), wanted.filter((node) => !nodes.includes(node))];
    return from.length + to.length > 0 ? [{ shard, from, to }] : [];
  });
}

/** Only for an empty shard: a replica without a source starts empty, so that nothing has to be copied. */
export async function moveReplicas(host: Host, { shard, from, to }: Move): Promise<void> {
  // A single plan would remove first, and leave too few replicas.
  for (const action of [{ addNodes: Object.fromEntries(to.map((node) => [node, ""])) }, { removeNodes: from }]) {
    const body = { planId: randomUUID(), collection: COLLECTION, shardScaleActions: { [shard]: action } };
    await requestText(buildUrl(host, "/replication/scale"), { body, timeoutMs: SETUP_TIMEOUT_MS });
  }
}

/** Confirms that the server has stored each of these keys in the shard that the rig computed. */
export async function checkShardKeys(hosts: readonly Host[], placement: Placement, keys: ShardKeys): Promise<void> {
  for (const [at, { shard, nodes }] of placement.entries()) {
    const { ip } = assertDefined(
      hosts.find(({ name }) => nodes.includes(name)),
      "a node with the shard",
    );
    const objects = `http://${ip}:${DATA_PORT}/indices/${COLLECTION}/shards/${shard}/objects`;
    for (const key of keys[at] ?? [])
      await requestText(`${objects}/${key}?check_exists=true`).catch((error: unknown) => {
        throw new Error(
          `Cannot confirm the shard of an item (${errorMessage(error)}). Use Weaviate 1.39, or one shard.`,
        );
      });
  }
}
