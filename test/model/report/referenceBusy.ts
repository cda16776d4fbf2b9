/** A slow reference for `busy` and `peakBusy`: each machine has a backlog of work, which drains as time passes. */
import { assertDefined } from "../../../src/base/assert.ts";
import { isReplica, slotOf } from "../../../src/base/ids.ts";
import { replicaRecordOf } from "../../../src/model/cluster/applyEffects.ts";
import type { Observer } from "../../../src/model/observers/combineObservers.ts";
import { type MachineId, machineName } from "../../../src/model/protocol/shards/shards.ts";
import { workTime } from "../../../src/model/replica/simulatedMachine.ts";
import type { ShardedCluster } from "../../../src/model/shards/shardedCluster.ts";

const SECOND = 1_000_000;

interface Machine {
  backlog: number;
  uptime: number;
  readonly busySpans: { readonly from: number; readonly to: number }[];
}

export class ReferenceBusy {
  readonly #sharded: ShardedCluster;
  readonly #machines = new Map<MachineId, Machine>();

  constructor(sharded: ShardedCluster) {
    this.#sharded = sharded;
    for (const [shard, cluster] of sharded.clusters.entries()) {
      const original = assertDefined(cluster.shared, "a shard's surroundings");
      // Observers hear of a message when it is handled, which is too late if the machine crashes before that.
      cluster.shared = {
        ...original,
        scheduleArrival: (flight) => {
          const { to, message, arrivedAt } = flight;
          if (isReplica(to) && arrivedAt === undefined) {
            const { conditions } = replicaRecordOf(cluster, to);
            if (!conditions.paused)
              this.#hostOf(shard, slotOf(to)).backlog += workTime(
                cluster.config.cluster,
                to,
                conditions,
                message,
                false,
              );
          }
          return original.scheduleArrival(flight);
        },
      };
    }
  }

  /** A wipe discards the backlog although the machine is never seen down. */
  observeShard(shard: number): Observer {
    return {
      fact: ({ fact }) => {
        if (fact.kind !== "commandDone" || fact.command.kind !== "wipe") return;
        this.#hostOf(shard, slotOf(fact.command.replicaId)).backlog = 0;
      },
    };
  }

  /** Lets a time pass in which no event happens. */
  pass(from: number, to: number): void {
    for (const { id, isUp } of this.#sharded.state.machines) {
      const machine = this.#machine(id);
      if (isUp) machine.uptime += to - from;
      else machine.backlog = 0;
      const done = Math.min(machine.backlog, to - from);
      machine.backlog -= done;
      machine.busySpans.push({ from, to: from + done });
    }
  }

  addUp(): Record<string, { readonly busy: number; readonly peakBusy: number }> {
    const { machines, now } = this.#sharded.state;
    return Object.fromEntries(
      machines.map(({ id }) => {
        const { uptime, busySpans } = this.#machine(id);
        const busyBetween = (start: number, end: number) =>
          busySpans.reduce((sum, { from, to }) => sum + Math.max(0, Math.min(to, end) - Math.max(from, start)), 0);
        const busy = uptime === 0 ? 0 : busyBetween(0, now) / uptime;
        let peakBusy = busy;
        for (let start = 0; start < now; start += SECOND)
          peakBusy = Math.max(peakBusy, busyBetween(start, start + SECOND) / SECOND);
        return [machineName(id), { busy, peakBusy }];
      }),
    );
  }

  #hostOf(shard: number, slot: number): Machine {
    return this.#machine(assertDefined(this.#sharded.state.table[shard]?.[slot], "a replica's machine"));
  }

  #machine(id: MachineId): Machine {
    const machine = this.#machines.get(id) ?? { backlog: 0, uptime: 0, busySpans: [] };
    this.#machines.set(id, machine);
    return machine;
  }
}
