/** Facts about a whole store of shards: its machines, and sums over all shards. */
import { type Address, type ClientId, clientSlotOf, isClient, replicaId, slotOf } from "../../base/ids.ts";
import { ZERO } from "../../base/units.ts";
import type { Counters, CutLink, Frame, ShardFrame, StoreFrame } from "../../model/protocol/frame.ts";
import { type MachineId, machineAt, shardName, zoneOf } from "../../model/protocol/shards.ts";
import { isConnected } from "./clusterShape.ts";
import type { LaneMark, ReplicaSummary, RunFacts } from "./runFacts.ts";
import { markOf } from "./timeSeries.ts";

export type MachineSummary = StoreFrame["machines"][number] & {
  /** Numbers of the shards that have a copy on this machine. */
  readonly shards: readonly number[];
  /** Numbers of the shards whose leader is on this machine. */
  readonly leads: readonly number[];
};

/** The machines of a store of shards, with the shards that each of them holds and leads. */
export function machinesOf({ machines, shards }: StoreFrame): readonly MachineSummary[] {
  return machines.map((machine) => {
    const here = shards.flatMap(({ copies, leader }, shard) => {
      const slot = copies.findIndex((copy) => copy.machine === machine.id);
      return slot < 0 ? [] : [{ shard, isLeader: leader !== undefined && slotOf(leader) === slot }];
    });
    const leads = here.filter(({ isLeader }) => isLeader).map(({ shard }) => shard);
    return { ...machine, shards: here.map(({ shard }) => shard), leads };
  });
}

/** The machines of the zone with this name. */
export function machinesIn({ config, machines }: StoreFrame, zone: string): StoreFrame["machines"] {
  return machines.filter(({ id }) => zoneOf(config, id)?.name === zone);
}

/** The running machines of a zone. */
export function runningIn(store: StoreFrame, zone: string): readonly MachineId[] {
  return machinesIn(store, zone).flatMap(({ id, isUp }) => (isUp ? [id] : []));
}

/** The machine that the key K kills: the one with most leaders, else the one that took the shown shard's last write. */
export function machineToKill({ store, lanes }: Pick<RunFacts, "store" | "lanes">): MachineId | undefined {
  if (store === undefined) return undefined;
  const up = machinesOf(store).filter(({ isUp, shards }) => isUp && shards.length > 0);
  const most = Math.max(0, ...up.map(({ leads }) => leads.length));
  if (most > 0) return up.find(({ leads }) => leads.length === most)?.id;
  const writer = lanes.writes.at(-1)?.writer;
  const last = writer === undefined ? undefined : store.shards[store.shown]?.copies[slotOf(writer)]?.machine;
  return (up.find(({ id }) => id === last) ?? up[0])?.id;
}

/** The term of a shard's leader; undefined while the shard has no leader. */
export function termOfShard({ copies, leader }: ShardFrame): number | undefined {
  return leader === undefined ? undefined : copies[slotOf(leader)]?.status.currentTerm;
}

/** The voters of one shard. The frame of a store has fewer facts about them than that of a cluster, and no lag. */
export function copiesOfShard({ shards }: StoreFrame, shard: number): readonly ReplicaSummary[] {
  const copies = shards[shard]?.copies ?? [];
  const all = copies.map(
    ({ alive, status }, slot): ReplicaSummary => ({
      replicaId: replicaId(slot + 1),
      alive,
      role: status.role,
      term: status.currentTerm,
      lag: ZERO,
      lagEntries: 0,
      queueDepth: 0,
      doomedCount: 0,
      keeps: [],
      vectorCount: status.vectorCount,
      conditions: status.conditions,
      quarantined: status.quarantined,
      handsOverTo: status.handsOverTo,
      disk: { lies: false, damaged: false },
    }),
  );
  return all.filter((_, slot) => copies[slot]?.membership === "voter");
}

/** The cut links between the copies of one shard, and between copies and clients. */
export function cutsInShard({ shards, cuts }: StoreFrame, shard: number): readonly CutLink[] {
  const copies = shards[shard]?.copies ?? [];
  const copyOn = (member: Address): Address | undefined => {
    const slot = copies.findIndex(({ machine }) => machine === member);
    return isClient(member) ? member : slot < 0 ? undefined : replicaId(slot + 1);
  };
  return cuts.flatMap((cut) => {
    const [from, to] = [copyOn(cut.from), copyOn(cut.to)];
    return from === undefined || to === undefined ? [] : [{ from, to }];
  });
}

/** The sides of a cut network, the largest first. Machines on one side reach each other, directly or through others. */
export function storeSides({
  machines,
  cuts,
}: Pick<StoreFrame, "machines" | "cuts">): readonly (readonly MachineId[])[] {
  const sides: MachineId[][] = [];
  for (const { id } of machines) {
    const near = sides.filter((side) => side.some((other) => isConnected(cuts, id, other)));
    for (const side of near) sides.splice(sides.indexOf(side), 1);
    sides.push([...near.flat(), id]);
  }
  return sides
    .map((side) => side.sort((a, b) => a - b))
    .sort((a, b) => b.length - a.length || (a[0] ?? 0) - (b[0] ?? 0));
}

/** The machines, and the clients beside them: client n beside machine n, or beside the next one if that has left. */
export function withClients(
  machines: readonly MachineId[],
  clients: readonly ClientId[],
  { machines: all }: Pick<StoreFrame, "machines">,
): readonly Address[] {
  const isBeside = (client: ClientId) => {
    const place = clientSlotOf(client) % all.length;
    const { id } = all.find((machine) => slotOf(machine.id) >= place) ?? all[0] ?? {};
    return machines.some((machine) => machine === id);
  };
  return [...machines, ...clients.filter(isBeside)];
}

export function shardNames(shards: readonly number[]): readonly string[] {
  return shards.map(shardName);
}

function marksOf({ commands }: StoreFrame): readonly LaneMark[] {
  return commands.flatMap(({ at, command, shard, script }, sequence) => {
    const aimed = command.kind === "aimed";
    const done = aimed ? { ...command.verb, replicaId: command.was ?? replicaId(1) } : command;
    if (done.kind === "leftOut" || done.kind === "nextMessage") return [];
    const by = script === true ? { by: "script" as const } : {};
    const mark = markOf({ at, sequence, source: "world", fact: { kind: "commandDone", command: done, ...by } });
    const label = done.kind === "addMachine" ? "joins" : done.kind === "removeMachine" ? "leaves" : mark?.label;
    return mark === undefined ? [] : [{ ...mark, ofStore: { shard, isAimed: aimed }, ...(label && { label }) }];
  });
}

/** Facts that a frame contains only for one shard, computed for the whole store. */
export function factsOfAll(
  frame: Pick<Frame, "counters" | "runId" | "virtualNow" | "travelled">,
  store: StoreFrame,
  before: Pick<RunFacts, "runId" | "travelled" | "allShards">,
): Pick<Frame, "counters" | "doomedWrites" | "verdicts" | "cuts"> & Pick<RunFacts, "allShards"> {
  const { counters, virtualNow, travelled } = frame;
  const sum = (of: (counters: Counters) => number) =>
    store.shards.reduce((total, shard) => total + of(shard.counters), 0);
  // A frame for an earlier instant does not contain what happened later.
  const isSame = before.runId === frame.runId && before.travelled.branch === travelled.branch;
  const known = isSame && virtualNow < travelled.end ? before.allShards : undefined;
  const leaders = store.shards.map(({ leaderships, copies }, shard) =>
    leaderships.map((span) => {
      const { replicaId: copy, from } = span;
      const replaced = store.rebuilt.find((one) => one.shard === shard && one.lost === copy);
      const now = copies[slotOf(copy)]?.machine ?? replaced?.from ?? copy;
      return { ...span, machine: machineAt(store.arrived, { shard, copy }, from, now) };
    }),
  );
  return {
    counters: {
      ...counters,
      writesAcknowledged: sum(({ writesAcknowledged }) => writesAcknowledged),
      acknowledgedWritesLost: sum(({ acknowledgedWritesLost }) => acknowledgedWritesLost),
      eventsProcessed: sum(({ eventsProcessed }) => eventsProcessed),
    },
    doomedWrites: store.shards.reduce((total, { doomedWrites }) => total + doomedWrites, 0),
    verdicts: store.verdicts,
    cuts: store.cuts,
    allShards: { worst: worstShards(store), ...(known ?? { leaders, marks: marksOf(store) }) },
  };
}

/**
 * Names of the worst shards: those that broke a promised guarantee, or else those that lost acknowledged writes, or
 * else those that broke any guarantee.
 */
function worstShards({ shards }: StoreFrame): readonly string[] {
  const named = (isBad: (shard: StoreFrame["shards"][number]) => boolean) =>
    shards.flatMap((shard, at) => (isBad(shard) ? [shardName(at)] : []));
  const broken = named((shard) => shard.broken.some(({ brokenPromise }) => brokenPromise));
  if (broken.length > 0) return broken;
  const lossy = named((shard) => shard.counters.acknowledgedWritesLost + shard.doomedWrites > 0);
  return lossy.length > 0 ? lossy : named((shard) => shard.broken.length > 0);
}
