/** Manages one `ReplicaHost` per shard, and reuses them for another run if the replica placement still matches. */
import { assertDefined } from "../base/assert.ts";
import { type ReplicaId, slotOf } from "../base/ids.ts";
import { machinesOfShard, type PlacementTable } from "../model/protocol/shards/placementTable.ts";
import type { MachineId } from "../model/protocol/shards/shards.ts";
import type { ShardedRun } from "../model/shards/shardedRun.ts";
import type { ReplicaHost } from "./replicaHost.ts";

/** `machineOf` returns the machine on which a replica should start. */
export type ShardHostFactory = (machineOf: (replica: ReplicaId) => MachineId) => ReplicaHost;

export class ShardHosts {
  readonly #createHost: ShardHostFactory | undefined;
  /** The placement table of the hosted cluster. */
  #state: { readonly table: PlacementTable } = { table: [] };
  #hosts: readonly ReplicaHost[] = [];
  /** For each shard, the machine on which each replica last started. */
  #placements: readonly Map<ReplicaId, MachineId>[] = [];

  constructor(createHost: ShardHostFactory | undefined) {
    this.#createHost = createHost;
  }

  /** Returns one host per shard, reusing the current hosts if possible. Throws if there is no factory. */
  hostsFor({ sharded: { state } }: ShardedRun): readonly ReplicaHost[] {
    const createHost = this.#createHost;
    if (createHost === undefined) throw new Error("a sharded cluster cannot run here");
    this.#state = state;
    const isInPlace = (host: ReplicaHost, shard: number) =>
      host.running().every((replica) => {
        const machine = machinesOfShard(state.table, shard)[slotOf(replica)];
        return (
          machine !== undefined &&
          (assertDefined(this.#placements[shard], "a shard").get(replica) ?? machine) === machine
        );
      });
    if (this.#hosts.length === state.table.length && this.#hosts.every(isInPlace)) return this.#hosts;
    this.close();
    this.#state = state;
    const placements = state.table.map(() => new Map<ReplicaId, MachineId>());
    this.#placements = placements;
    this.#hosts = placements.map((placement, shard) =>
      createHost((replica) => {
        const machine = assertDefined(machinesOfShard(this.#state.table, shard)[slotOf(replica)], "a copy's machine");
        placement.set(replica, machine);
        return machine;
      }),
    );
    return this.#hosts;
  }

  close(): void {
    for (const host of this.#hosts) host.close();
    this.#hosts = [];
    this.#placements = [];
    this.#state = { table: [] };
  }
}
