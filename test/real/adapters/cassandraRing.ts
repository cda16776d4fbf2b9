// Cassandra's ring. Each node has one token, so a shard is the range before a node, and its copies are on the next nodes.
import { memberCount, type RunConfig } from "../../../src/model/protocol/config/config.ts";
import type { Host, Layout } from "../rig/layout.ts";
import type { ShardKeys } from "./adapter.ts";

const TOKEN_COUNT = 2n ** 64n;
/** The ranges are equally large, so a few times the even share is ample. */
const MAX_TRIALS_PER_KEY = 5;

export function explainUnsupportedRing(config: RunConfig): string | undefined {
  if (config.cluster.regions.length > 0)
    return "the rig has only one data centre. Give replication_factor as one number, and remove any regions.";
  if (config.shards !== undefined && config.shards.count !== memberCount(config))
    return `the rig gives each node one range of the ring, so it needs as many shards as nodes. Use --set nodes=${memberCount(config)} instead of the options of shards.`;
  return undefined;
}

/** The tokens divide the ring evenly, in the order of the nodes' addresses. */
export function chooseToken(host: Host, members: readonly Host[]): bigint {
  const position = members.filter(({ ip }) => ip < host.ip).length;
  return (TOKEN_COUNT * BigInt(2 * position + 1)) / BigInt(2 * members.length) - TOKEN_COUNT / 2n;
}

/** `count` keys for each shard. `listReplicas` names the machines that really store a key, in the order of the ring. */
export function findShardKeys(
  shards: Layout["shards"],
  listReplicas: (key: string) => readonly string[],
  count: number,
): ShardKeys {
  const keys = new Map(shards.map((names): [string, string[]] => [names.join(), []]));
  for (let ordinal = 0; ordinal < MAX_TRIALS_PER_KEY * count * shards.length; ordinal += 1) {
    const key = `item-${ordinal}`;
    keys.get(listReplicas(key).join())?.push(key);
    const found = [...keys.values()];
    if (found.length === shards.length && found.every(({ length }) => length >= count))
      return found.map((own) => own.slice(0, count));
  }
  throw new Error("Cassandra's ring does not place the shards as the scenario does. Describe the cluster with nodes.");
}
