/** Which machine hosts each replica of each shard. `placement.ts` computes this table. */
import { assertDefined } from "../../../base/assert.ts";
import type { MachineId } from "./shards.ts";

/** The machine of each replica of one shard, by slot; undefined for a removed replica. */
export type ShardPlacement = readonly (MachineId | undefined)[];

export type PlacementTable = readonly ShardPlacement[];

/** Throws if there is no such shard. Users' shard numbers are checked before they reach the model. */
export function machinesOfShard(table: PlacementTable, shard: number): ShardPlacement {
  return assertDefined(table[shard], "the machines of a shard");
}
