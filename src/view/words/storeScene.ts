/** The facts from which stories about a store of shards are made: its machines, and the shards that can save. */
import { slotOf, term } from "../../base/ids.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster } from "../../model/protocol/config.ts";
import type { StoreFrame } from "../../model/protocol/frame.ts";
import { clusterOfSize } from "../../model/protocol/inForce.ts";
import type { MachineId } from "../../model/protocol/shards.ts";
import type { Supposed } from "../store/interfaceState.ts";
import type { ReplicaSummary } from "../store/runFacts.ts";
import type { ViewState } from "../store/viewStore.ts";
import {
  copiesOfShard,
  cutsInShard,
  type MachineSummary,
  machinesOf,
  runningIn,
  storeSides,
} from "../store/wholeStore.ts";
import { savingPeers } from "./peerSituation.ts";
import { canSave, canVote, hasShop, isAwake, reachOf, type Situation, situationOf } from "./situation.ts";

/** The parts of the view's state from which the stories of a store of shards are made. */
export type StoreFacts = Pick<ViewState, "store" | "config" | "clients" | "lanes" | "playing"> &
  Partial<Pick<ViewState, "supposed" | "playbackRate">>;

export type Shops = StoreFacts["clients"];

export type ShardCopy = StoreFrame["shards"][number]["copies"][number];

export interface StoreScene {
  readonly store: StoreFrame;
  readonly cluster: ClusterConfig;
  readonly facts: StoreFacts;
  readonly machines: readonly MachineSummary[];
  readonly dead: readonly MachineSummary[];
  readonly paused: readonly MachineSummary[];
  readonly cutOff: readonly MachineId[];
  /** Shards in which no shop can save now. */
  readonly stuck: readonly { readonly shard: number; readonly situation: Situation }[];
}

/** The state of one shard, as if its copies were a cluster of their own. */
export function situationIn(store: StoreFrame, shard: number, cluster: ClusterConfig, shops: Shops): Situation {
  const replicas = copiesOfShard(store, shard);
  return situationOf(
    { replicas, clients: shops, cuts: cutsInShard(store, shard) },
    clusterOfSize(cluster, replicas.length),
  );
}

/** Tells for one kind of cluster which copies of a shard can save, whether a shop reaches them or not. */
interface SavingOfKind {
  /** The copies at which a write can succeed now. */
  readonly now: (situation: Situation) => readonly ReplicaSummary[];
  /** The copies that can be elected, and are then able to save. */
  readonly next: (situation: Situation) => readonly ReplicaSummary[];
  /** The copies from which a restarted copy catches up. */
  readonly sources: (situation: Situation) => readonly ReplicaSummary[];
}

const SAVING: Readonly<Record<ClusterKind, SavingOfKind>> = {
  led: { now: savingLeaders, next: electable, sources: (situation) => newestOf(savingLeaders(situation)) },
  // Any running copy may keep writes for another, and the frame of a store does not say which one does.
  leaderless: { now: savingPeers, next: () => [], sources: ({ alive }) => alive },
};

function savingLeaders(situation: Situation): readonly ReplicaSummary[] {
  return situation.leaders.filter((leader) => canSave(situation, leader));
}

function newestOf(leaders: readonly ReplicaSummary[]): readonly ReplicaSummary[] {
  return leaders.filter((one) => leaders.every((other) => other.term <= one.term));
}

type When = "now" | "next";

function savers(situation: Situation, when: When): readonly ReplicaSummary[] {
  return SAVING[kindOfCluster(situation.config)][when](situation);
}

/** True when some copy of a shard can save a write now. */
export function isSaving(situation: Situation): boolean {
  return savers(situation, "now").length > 0;
}

/** True when the copies of a shard without a leader can elect one that is able to save. */
export function couldElect(situation: Situation): boolean {
  return savers(situation, "next").length > 0;
}

/** True when some shop can save to a shard: now, or after its next election. */
export function servesShops(situation: Situation, when: When): boolean {
  return savers(situation, when).some((copy) => hasShop(situation, copy));
}

/** True when a shard has copies that can save, now or after an election, but no shop reaches any of them. */
export function isBeyondShops(situation: Situation): boolean {
  const couldSave = isSaving(situation) || couldElect(situation);
  return couldSave && !servesShops(situation, "now") && !servesShops(situation, "next");
}

/** True when a cut lies between a copy on one of `machines` and a copy from which it may have to catch up. */
export function isCutFromSources({ store, cluster, facts }: StoreScene, machines: readonly MachineId[]): boolean {
  return store.shards.some(({ copies }, shard) => {
    const situation = situationIn(store, shard, cluster, facts.clients);
    const sources = SAVING[kindOfCluster(cluster)].sources(situation);
    const there = situation.alive.filter((one) => machines.some((id) => id === copies[slotOf(one.replicaId)]?.machine));
    return sources.some((source) => there.some((one) => !reachOf(situation, source).includes(one)));
  });
}

/** `copy` as it would be after it had won the next election of its shard. */
export function asNextLeader({ facts }: Situation, copy: ReplicaSummary): ReplicaSummary {
  return { ...copy, role: "leader", term: term(Math.max(...facts.replicas.map((replica) => replica.term)) + 1) };
}

function electable(situation: Situation): readonly ReplicaSummary[] {
  const { alive, majority } = situation;
  return alive.filter(canVote).filter((one) => {
    const others = reachOf(situation, one).filter(canVote);
    const isLed = others.some(({ role }) => role === "leader");
    return !isLed && others.length >= majority && canSave(situation, asNextLeader(situation, one));
  });
}

/** Derives the facts that all stories of a store use: machines that are away, and shards that cannot save. */
export function storeSceneOf(facts: StoreFacts, store: StoreFrame, cluster: ClusterConfig): StoreScene {
  const machines = machinesOf(store);
  return {
    store,
    cluster,
    facts,
    machines,
    dead: machines.filter(({ isUp }) => !isUp),
    paused: machines.filter(({ isUp, isPaused }) => isUp && isPaused),
    cutOff: storeSides(store).slice(1).flat(),
    stuck: store.shards
      .map((_, shard) => ({ shard, situation: situationIn(store, shard, cluster, facts.clients) }))
      .filter(({ situation }) => !servesShops(situation, "now")),
  };
}

/**
 * The effect of a machine's death on a shard. "same": shops still save. "elects": first another copy becomes the
 * leader. "stuck": no shop can save. "silent": no copy is left.
 */
export type ShardFate = "same" | "elects" | "stuck" | "silent";

/** The store as it would be after `change` of each copy on these machines. */
export function withCopiesOn(
  store: StoreFrame,
  ids: readonly MachineId[],
  change: (copy: ShardCopy) => ShardCopy,
): StoreFrame {
  const shards = store.shards.map((shard) => ({
    ...shard,
    copies: shard.copies.map((copy) => (ids.some((id) => id === copy.machine) ? change(copy) : copy)),
  }));
  return { ...store, shards };
}

/** The effect on each shard if these machines die, after the remaining copies have held elections. */
function fatesWithout(
  store: StoreFrame,
  cluster: ClusterConfig,
  shops: Shops,
  dead: readonly MachineId[],
): readonly ShardFate[] {
  const after = withCopiesOn(store, dead, (copy) => ({ ...copy, alive: false }));
  return after.shards.map((_, shard) => {
    const situation = situationIn(after, shard, cluster, shops);
    if (!situation.alive.some(isAwake)) return "silent";
    if (servesShops(situation, "now")) return "same";
    return servesShops(situation, "next") ? "elects" : "stuck";
  });
}

/** The effects of the death of one machine and of a second one after it, or of the death of a whole zone. */
export interface Death {
  readonly machines: readonly MachineId[];
  /** The name of the zone that goes dark; undefined for a single machine. */
  readonly zone: string | undefined;
  /** The effect on each shard, by the number of the shard. */
  readonly fates: readonly ShardFate[];
  /** For each other running machine: the shards that would stop if both died. Those that have stopped do not count. */
  readonly seconds: readonly { readonly machine: MachineId; readonly stopped: readonly number[] }[];
  /** Number of all pairs of running machines, and of those pairs whose death would stop some shard. */
  readonly pairs: { readonly all: number; readonly bad: number };
}

/** The numbers of the shards in which no shop could save any more, from the effect on each shard. */
export function stoppedIn(fates: readonly ShardFate[]): readonly number[] {
  return fates.flatMap((fate, shard) => (fate === "stuck" || fate === "silent" ? [shard] : []));
}

/** The effects of the death that a person is considering; undefined for a machine that is down or has no copies. */
export function deathOf(
  store: StoreFrame,
  cluster: ClusterConfig,
  shops: Shops,
  supposed: Supposed | undefined,
): Death | undefined {
  if (supposed?.what === "dark") {
    const { zone } = supposed;
    const machines = runningIn(store, zone);
    const fates = fatesWithout(store, cluster, shops, machines);
    return machines.length === 0 ? undefined : { machines, zone, fates, seconds: [], pairs: { all: 0, bad: 0 } };
  }
  const machine = supposed?.what === "dies" ? supposed.machine : undefined;
  const up = machinesOf(store)
    .filter(({ isUp, shards }) => isUp && shards.length > 0)
    .map(({ id }) => id);
  if (machine === undefined || !up.includes(machine)) return undefined;
  const already = stoppedIn(fatesWithout(store, cluster, shops, []));
  const stoppedBy = (pair: readonly MachineId[]) =>
    stoppedIn(fatesWithout(store, cluster, shops, pair)).filter((shard) => !already.includes(shard));
  const pairs = up.flatMap((one, at) =>
    up.slice(at + 1).map((other) => ({ pair: [one, other], stopped: stoppedBy([one, other]) })),
  );
  return {
    machines: [machine],
    zone: undefined,
    fates: fatesWithout(store, cluster, shops, [machine]),
    seconds: pairs.flatMap(({ pair, stopped }) => {
      const other = pair.find((id) => id !== machine);
      return pair.includes(machine) && other !== undefined ? [{ machine: other, stopped }] : [];
    }),
    pairs: { all: pairs.length, bad: pairs.filter(({ stopped }) => stopped.length > 0).length },
  };
}
