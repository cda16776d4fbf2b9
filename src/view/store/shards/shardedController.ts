/** Combines the controller's records of all shards, and translates them from replicas to machines. */

import { CONTROLLER, slotOf } from "../../../base/ids.ts";
import type {
  ControllerGroupView,
  ControllerStatus,
  Countdown,
} from "../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../model/protocol/controller/controllerMembers.ts";
import {
  type HypotheticalChange,
  predictController,
  predictMetadata,
} from "../../../model/protocol/controller/controllerPrediction.ts";
import type { ShardedClusterFrame } from "../../../model/protocol/frame.ts";
import type { MachineId } from "../../../model/protocol/shards/shards.ts";
import { isConnected } from "../clusterSelectors.ts";
import type { ControllerFault } from "../controller/controllerStatusText.ts";

export interface ControllerSummary {
  readonly status: ControllerStatus;
  readonly group: ControllerGroupView | undefined;
  /** Why no machine gets an answer; undefined if some machine does. */
  readonly fault: ControllerFault | undefined;
  /** The machines whose links to or from the controller are cut. */
  readonly disconnected: readonly MachineId[];
  /** The machines with a replica that the controller believes to be down. */
  readonly declaredDown: readonly MachineId[];
}

/** Undefined in a cluster without a controller. */
export function summarizeController({
  shards,
  machines,
  disconnectedLinks,
}: Pick<ShardedClusterFrame, "shards" | "machines" | "disconnectedLinks">): ControllerSummary | undefined {
  const first = shards[0]?.controller;
  if (first === undefined) return undefined;
  const condition = conditionOf(first);
  const ids = machines.map(({ id }) => id);
  const disconnected = ids.filter((id) => !isConnected(disconnectedLinks, id, CONTROLLER));
  const down = shards.flatMap(({ controller, replicas }) =>
    controller?.down.map((id) => replicas[slotOf(id)]?.machine),
  );
  const isolation = disconnected.length === ids.length ? "isolated" : undefined;
  return {
    status: first.status,
    group: first.group,
    fault: condition === "up" ? isolation : condition,
    disconnected,
    declaredDown: ids.filter((id) => down.includes(id)),
  };
}

/** The cluster with its controller or metadata as it would be after `change`. The replicas stay as they are. */
export function supposeShardedController<Shards extends Pick<ShardedClusterFrame, "shards">>(
  sharded: Shards,
  change: HypotheticalChange,
): Shards {
  const shards = sharded.shards.map((shard) => {
    const machines = shard.replicas.map(({ machine }) => machine);
    if (shard.metadata) return { ...shard, metadata: predictMetadata(shard.metadata, machines, change) };
    return shard.controller ? { ...shard, controller: predictController(shard.controller, machines, change) } : shard;
  });
  return { ...sharded, shards };
}

export interface ShardCountdown extends Countdown {
  readonly shard: number;
  readonly machine: MachineId;
}

/** The countdowns of all shards, soonest first. */
export function listShardCountdowns({ shards }: ShardedClusterFrame): readonly ShardCountdown[] {
  return shards
    .flatMap(({ controller, replicas }, shard) =>
      (controller?.countdowns ?? []).flatMap((countdown) => {
        const machine = replicas[slotOf(countdown.replicaId)]?.machine;
        return machine === undefined ? [] : [{ ...countdown, shard, machine }];
      }),
    )
    .sort((a, b) => a.endsAt - b.endsAt);
}
