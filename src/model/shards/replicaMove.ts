/**
 * Moves a replica to another machine. Its disk is copied in chunks while it keeps running, and a leader transfers
 * leadership. The replica then stops, the remaining changes are sent, and it starts on the new machine. To the other
 * replicas this looks like a restart. A replica never runs in two places.
 */

import { assertDefined } from "../../base/assert.ts";
import { feedInteger, feedUint32 } from "../../base/hash.ts";
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import { nextUint32, rngStream, StreamKind } from "../../base/rng.ts";
import {
  addTime,
  type Micros,
  maxTime,
  micros,
  millis,
  minTime,
  NEVER,
  seconds,
  timeBetween,
} from "../../base/units.ts";
import { executeCommand } from "../cluster/applyCommand.ts";
import { dropPartitionedMessages, replicaRecordOf } from "../cluster/applyEffects.ts";
import { lacksController } from "../cluster/controllerFacts.ts";
import { beginLying, flushDisk } from "../cluster/disk.ts";
import { scheduleCommand } from "../cluster/faultExpiry.ts";
import { reviewGossip } from "../cluster/gossip.ts";
import { membershipOf } from "../cluster/membership.ts";
import { wouldLoseQuorum } from "../cluster/rollingRestart.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { LifecycleRequest } from "../cluster/world.ts";
import { liveLeader } from "../cluster/world.ts";
import { createLink, transmit } from "../network/link.ts";
import { isDisconnected, qualityOf, replaceDisconnections } from "../network/network.ts";
import { type ClusterKind, kindOfCluster } from "../protocol/config/config.ts";
import { bytesOfDisk, bytesOfEmbedding, HEADER_BYTES, RECORD_BYTES } from "../protocol/network/byteSizes.ts";
import { pickOwnConditions } from "../protocol/replication/step.ts";
import { machinesOfShard } from "../protocol/shards/placementTable.ts";
import type { MachineId, MoveEvent, ReplicaMove } from "../protocol/shards/shards.ts";
import { CHUNKS_AT_ONCE, ITEMS_PER_CHUNK } from "../replica/snapshotTransfer.ts";
import { disconnectionsForShard, networkForShard } from "./commandTranslation.ts";
import { isDisconnectedFromController } from "./controllerMachines.ts";
import { canReach, isPaused, machineOf } from "./machines.ts";
import { leaderMachinesOf } from "./machineTargets.ts";
import type { Move, ShardedState, ShardedWorld } from "./state.ts";

/** Shortest time until a waiting move is checked again. It grows to an eighth of the time that the move has waited. */
const POLL_INTERVAL = millis(10);
/** Longest time until a waiting move is checked again. */
const MAX_POLL_INTERVAL = seconds(1);
/** The delay between a leadership transfer and the old leader's stop, for requests that are still in flight. */
const DRAIN_DELAY = millis(60);
/** The replica keeps running until no more than this many changed items remain to be copied. */
const MAX_ITEMS_SENT_WHILE_STOPPED = 48;

/** The numbers that stand for the events of a move in the run hash. */
const HashCode = { begun: 1, arrived: 2, calledOff: 3 } as const;

/** Reports an event of a move to the run hash and to the observer. */
export function reportMove(sharded: ShardedWorld, { shard, replica, from, to }: Move, stage: MoveEvent["stage"]): void {
  const { hash, now: at } = sharded.state;
  feedInteger(hash, at);
  for (const number of [HashCode[stage], shard, replica, from, to]) feedUint32(hash, number);
  const event: MoveEvent = { at, stage, shard, replica, from, to };
  if (stage === "arrived") sharded.state.completedMoves.push(event);
  sharded.onMove?.(event);
}

export function beginMove(sharded: ShardedWorld, route: Pick<ReplicaMove, "shard" | "replica" | "from" | "to">): void {
  const { state, clusters } = sharded;
  const { shard, replica, from, to } = route;
  state.movesBegun += 1;
  // Each move has its own random streams.
  const seed = nextUint32(rngStream(state.config.seed, StreamKind.move, state.movesBegun));
  const bytes = bytesOfDisk(replicaRecordOf(assertDefined(clusters[shard], "a shard"), replica).disk);
  const move: Move = {
    ...{ shard, replica, from, to },
    phase: "copies",
    bytesLeft: bytes,
    total: bytes,
    isCopied: false,
    bytesInFlight: undefined,
    window: CHUNKS_AT_ONCE.first,
    outboundLink: createLink(seed, from, to),
    returnLink: createLink(seed, to, from),
    nextAt: state.now,
    isWaiting: false,
    waitsFrom: state.now,
    triedLeaders: [],
    committed: undefined,
  };
  state.moves = [...state.moves, move].sort((a, b) => a.shard - b.shard);
  reportMove(sharded, move, "begun");
}

/** Continues a move that is due. Everything before this instant must have happened in every shard. */
export function continueMove(sharded: ShardedWorld, move: Move): readonly LifecycleRequest[] {
  const { state, clusters } = sharded;
  const cluster = assertDefined(clusters[move.shard], "a shard");
  const hasChunkArrived = move.bytesInFlight !== undefined;
  move.bytesLeft -= move.bytesInFlight ?? 0;
  move.bytesInFlight = undefined;
  move.isWaiting = false;
  if (!canTransfer(state, move)) return scheduleCheck(state, move);
  if (move.phase === "stopped")
    return hasChunkArrived ? completeMove(sharded, cluster, move) : sendChunk(state, move, move.bytesLeft);
  const wasLost = move.phase === "copies" && !hasChunkArrived;
  if (!move.isCopied || wasLost || move.bytesLeft > bytesOfItems(state, MAX_ITEMS_SENT_WHILE_STOPPED)) {
    move.phase = "copies";
    return sendWindow(state, move);
  }
  // A transfer and a restart both need the controller. A transfer that cannot finish would only hold up writes.
  if (lacksController(cluster, move.replica) || isDisconnectedFromController(state, move.to)) {
    move.phase = "ready";
    return scheduleCheck(state, move);
  }
  // A shard's only replica cannot transfer leadership, and has nobody to wait for.
  if (cluster.replicas.length > 1) {
    if (liveLeader(cluster)?.id === move.replica) {
      move.phase = "handsOver";
      handOver(sharded, cluster, move);
      return scheduleCheck(state, move);
    }
    if (move.phase === "handsOver") {
      move.phase = "ready";
      move.nextAt = addTime(state.now, DRAIN_DELAY);
      return [];
    }
    move.phase = "ready";
    if (!haveOthersCaughtUp(cluster, move)) return scheduleCheck(state, move);
  }
  return stopForMove(state, cluster, move);
}

function votersIn(cluster: ClusterState): ClusterState["replicas"] {
  return cluster.replicas.filter(({ id }) => membershipOf(cluster, id) === "voter");
}

function canTransfer(state: ShardedState, { from, to }: Move): boolean {
  const isAway = (id: MachineId) => isPaused(assertDefined(machineOf(state, id), "a machine of a move"), state.now);
  return canReach(state, from, to) && !isAway(from) && !isAway(to);
}

function scheduleCheck({ now }: ShardedState, move: Move): readonly LifecycleRequest[] {
  const checkDelay = maxTime(POLL_INTERVAL, micros(Math.floor(timeBetween(move.waitsFrom, now) / 8)));
  move.nextAt = addTime(now, minTime(checkDelay, MAX_POLL_INTERVAL));
  move.isWaiting = true;
  return [];
}

/** Schedules an early check of all waiting moves, because a command may have changed what they wait for. */
export function checkWaitingSoon({ moves, now }: ShardedState): void {
  for (const move of moves) {
    if (!move.isWaiting) continue;
    move.waitsFrom = now;
    move.nextAt = minTime(move.nextAt, addTime(now, POLL_INTERVAL));
  }
}

/** Size of this many items of this run's data on a disk, in bytes. */
function bytesOfItems({ workload: { catalogue } }: ShardedState, items: number): number {
  return items * (RECORD_BYTES + bytesOfEmbedding(catalogue[0]?.drafts[0]?.embedding));
}

/**
 * Sends a window of chunks and waits for the last reply. The window doubles after a success. After a loss, it resets
 * and sending resumes at the lost chunk.
 */
function sendWindow(state: ShardedState, move: Move): readonly LifecycleRequest[] {
  const chunk = bytesOfItems(state, ITEMS_PER_CHUNK);
  const bytes = Math.min(move.bytesLeft, move.window * chunk);
  let [sentCount, arrivedCount, end] = [0, 0, state.now];
  do {
    const part = Math.min(chunk, bytes - sentCount);
    sendChunk(state, move, part);
    if (arrivedCount === sentCount) arrivedCount += move.bytesInFlight ?? 0;
    sentCount += part;
    end = maxTime(end, move.nextAt);
  } while (sentCount < bytes);
  move.window = arrivedCount === bytes ? Math.min(2 * move.window, CHUNKS_AT_ONCE.most) : CHUNKS_AT_ONCE.first;
  move.isCopied = arrivedCount === move.bytesLeft;
  move.bytesInFlight = arrivedCount;
  move.nextAt = end;
  return [];
}

/** Sends `bytes` of the disk. A lost chunk is sent again with the next heartbeat, as for a snapshot. */
function sendChunk({ now, config }: ShardedState, move: Move, bytes: number): readonly LifecycleRequest[] {
  const { network, cluster } = config;
  const { from, to } = move;
  const { minimumLatency } = network;
  const outbound = transmit(move.outboundLink, qualityOf(network, from, to), minimumLatency, {
    ...{ at: now, messageClass: "request", bytes: HEADER_BYTES + bytes },
  });
  const reply = transmit(move.returnLink, qualityOf(network, to, from), minimumLatency, {
    ...{ at: outbound.arriveAt, messageClass: "reply", bytes: HEADER_BYTES },
  });
  move.waitsFrom = now;
  const isLost = outbound.isLost || (reply.isLost && move.phase !== "stopped");
  move.bytesInFlight = isLost ? undefined : bytes;
  // The last chunk needs no reply, because the replica starts when that chunk arrives.
  const end: Micros = move.phase === "stopped" ? outbound.arriveAt : reply.arriveAt;
  move.nextAt = isLost ? maxTime(end, addTime(now, cluster.heartbeatInterval)) : end;
  return [];
}

/**
 * Transfers leadership to a reachable replica on a machine with few leaders. If that fails, the next call tries another
 * replica.
 */
function handOver(sharded: ShardedWorld, cluster: ClusterState, move: Move): void {
  const { state } = sharded;
  const { shard, replica, triedLeaders } = move;
  if (replicaRecordOf(cluster, replica).status.handsOverTo !== undefined) return;
  const leaderMachines = leaderMachinesOf(sharded);
  const rankedVoters = votersIn(cluster)
    .filter(
      ({ id, alive, conditions }) => id !== replica && alive && !conditions.paused && !lacksController(cluster, id),
    )
    .filter(({ id }) => !isDisconnected(cluster.network, replica, id) && !isDisconnected(cluster.network, id, replica))
    .map(({ id }) => {
      const machine = assertDefined(machinesOfShard(state.table, shard)[slotOf(id)], "a copy's machine");
      const isLeaving = machineOf(state, machine)?.isLeaving === true;
      const leaderLoad =
        leaderMachines.filter((leaderMachine) => leaderMachine === machine).length +
        (isLeaving ? leaderMachines.length : 0);
      return { id, machine, leaderLoad };
    })
    .sort((a, b) => a.leaderLoad - b.leaderLoad || a.machine - b.machine);
  const untriedVoter = rankedVoters.find(({ id }) => !triedLeaders.includes(id));
  const next = (untriedVoter ?? rankedVoters[0])?.id;
  if (next === undefined) return;
  move.triedLeaders = untriedVoter === undefined ? [next] : [...triedLeaders, next];
  executeCommand(cluster, { kind: "transfer", replicaId: next }, { by: "move" });
}

/** True if the other replicas are up, and have everything that was committed when this replica was ready to stop. */
function haveOthersCaughtUp(cluster: ClusterState, move: Move): boolean {
  const otherVoters = votersIn(cluster).filter(({ id }) => id !== move.replica);
  if (otherVoters.some(({ alive, conditions, status }) => !alive || conditions.paused || status.isQuarantined))
    return false;
  if (cluster.controller !== undefined && wouldLoseQuorum(cluster, [move.replica])) return false;
  return CATCH_UP_CHECKS[kindOfCluster(cluster.config.cluster)](cluster, move);
}

const CATCH_UP_CHECKS: Readonly<Record<ClusterKind, (cluster: ClusterState, move: Move) => boolean>> = {
  led: haveCommitted,
  // A pending hint shows that its recipient is behind. Only the moving replica may be behind.
  leaderless: ({ replicas }, { replica }) =>
    replicas.every(({ disk }) => disk.leaderlessDisk?.hints.every(({ to }) => to === replica) !== false),
};

/** True once all other voters have reached the commit index from when the moving replica was ready to stop. */
function haveCommitted(cluster: ClusterState, move: Move): boolean {
  const leader = liveLeader(cluster);
  if (leader === undefined) return false;
  move.committed ??= leader.status.commitIndex;
  const { committed } = move;
  return votersIn(cluster).every(({ id, status }) => id === move.replica || status.commitIndex >= committed);
}

/** Flushes the replica's disk and stops the replica. */
function stopForMove(state: ShardedState, cluster: ClusterState, move: Move): readonly LifecycleRequest[] {
  move.phase = "stopped";
  flushDisk(replicaRecordOf(cluster, move.replica));
  sendChunk(state, move, move.bytesLeft);
  return executeCommand(cluster, { kind: "crash", replicaId: move.replica }, { by: "move" });
}

/** Completes a move by starting the replica on its new machine. */
function completeMove(sharded: ShardedWorld, cluster: ClusterState, move: Move): readonly LifecycleRequest[] {
  const { state } = sharded;
  const { shard, replica, to } = move;
  state.table = state.table.map((hosts, index) =>
    index === shard ? hosts.map((machine, slot) => (slot === slotOf(replica) ? to : machine)) : hosts,
  );
  state.moves = state.moves.filter((candidate) => candidate !== move);
  reportMove(sharded, move, "arrived");
  syncShardNetwork(state, shard, cluster);
  return startMovedReplica(state, cluster, shard, replica);
}

/** Updates a shard's links and partitions to match the machines that host its replicas. */
export function syncShardNetwork(state: ShardedState, shard: number, cluster: ClusterState): void {
  const hosts = machinesOfShard(state.table, shard);
  cluster.config = { ...cluster.config, network: networkForShard(hosts, state.config) };
  replaceDisconnections(cluster.network, disconnectionsForShard(hosts, state.network, cluster.network));
  dropPartitionedMessages(cluster);
  reviewGossip(cluster);
  cluster.monitor?.onConfigChange(cluster);
}

/** Starts a replica that stopped for a move. */
export function startMovedReplica(
  state: ShardedState,
  cluster: ClusterState,
  shard: number,
  replica: ReplicaId,
): readonly LifecycleRequest[] {
  inheritMachineFaults(state, cluster, shard, replica);
  return executeCommand(cluster, { kind: "restart", replicaId: replica }, { by: "move" });
}

/** Applies a machine's faults to a replica that is about to start on it. */
export function inheritMachineFaults(
  state: ShardedState,
  cluster: ClusterState,
  shard: number,
  replica: ReplicaId,
): void {
  const machine = assertDefined(
    machineOf(state, assertDefined(machinesOfShard(state.table, shard)[slotOf(replica)], "a copy's machine")),
    "a machine",
  );
  const record = replicaRecordOf(cluster, replica);
  const startsPaused = isPaused(machine, state.now);
  record.conditions = { ...machine.conditions, paused: startsPaused, ...pickOwnConditions(record.conditions) };
  record.lyingDisk = machine.lyingFor === undefined ? undefined : beginLying(record.disk, machine.lyingFor);
  if (startsPaused && machine.pausedUntil < NEVER) {
    const resumeCommand = { command: { kind: "resume", replicaId: replica }, by: "time" } as const;
    scheduleCommand(cluster, timeBetween(state.now, machine.pausedUntil), resumeCommand);
  }
}
