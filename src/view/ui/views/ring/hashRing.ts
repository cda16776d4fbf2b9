/** Derives the hash ring from a sharded run. Positions are fractions of a full circle, clockwise from the top. */
import { assertDefined } from "../../../../base/assert.ts";
import { replicaIds } from "../../../../base/ids.ts";
import type { RunConfig } from "../../../../model/protocol/config/config.ts";
import type { ShardedClusterFrame } from "../../../../model/protocol/frame.ts";
import {
  computeModuloPlacements,
  computePlacement,
  countMovedReplicas,
  hashShard,
  listRingPoints,
} from "../../../../model/protocol/shards/placement.ts";
import type { PlacementTable } from "../../../../model/protocol/shards/placementTable.ts";
import { type MachineId, shardName } from "../../../../model/protocol/shards/shards.ts";
import { getPlacementState } from "../../../narration/shards/rebalancePlan.ts";

const HASH_RANGE = 2 ** 32;

/** The stretch of the ring that ends at `position`. `from` is negative if the arc passes the top. */
export interface RingArc {
  readonly machine: MachineId;
  readonly from: number;
  readonly position: number;
}

/** The placement at the start of the run, and now. */
export interface PlacementChange {
  readonly before: PlacementTable;
  readonly after: PlacementTable;
}

export interface RingLayout {
  /** The points of each machine. */
  readonly virtualNodes: number;
  /** Includes machines that have left the ring but still host replicas. */
  readonly machines: readonly MachineId[];
  /** One arc for each virtual node. */
  readonly arcs: readonly RingArc[];
  /** The stretches that had another owner at the start of the run. */
  readonly reassignedArcs: readonly RingArc[];
}

export interface HashRing extends RingLayout {
  readonly shards: readonly { readonly name: string; readonly position: number; readonly hasMoved: boolean }[];
  readonly actual: PlacementChange;
  readonly modulo: PlacementChange;
}

type RingPoint = Omit<RingArc, "from">;

function findOwner(points: readonly RingPoint[], position: number): MachineId {
  return assertDefined(points.find(({ position: at }) => at >= position) ?? points[0], "a point on the ring").machine;
}

function listArcs(points: readonly RingPoint[]): readonly RingArc[] {
  return points.map((point, index) => ({
    ...point,
    from: assertDefined(points.at(index - 1), "the previous point").position - (index === 0 ? 1 : 0),
  }));
}

function listStayingMachines({ machines }: ShardedClusterFrame): readonly MachineId[] {
  return machines.filter(({ isLeaving }) => !isLeaving).map(({ id }) => id);
}

/** `virtualNodes` can differ from the run's own setting. */
export function layOutRing(frame: ShardedClusterFrame, { seed, cluster }: RunConfig, virtualNodes: number): RingLayout {
  const placementConfig = { ...frame.config, seed, replicaCount: cluster.replicaCount, virtualNodes };
  const locate = (machines: readonly MachineId[]) =>
    listRingPoints(placementConfig, machines).map(({ machine, at }) => ({ machine, position: at / HASH_RANGE }));
  const [initial, current] = [locate(replicaIds(placementConfig.machines)), locate(listStayingMachines(frame))];
  const boundaries = [...new Set([...initial, ...current].map(({ position }) => position))].sort((a, b) => a - b);
  const arcs = listArcs(boundaries.map((position) => ({ position, machine: findOwner(current, position) })));
  return {
    virtualNodes,
    machines: frame.machines.map(({ id }) => id),
    arcs: listArcs(current),
    reassignedArcs: arcs.filter(({ position, machine }) => findOwner(initial, position) !== machine),
  };
}

export function buildHashRing(frame: ShardedClusterFrame, config: RunConfig): HashRing {
  const { seed, cluster } = config;
  const placementConfig = { ...frame.config, seed, replicaCount: cluster.replicaCount };
  const [before, after] = [computePlacement(placementConfig), getPlacementState(frame).table];
  return {
    ...layOutRing(frame, config, placementConfig.virtualNodes),
    shards: after.map((hosts, shard) => ({
      name: shardName(shard),
      position: hashShard(shard, seed) / HASH_RANGE,
      hasMoved: countMovedReplicas(before.slice(shard, shard + 1), [hosts]) > 0,
    })),
    actual: { before, after },
    modulo: computeModuloPlacements(placementConfig, listStayingMachines(frame)),
  };
}
