/**
 * Makes a store whole again. A copy that its leader has not heard for `healAfter` is given up, and replaced by a change
 * of members: a new one joins on another machine, learns over the links, votes, and then the lost one is removed.
 */
import { present } from "../../base/assert.ts";
import { feedInteger, feedUint32 } from "../../base/hash.ts";
import { type ReplicaId, replicaId, slotOf } from "../../base/ids.ts";
import { after, between, type Micros, micros, ZERO } from "../../base/units.ts";
import { memberOf } from "../cluster/absorb.ts";
import { carryOut } from "../cluster/command.ts";
import { membershipOf, membersNow } from "../cluster/group.ts";
import { endReplica } from "../cluster/operator.ts";
import type { ClusterState } from "../cluster/state.ts";
import { type Lifecycle, liveLeader } from "../cluster/world.ts";
import { bytesOfDisk } from "../protocol/bytes.ts";
import { leaverOf, type MissingCopy, type Rebuild, type RebuildNews } from "../protocol/healing.ts";
import { everyoneOf, isMajorityOf, votersOf } from "../protocol/members.ts";
import { healingTime, type MachineId } from "../protocol/shards.ts";
import { leadsOf } from "./aims.ts";
import { hasRoom, machineOf, reaches } from "./machines.ts";
import { heardLately, isSettled, listen, missingCopies } from "./missing.ts";
import { callOff, plan, settleMachines } from "./moves.ts";
import { fitNetwork, takeFaults } from "./moving.ts";
import type { Hearing, ShardLifecycle, StoreState, WholeStore } from "./state.ts";

/** The numbers that stand for the events of a replacement in the run hash. They follow those of moves. */
const News = { begun: 4, rebuilt: 5, calledOff: 6 } as const;

/** Number of heartbeats from one look at the shards to the next. */
const HEARTBEATS_PER_LOOK = 2;

function clusterOf({ clusters }: WholeStore, shard: number): ClusterState {
  return present(clusters[shard], "a shard");
}

function hearingOf({ state }: WholeStore, shard: number): Hearing {
  return present(state.healing.hearings[shard], "the hearing of a shard");
}

/** Records a new phase of a replacement, and reports it to the run hash and to the observer. */
function report(store: WholeStore, rebuild: Rebuild, what: RebuildNews["what"]): void {
  const { hash, now: at, healing } = store.state;
  const { phase: _, ...told } = rebuild;
  const { shard, copy, from, to } = rebuild;
  healing.rebuilds = [...healing.rebuilds.filter((one) => one.shard !== shard), rebuild];
  feedInteger(hash, at);
  for (const number of [News[what], shard, copy, from, to]) feedUint32(hash, number);
  const news = { ...told, at, what, bytes: bytesOfDisk(memberOf(clusterOf(store, shard), copy).disk) };
  if (what === "rebuilt") healing.rebuilt.push(news);
  store.onRebuild?.(news);
}

function setPlace(state: StoreState, shard: number, copy: ReplicaId, machine: MachineId | undefined): void {
  state.table = state.table.map((places, at) => (at === shard ? places.toSpliced(slotOf(copy), 1, machine) : places));
}

/** Starts a new copy on the machine `to`, and orders that it replaces a lost one. */
function begin(store: WholeStore, { shard, copy: lost, machine: from }: MissingCopy, to: MachineId) {
  const { state } = store;
  const cluster = clusterOf(store, shard);
  const copy = replicaId(cluster.members.length + 1);
  // The lost copy may come back after the new one votes, and even lead.
  const order = { kind: "replaceReplica", replicaId: lost, handOver: true, stepwise: true } as const;
  const started = carryOut(cluster, order, { by: "order" });
  setPlace(state, shard, copy, to);
  fitNetwork(state, shard, cluster);
  takeFaults(state, cluster, shard, copy);
  hearingOf(store, shard).heardAt[slotOf(copy)] = state.now;
  report(store, { shard, lost, from, copy, to, begunAt: state.now, phase: "learns" }, "begun");
  return started;
}

/** Follows a new copy until it votes. It is called off if the lost one is heard first, or if it is lost itself. */
function followLearner(store: WholeStore, rebuild: Rebuild, healAfter: Micros): void {
  const { shard, lost, copy, begunAt } = rebuild;
  const [cluster, hearing] = [clusterOf(store, shard), hearingOf(store, shard)];
  if (membershipOf(cluster, copy) === "voter") {
    report(store, { ...rebuild, phase: "votes" }, "rebuilt");
    return;
  }
  const written = liveLeader(cluster)?.status.members;
  const hasOrder = (cluster.group?.orders.length ?? 0) > 0;
  if (hasOrder && written !== undefined && votersOf(written).includes(copy)) return;
  const heardAt = (id: ReplicaId) => hearing.heardAt[slotOf(id)] ?? ZERO;
  const isLostToo = isSettled(hearing, cluster) && between(heardAt(copy), cluster.now) >= healAfter;
  if (hasOrder && heardAt(lost) <= begunAt && !isLostToo) return;
  if (hasOrder) carryOut(cluster, { kind: "cancelOrder" }, { by: "order" });
  report(store, { ...rebuild, phase: "calledOff" }, "calledOff");
}

/** Ends a replacement once the copy that leaves is no member. Orders its removal again if the leader has refused it. */
function followLeaver(store: WholeStore, rebuild: Rebuild): void {
  const { healing } = store.state;
  const cluster = clusterOf(store, rebuild.shard);
  const hasOrder = (cluster.group?.orders.length ?? 0) > 0;
  const [members, leaver] = [membersNow(cluster), leaverOf(rebuild)];
  if (rebuild.phase === "votes" && !members.voters.includes(rebuild.copy)) {
    // After wipes an election can undo the vote of the new copy. The lost one stays a member then.
    if (hasOrder) carryOut(cluster, { kind: "cancelOrder" }, { by: "order" });
    report(store, { ...rebuild, phase: "calledOff" }, "calledOff");
    return;
  }
  if (hasOrder) return;
  if (!everyoneOf(members).includes(leaver)) {
    healing.rebuilds = healing.rebuilds.filter((one) => one !== rebuild);
  } else if (isMajorityOf([members.voters.filter((id) => id !== leaver)], heardLately(cluster))) {
    carryOut(cluster, { kind: "removeReplica", replicaId: leaver, handOver: true }, { by: "order" });
  }
}

/** Takes the copies that are no members any more from their machines. One behind a cut runs on until the cut ends. */
function clearPlaces(store: WholeStore, shard: number): readonly Lifecycle[] {
  const { state } = store;
  const cluster = clusterOf(store, shard);
  const { group } = cluster;
  if (group === undefined) return [];
  const lead = leadsOf(store)[shard];
  return cluster.members.flatMap((member) => {
    const { id, alive, conditions } = member;
    const [machine, membership] = [state.table[shard]?.[slotOf(id)], membershipOf(cluster, id)];
    if (machine === undefined || (membership !== "left" && membership !== "removed")) return [];
    const isTold = !conditions.paused && lead !== undefined && reaches(state, lead, machine);
    if (membership === "removed" && alive && !isTold) return [];
    const stopped = membership === "removed" || alive ? endReplica(cluster, group, member) : [];
    setPlace(state, shard, id, undefined);
    return stopped;
  });
}

/** True if a machine neither sends nor takes another new copy. A shard without a majority keeps no machine busy. */
function areFree(store: WholeStore, sender: MachineId | undefined, taker: MachineId): boolean {
  const leads = leadsOf(store);
  return !store.state.healing.rebuilds.some(
    ({ shard, to, phase }) =>
      phase === "learns" &&
      hearingOf(store, shard).majoritySince !== undefined &&
      machineOf(store.state, to)?.isUp === true &&
      (to === taker || leads[shard] === sender),
  );
}

/** Begins to replace a missing copy, if its time is up and nothing is in the way. */
function giveUp(store: WholeStore, missing: MissingCopy): readonly ShardLifecycle[] {
  const { state } = store;
  const { shard, copy, givenUpAt, to } = missing;
  const [cluster, hearing] = [clusterOf(store, shard), hearingOf(store, shard)];
  if (to === undefined || givenUpAt > state.now || !hearing.silent.includes(copy)) return [];
  const move = state.moves.find((one) => one.shard === shard);
  if (move !== undefined) {
    // A copy that has stopped for a move and cannot arrive is not lost: it starts again where it was.
    hearing.heardAt[slotOf(move.copy)] = state.now;
    return callOff(store, move, true);
  }
  const isChanging =
    state.healing.rebuilds.some((one) => one.shard === shard) || (cluster.group?.orders.length ?? 0) > 0;
  if (isChanging || !isSettled(hearing, cluster) || state.table[shard]?.includes(to) === true) return [];
  if (!hasRoom(state, to) || !areFree(store, leadsOf(store)[shard], to)) return [];
  return [{ shard, orders: begin(store, missing, to) }];
}

/** Looks at every shard, and sets the instant of the next look. Everything before this instant must have happened. */
export function lookAtShards(store: WholeStore): readonly ShardLifecycle[] {
  const { state, clusters } = store;
  const { healing, config, now, table } = state;
  const healAfter = present(healingTime(config), "the time after which a store heals");
  healing.nextAt = after(now, micros(HEARTBEATS_PER_LOOK * config.cluster.heartbeatInterval));
  for (const [shard, cluster] of clusters.entries()) listen(hearingOf(store, shard), cluster);
  for (const rebuild of healing.rebuilds) {
    if (rebuild.phase === "learns") followLearner(store, rebuild, healAfter);
    else followLeaver(store, rebuild);
  }
  const ended = clusters.map((_, shard) => ({ shard, orders: clearPlaces(store, shard) }));
  const missing = missingCopies(store);
  const begun = missing.flatMap((one) => giveUp(store, one));
  const damage = [
    ...missing.map(({ shard, copy, obstacle }) => [shard, copy, obstacle]),
    ...healing.rebuilds.map(({ shard, copy, phase }) => [shard, copy, phase]),
  ].join();
  const replanned = damage === healing.damage && table === state.table ? [] : plan(store);
  healing.damage = damage;
  settleMachines(store);
  return [...ended, ...begun, ...replanned].filter(({ orders }) => orders.length > 0);
}
