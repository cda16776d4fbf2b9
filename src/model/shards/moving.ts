/**
 * Moves one copy to another machine. Its disk is copied while the copy works, in chunks like a snapshot. If the copy
 * leads its shard, it hands over. Then it stops, the rest of the disk is sent, and it starts on the other machine; to
 * the other copies this looks like a restart. The event loop has every disk, so a copy never runs twice.
 */
import { present } from "../../base/assert.ts";
import { feedInteger, feedUint32 } from "../../base/hash.ts";
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import { nextUint32, rngStream, Stream } from "../../base/rng.ts";
import { after, between, earlier, later, type Micros, micros, millis, NEVER, seconds } from "../../base/units.ts";
import { loseCutMessages, memberOf } from "../cluster/absorb.ts";
import { carryOut } from "../cluster/command.ts";
import { beginLying, finishWriting } from "../cluster/disk.ts";
import { membershipOf } from "../cluster/group.ts";
import { mendLater } from "../cluster/mending.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Lifecycle } from "../cluster/world.ts";
import { liveLeader } from "../cluster/world.ts";
import { newLink, transmit } from "../network/link.ts";
import { isCutBetween, qualityOf, replaceCuts } from "../network/network.ts";
import { bytesOfDisk, bytesOfEmbedding, HEADER_BYTES, RECORD_BYTES } from "../protocol/bytes.ts";
import { type ClusterKind, kindOfCluster } from "../protocol/config.ts";
import type { CopyMove, MachineId, MoveNews } from "../protocol/shards.ts";
import { CHUNKS_AT_ONCE, ITEMS_PER_CHUNK, SMALL_CHUNK } from "../replica/sending.ts";
import { leadsOf } from "./aims.ts";
import { isPaused, machineOf, reaches } from "./machines.ts";
import { cutsIn, networkIn } from "./orders.ts";
import type { Move, StoreState, WholeStore } from "./state.ts";

/** Shortest time until a waiting move is checked again. It grows to an eighth of the time that the move has waited. */
const LOOK = millis(10);
/** Longest time until a waiting move is checked again. */
const LONGEST_LOOK = seconds(1);
/** Time between the end of a copy's leadership and its stop, for requests that are still on their way to it. */
const REST = millis(60);

/** The numbers that stand for the events of a move in the run hash. */
const News = { begun: 1, arrived: 2, calledOff: 3 } as const;

/** Reports an event of a move to the run hash and to the observer. */
export function reportMove(store: WholeStore, { shard, copy, from, to }: Move, what: MoveNews["what"]): void {
  const { hash, now: at } = store.state;
  feedInteger(hash, at);
  for (const number of [News[what], shard, copy, from, to]) feedUint32(hash, number);
  const news: MoveNews = { at, what, shard, copy, from, to };
  if (what === "arrived") store.state.arrived.push(news);
  store.onMove?.(news);
}

/** Begins to move a copy of a shard to another machine. */
export function beginMove(store: WholeStore, way: Pick<CopyMove, "shard" | "copy" | "from" | "to">): void {
  const { state, clusters } = store;
  const { shard, copy, from, to } = way;
  state.movesBegun += 1;
  // Each move has its own random streams.
  const seed = nextUint32(rngStream(state.config.seed, Stream.move, state.movesBegun));
  const bytes = bytesOfDisk(memberOf(present(clusters[shard], "a shard"), copy).disk);
  const move: Move = {
    ...{ shard, copy, from, to },
    phase: "copies",
    left: bytes,
    total: bytes,
    isCopied: false,
    underWay: undefined,
    window: CHUNKS_AT_ONCE.first,
    there: newLink(seed, from, to),
    back: newLink(seed, to, from),
    nextAt: state.now,
    isWaiting: false,
    waitsFrom: state.now,
    asked: [],
    committed: undefined,
  };
  state.moves = [...state.moves, move].sort((a, b) => a.shard - b.shard);
  reportMove(store, move, "begun");
}

/** Continues a move that is due. Everything before this instant must have happened in every shard. */
export function continueMove(store: WholeStore, move: Move): readonly Lifecycle[] {
  const { state, clusters } = store;
  const cluster = present(clusters[move.shard], "a shard");
  const isThere = move.underWay !== undefined;
  move.left -= move.underWay ?? 0;
  move.underWay = undefined;
  move.isWaiting = false;
  if (!isOpen(state, move)) return look(state, move);
  if (move.phase === "stopped") return isThere ? arrive(store, cluster, move) : send(state, move, move.left);
  const chunk = bytesOfItems(state, ITEMS_PER_CHUNK);
  const wasLost = move.phase === "copies" && !isThere;
  if (!move.isCopied || wasLost || move.left > chunk) {
    move.phase = "copies";
    if (state.config.cluster.copying === "pipelined") return sendWindow(state, move);
    move.isCopied = move.left <= chunk;
    return send(state, move, Math.min(move.left, chunk));
  }
  // The only copy of a shard cannot hand over, and has no others to wait for.
  if (cluster.members.length > 1) {
    if (liveLeader(cluster)?.id === move.copy) {
      move.phase = "handsOver";
      handOver(store, cluster, move);
      return look(state, move);
    }
    if (move.phase === "handsOver") {
      move.phase = "ready";
      move.nextAt = after(state.now, REST);
      return [];
    }
    move.phase = "ready";
    if (!haveOthersCaughtUp(cluster, move)) return look(state, move);
  }
  return stop(state, cluster, move);
}

function votersIn(cluster: ClusterState): ClusterState["members"] {
  return cluster.members.filter(({ id }) => membershipOf(cluster, id) === "voter");
}

function isOpen(state: StoreState, { from, to }: Move): boolean {
  const isAway = (id: MachineId) => isPaused(present(machineOf(state, id), "a machine of a move"), state.now);
  return reaches(state, from, to) && !isAway(from) && !isAway(to);
}

/** Makes a move wait, and schedules its next check. */
function look({ now }: StoreState, move: Move): readonly Lifecycle[] {
  const look = later(LOOK, micros(Math.floor(between(move.waitsFrom, now) / 8)));
  move.nextAt = after(now, earlier(look, LONGEST_LOOK));
  move.isWaiting = true;
  return [];
}

/** Schedules an early check of all waiting moves, because a command may have changed what they wait for. */
export function checkWaitingSoon({ moves, now }: StoreState): void {
  for (const move of moves) {
    if (!move.isWaiting) continue;
    move.waitsFrom = now;
    move.nextAt = earlier(move.nextAt, after(now, LOOK));
  }
}

/** Size of so many items of this run's data on a disk, in bytes. */
function bytesOfItems({ workload: { catalogue } }: StoreState, items: number): number {
  return items * (RECORD_BYTES + bytesOfEmbedding(catalogue[0]?.drafts[0]?.embedding));
}

/**
 * Sends several chunks at once, and continues when the last answer is there. Their number doubles as for a snapshot.
 * After a lost chunk, the move sends that one and all later ones again, and begins with few.
 */
function sendWindow(state: StoreState, move: Move): readonly Lifecycle[] {
  const chunk = bytesOfItems(state, SMALL_CHUNK);
  const bytes = Math.min(move.left, move.window * chunk);
  let [sent, arrived, end] = [0, 0, state.now];
  do {
    const part = Math.min(chunk, bytes - sent);
    send(state, move, part);
    if (arrived === sent) arrived += move.underWay ?? 0;
    sent += part;
    end = later(end, move.nextAt);
  } while (sent < bytes);
  move.window = arrived === bytes ? Math.min(2 * move.window, CHUNKS_AT_ONCE.most) : CHUNKS_AT_ONCE.first;
  move.isCopied = arrived === move.left;
  move.underWay = arrived;
  move.nextAt = end;
  return [];
}

/** Sends `bytes` of the disk. A lost chunk is sent again with the next heartbeat, as for a snapshot. */
function send({ now, config }: StoreState, move: Move, bytes: number): readonly Lifecycle[] {
  const { network, cluster } = config;
  const { from, to } = move;
  const { minimumLatency } = network;
  const there = transmit(move.there, qualityOf(network, from, to), minimumLatency, {
    ...{ at: now, messageClass: "request", bytes: HEADER_BYTES + bytes },
  });
  const back = transmit(move.back, qualityOf(network, to, from), minimumLatency, {
    ...{ at: there.arriveAt, messageClass: "reply", bytes: HEADER_BYTES },
  });
  move.waitsFrom = now;
  const isLost = there.lost || (back.lost && move.phase !== "stopped");
  move.underWay = isLost ? undefined : bytes;
  // The last part needs no answer, because the copy starts with it.
  const end: Micros = move.phase === "stopped" ? there.arriveAt : back.arriveAt;
  move.nextAt = isLost ? later(end, after(now, cluster.heartbeatInterval)) : end;
  return [];
}

/**
 * Makes the copy that leads its shard hand over to another copy, which it can reach and which runs on a machine with
 * few leaders. If that fails, the next call chooses another copy.
 */
function handOver(store: WholeStore, cluster: ClusterState, move: Move): void {
  const { state } = store;
  const { shard, copy, asked } = move;
  if (memberOf(cluster, copy).status.handsOverTo !== undefined) return;
  const leads = leadsOf(store);
  const ranked = votersIn(cluster)
    .filter(({ id, alive, conditions }) => id !== copy && alive && !conditions.paused)
    .filter(({ id }) => !isCutBetween(cluster.network, copy, id) && !isCutBetween(cluster.network, id, copy))
    .map(({ id }) => {
      const machine = present(state.table[shard]?.[slotOf(id)], "a copy's machine");
      const isLeaving = machineOf(state, machine)?.isLeaving === true;
      const burden = leads.filter((one) => one === machine).length + (isLeaving ? leads.length : 0);
      return { id, machine, burden };
    })
    .sort((a, b) => a.burden - b.burden || a.machine - b.machine);
  const untried = ranked.find(({ id }) => !asked.includes(id));
  const next = (untried ?? ranked[0])?.id;
  if (next === undefined) return;
  move.asked = untried === undefined ? [next] : [...asked, next];
  carryOut(cluster, { kind: "transfer", replicaId: next }, { by: "move" });
}

/** True if the other copies are up, and have everything that was committed when this copy was ready to stop. */
function haveOthersCaughtUp(cluster: ClusterState, move: Move): boolean {
  const others = votersIn(cluster).filter(({ id }) => id !== move.copy);
  if (others.some(({ alive, conditions, status }) => !alive || conditions.paused || status.quarantined)) return false;
  return CAUGHT_UP[kindOfCluster(cluster.config.cluster)](cluster, move);
}

const CAUGHT_UP: Readonly<Record<ClusterKind, (cluster: ClusterState, move: Move) => boolean>> = {
  led: haveCommitted,
  // Writes that are kept for a copy show that it lacks something. Only the moving copy may lack writes.
  leaderless: ({ members }, { copy }) =>
    members.every(({ disk }) => disk.peerDisk?.hints.every(({ to }) => to === copy) !== false),
};

/** True once all other copies have committed the entries that were committed when the moving copy was ready to stop. */
function haveCommitted(cluster: ClusterState, move: Move): boolean {
  const leader = liveLeader(cluster);
  if (leader === undefined) return false;
  move.committed ??= leader.status.commitIndex;
  const { committed } = move;
  return votersIn(cluster).every(({ id, status }) => id === move.copy || status.commitIndex >= committed);
}

/** Stops the copy after its disk has written everything. */
function stop(state: StoreState, cluster: ClusterState, move: Move): readonly Lifecycle[] {
  move.phase = "stopped";
  finishWriting(memberOf(cluster, move.copy));
  send(state, move, move.left);
  return carryOut(cluster, { kind: "crash", replicaId: move.copy }, { by: "move" });
}

/** Ends a move: the copy belongs to the other machine now and starts there. */
function arrive(store: WholeStore, cluster: ClusterState, move: Move): readonly Lifecycle[] {
  const { state } = store;
  const { shard, copy, to } = move;
  state.table = state.table.map((copies, at) =>
    at === shard ? copies.map((machine, slot) => (slot === slotOf(copy) ? to : machine)) : copies,
  );
  state.moves = state.moves.filter((one) => one !== move);
  reportMove(store, move, "arrived");
  fitNetwork(state, shard, cluster);
  return startCopy(state, cluster, shard, copy);
}

/** Adjusts the links and cuts of a shard to the machines of its copies. */
export function fitNetwork(state: StoreState, shard: number, cluster: ClusterState): void {
  const copies = present(state.table[shard], "the machines of a shard");
  cluster.config = { ...cluster.config, network: networkIn(copies, state.config) };
  replaceCuts(cluster.network, cutsIn(copies, state.network, cluster.network));
  loseCutMessages(cluster);
  cluster.monitor?.configured(cluster);
}

/** Starts a copy that has stopped for a move. */
export function startCopy(
  state: StoreState,
  cluster: ClusterState,
  shard: number,
  copy: ReplicaId,
): readonly Lifecycle[] {
  takeFaults(state, cluster, shard, copy);
  return carryOut(cluster, { kind: "restart", replicaId: copy }, { by: "move" });
}

/** Gives a copy that is about to start the faults of its machine. */
export function takeFaults(state: StoreState, cluster: ClusterState, shard: number, copy: ReplicaId): void {
  const machine = present(
    machineOf(state, present(state.table[shard]?.[slotOf(copy)], "a copy's machine")),
    "a machine",
  );
  const member = memberOf(cluster, copy);
  const paused = isPaused(machine, state.now);
  const { refusesWrites } = member.conditions;
  member.conditions = { ...machine.conditions, paused, refusesWrites };
  member.lying = machine.lyingFor === undefined ? undefined : beginLying(member.disk, machine.lyingFor);
  if (paused && machine.pausedUntil < NEVER) {
    const resuming = { command: { kind: "resume", replicaId: copy }, by: "time" } as const;
    mendLater(cluster, between(state.now, machine.pausedUntil), resuming);
  }
}
