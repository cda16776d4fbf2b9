/** Combines the controller's records of all shards, and translates them from replicas to machines. */
import { CONTROLLER, slotOf } from "../../base/ids.ts";
import type { ControllerStatus, Countdown } from "../../model/protocol/controller.ts";
import type { ShardedClusterFrame } from "../../model/protocol/frame.ts";
import type { MachineId } from "../../model/protocol/shards.ts";
import { isConnected } from "./clusterSelectors.ts";

export interface ControllerSummary {
  readonly status: ControllerStatus;
  /** Why no machine gets an answer; undefined if some machine does. */
  readonly fault: "down" | "paused" | "isolated" | undefined;
  /** The machines whose links to or from the controller are cut. */
  readonly disconnected: readonly MachineId[];
  /** The machines with a replica that the controller believes to be down. */
  readonly declaredDown: readonly MachineId[];
}

/** Undefined in a cluster without a controller. */
export function summarizeController({
  shards,
  machines,
  cuts,
}: Pick<ShardedClusterFrame, "shards" | "machines" | "cuts">): ControllerSummary | undefined {
  const status = shards[0]?.controller?.status;
  if (status === undefined) return undefined;
  const ids = machines.map(({ id }) => id);
  const disconnected = ids.filter((id) => !isConnected(cuts, id, CONTROLLER));
  const down = shards.flatMap(({ controller, copies }) => controller?.down.map((id) => copies[slotOf(id)]?.machine));
  const isolation = disconnected.length === ids.length ? "isolated" : undefined;
  return {
    status,
    fault: status === "up" ? isolation : status,
    disconnected,
    declaredDown: ids.filter((id) => down.includes(id)),
  };
}

export interface ShardCountdown extends Countdown {
  readonly shard: number;
  readonly machine: MachineId;
}

/** The countdowns of all shards, soonest first. */
export function listShardCountdowns({ shards }: ShardedClusterFrame): readonly ShardCountdown[] {
  return shards
    .flatMap(({ controller, copies }, shard) =>
      (controller?.countdowns ?? []).flatMap((countdown) => {
        const machine = copies[slotOf(countdown.replicaId)]?.machine;
        return machine === undefined ? [] : [{ ...countdown, shard, machine }];
      }),
    )
    .sort((a, b) => a.endsAt - b.endsAt);
}
