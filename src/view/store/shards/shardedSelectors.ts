/** Selectors for a sharded cluster: its machines, zones and partitions. */
import {
  type Address,
  type ClientId,
  CONTROLLER,
  clientSlotOf,
  isClient,
  isReplica,
  replicaId,
  slotOf,
} from "../../../base/ids.ts";
import { ZERO } from "../../../base/units.ts";
import type { DisconnectedLink, ShardedClusterFrame, ShardFrame } from "../../../model/protocol/frame.ts";
import { type MachineId, shardName, zoneOf } from "../../../model/protocol/shards/shards.ts";
import { isConnected } from "../clusterSelectors.ts";
import type { ReplicaSummary, RunState } from "../runState.ts";

export type MachineSummary = ShardedClusterFrame["machines"][number] & {
  /** The indexes of the shards that have a replica on this machine. */
  readonly shards: readonly number[];
  /** Numbers of the shards whose leader is on this machine. */
  readonly ledShards: readonly number[];
};

export function summarizeMachines({ machines, shards }: ShardedClusterFrame): readonly MachineSummary[] {
  return machines.map((machine) => {
    const hosted = shards.flatMap(({ replicas, leader }, shard) => {
      const slot = replicas.findIndex((copy) => copy.machine === machine.id);
      return slot < 0 ? [] : [{ shard, isLeader: leader !== undefined && slotOf(leader) === slot }];
    });
    const ledShards = hosted.filter(({ isLeader }) => isLeader).map(({ shard }) => shard);
    return { ...machine, shards: hosted.map(({ shard }) => shard), ledShards };
  });
}

export function getMachinesInZone(
  { config, machines }: ShardedClusterFrame,
  zone: string,
): ShardedClusterFrame["machines"] {
  return machines.filter(({ id }) => zoneOf(config, id)?.name === zone);
}

export function getRunningMachinesInZone(sharded: ShardedClusterFrame, zone: string): readonly MachineId[] {
  return getMachinesInZone(sharded, zone).flatMap(({ id, isUp }) => (isUp ? [id] : []));
}

/** The machine that the key K kills: the one with most leaders, else the one that took the shown shard's last write. */
export function pickMachineToKill({ sharded, lanes }: Pick<RunState, "sharded" | "lanes">): MachineId | undefined {
  if (sharded === undefined) return undefined;
  const running = summarizeMachines(sharded).filter(({ isUp, shards }) => isUp && shards.length > 0);
  const maxLeads = Math.max(0, ...running.map(({ ledShards }) => ledShards.length));
  if (maxLeads > 0) return running.find(({ ledShards }) => ledShards.length === maxLeads)?.id;
  const writer = lanes.writes.at(-1)?.writer;
  const last =
    writer === undefined ? undefined : sharded.shards[sharded.selectedShard]?.replicas[slotOf(writer)]?.machine;
  return (running.find(({ id }) => id === last) ?? running[0])?.id;
}

/** The term of a shard's leader; undefined while the shard has no leader. */
export function getShardTerm({ replicas, leader }: ShardFrame): number | undefined {
  return leader === undefined ? undefined : replicas[slotOf(leader)]?.status.currentTerm;
}

/** A sharded frame has less detail per replica, so fields such as lag are filled with zero. */
export function getShardReplicas({ shards }: ShardedClusterFrame, shard: number): readonly ReplicaSummary[] {
  const copies = shards[shard]?.replicas ?? [];
  return copies.map(
    ({ alive, status, membership }, slot): ReplicaSummary => ({
      replicaId: replicaId(slot + 1),
      alive,
      membership,
      awaited: status.awaited,
      dropped: status.dropped,
      role: status.role,
      term: status.currentTerm,
      lag: ZERO,
      lagEntries: 0,
      queueDepth: 0,
      doomedCount: 0,
      hints: [],
      inboxDepth: status.inboxDepth,
      vectorCount: status.vectorCount,
      conditions: status.conditions,
      isQuarantined: status.isQuarantined,
      handsOverTo: status.handsOverTo,
      takeover: status.takeover,
      ...(status.indexRebuild && { indexRebuild: status.indexRebuild }),
      lacksFollowers: status.lacksFollowers,
      disk: { isLying: false, isDamaged: false },
    }),
  );
}

/** Translates blocked links between machines into blocked links between one shard's replicas and other addresses. */
export function getShardBlockedLinks(
  { shards, disconnectedLinks }: ShardedClusterFrame,
  shard: number,
): readonly DisconnectedLink[] {
  const copies = shards[shard]?.replicas ?? [];
  const copyOn = (member: Address): Address | undefined => {
    const slot = copies.findIndex(({ machine }) => machine === member);
    return !isReplica(member) ? member : slot < 0 ? undefined : replicaId(slot + 1);
  };
  return disconnectedLinks.flatMap((link) => {
    const [from, to] = [copyOn(link.from), copyOn(link.to)];
    return from === undefined || to === undefined ? [] : [{ from, to }];
  });
}

/**
 * Returns the connected components of the machine network. A side that reaches the controller comes first, then a
 * larger side, then a side that more clients can reach.
 */
export function findPartitionSides({
  machines,
  disconnectedLinks,
}: Pick<ShardedClusterFrame, "machines" | "disconnectedLinks">): readonly (readonly MachineId[])[] {
  const sides: MachineId[][] = [];
  for (const { id } of machines) {
    const reachable = sides.filter((side) => side.some((replica) => isConnected(disconnectedLinks, id, replica)));
    for (const side of reachable) sides.splice(sides.indexOf(side), 1);
    sides.push([...reachable.flat(), id]);
  }
  const rank = (side: readonly MachineId[]): number =>
    Number(side.some((id) => isConnected(disconnectedLinks, id, CONTROLLER)));
  const countLostClients = ([first]: readonly MachineId[]): number =>
    disconnectedLinks.filter(({ from, to }) => isClient(from) && to === first).length;
  return sides
    .map((side) => side.sort((a, b) => a - b))
    .sort(
      (a, b) =>
        rank(b) - rank(a) ||
        b.length - a.length ||
        countLostClients(a) - countLostClients(b) ||
        (a[0] ?? 0) - (b[0] ?? 0),
    );
}

/**
 * Adds the clients attached to `machines`. Client n is attached to machine n, or to the next machine if that one has
 * left.
 */
export function withAttachedClients(
  machines: readonly MachineId[],
  clients: readonly ClientId[],
  { machines: allMachines }: Pick<ShardedClusterFrame, "machines">,
): readonly Address[] {
  const isBeside = (client: ClientId) => {
    const slot = clientSlotOf(client) % allMachines.length;
    const { id } = allMachines.find((machine) => slotOf(machine.id) >= slot) ?? allMachines[0] ?? {};
    return machines.some((machine) => machine === id);
  };
  return [...machines, ...clients.filter(isBeside)];
}

export function shardNames(shards: readonly number[]): readonly string[] {
  return shards.map(shardName);
}
