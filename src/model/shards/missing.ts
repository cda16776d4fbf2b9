/** Finds the copies that a store misses, from the instants at which the leaders of its shards have heard them. */
import { present } from "../../base/assert.ts";
import { MAX_REPLICAS, majorityOf, type ReplicaId, replicaId, slotOf } from "../../base/ids.ts";
import { after, between, later, type Micros, ZERO } from "../../base/units.ts";
import { membershipOf, membersNow } from "../cluster/group.ts";
import type { ClusterState } from "../cluster/state.ts";
import { liveLeader } from "../cluster/world.ts";
import { isStaying, type MissingCopy } from "../protocol/healing.ts";
import { electoratesOf, isMajorityOf } from "../protocol/members.ts";
import { healedTable, type Placing, type Standing } from "../protocol/placement.ts";
import { healingTime } from "../protocol/shards.ts";
import { leadsOf } from "./aims.ts";
import { isPaused, machineOf, reaches } from "./machines.ts";
import type { Hearing, StoreState, WholeStore } from "./state.ts";
import { strengthOf } from "./strength.ts";

/** Time within which a leader hears every copy that runs and that it reaches. */
function patienceOf({ config: { cluster } }: ClusterState): Micros {
  return after(cluster.electionTimeout.max, cluster.heartbeatInterval);
}

/** The leader of a shard and the copies that it has heard lately; nobody without a running leader. */
export function heardLately(cluster: ClusterState): readonly ReplicaId[] {
  const leader = liveLeader(cluster);
  if (leader === undefined || leader.conditions.paused) return [];
  const heard = leader.status.progress.filter(
    ({ heardAt }) => heardAt !== undefined && between(heardAt, cluster.now) <= patienceOf(cluster),
  );
  return [leader.id, ...heard.map(({ replicaId: id }) => id)];
}

/** True if a majority has answered the leader for so long that the silence of another copy means something. */
export function isSettled({ majoritySince }: Hearing, cluster: ClusterState): boolean {
  return majoritySince !== undefined && between(majoritySince, cluster.now) >= patienceOf(cluster);
}

/** Asks the leader of a shard which copies it hears. */
export function listen(hearing: Hearing, cluster: ClusterState): void {
  const { now } = cluster;
  const { heardAt } = hearing;
  const members = membersNow(cluster);
  const heard = heardLately(cluster);
  const leader = liveLeader(cluster);
  if (leader !== undefined && heard.length > 0) heardAt[slotOf(leader.id)] = now;
  for (const { replicaId: id, heardAt: at = ZERO } of leader?.status.progress ?? []) {
    heardAt[slotOf(id)] = later(heardAt[slotOf(id)] ?? ZERO, at);
  }
  const since = hearing.term === leader?.status.currentTerm ? hearing.majoritySince : undefined;
  hearing.term = leader?.status.currentTerm;
  hearing.majoritySince = isMajorityOf(electoratesOf(members), heard) ? (since ?? now) : undefined;
  hearing.silent = members.voters.filter(
    (id) =>
      between(heardAt[slotOf(id)] ?? ZERO, now) > patienceOf(cluster) &&
      (isSettled(hearing, cluster) || hearing.silent.includes(id)),
  );
}

function obstacleIn(cluster: ClusterState): MissingCopy["obstacle"] {
  const { together, voters } = strengthOf(cluster);
  if (together < majorityOf(voters)) return "majority";
  return cluster.members.length < MAX_REPLICAS ? undefined : "numbers";
}

/** The missing copies that are not being replaced yet. */
function unheardCopies({ state, clusters }: WholeStore): readonly Omit<MissingCopy, "to">[] {
  const healAfter = healingTime(state.config);
  if (healAfter === undefined) return [];
  const { hearings, rebuilds } = state.healing;
  return clusters.flatMap((cluster, shard) => {
    const { heardAt, silent } = present(hearings[shard], "the hearing of a shard");
    const rebuild = rebuilds.find((one) => one.shard === shard);
    return membersNow(cluster).voters.flatMap((copy) => {
      const machine = state.table[shard]?.[slotOf(copy)];
      if (machine === undefined || !isStaying(copy, "voter", rebuild)) return [];
      if (machineOf(state, machine)?.isUp === true && !silent.includes(copy)) return [];
      const givenUpAt = after(heardAt[slotOf(copy)] ?? ZERO, healAfter);
      return [{ shard, copy, machine, givenUpAt, obstacle: obstacleIn(cluster) }];
    });
  });
}

export function placingOf({ config }: StoreState): Placing {
  return { ...config.shards, seed: config.seed, copies: config.cluster.replicaCount };
}

/** The state of a store as the placement needs it. Copies that are on their way out have no place in it. */
export function standingOf(store: WholeStore, missing = unheardCopies(store)): Standing {
  const { state, clusters } = store;
  const { moves, now, healing } = state;
  const table = clusters.map((cluster, shard) => {
    const rebuild = healing.rebuilds.find((one) => one.shard === shard);
    return (state.table[shard] ?? []).map((machine, slot) => {
      const copy = replicaId(slot + 1);
      return isStaying(copy, membershipOf(cluster, copy), rebuild) ? machine : undefined;
    });
  });
  return {
    machines: state.machines.map((one) => ({ id: one.id, isLeaving: one.isLeaving, isPaused: isPaused(one, now) })),
    table,
    moves,
    missing,
    rebuilds: healing.rebuilds,
    leads: leadsOf(store),
    reaches: (from, to) => reaches(state, from, to),
  };
}

/** The copies that a store misses and is not replacing yet, each with the machine that would take the new one. */
export function missingCopies(store: WholeStore): readonly MissingCopy[] {
  const unheard = unheardCopies(store);
  if (unheard.length === 0) return [];
  const healed = healedTable(placingOf(store.state), standingOf(store, unheard));
  return unheard.map((one) => {
    const to = healed[one.shard]?.[slotOf(one.copy)];
    return to === one.machine ? { ...one, to: undefined, obstacle: one.obstacle ?? "room" } : { ...one, to };
  });
}
