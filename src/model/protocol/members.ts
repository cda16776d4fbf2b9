/**
 * The members of a group, and their changes (Raft section 6, thesis chapter 4). Three numbers are easily taken for each
 * other: `replicaCount` of the settings is the number of replicas at virtual 0; the replicas of a run are all numbers
 * that it has given; N is the number of voters of a configuration.
 */
import { type LogIndex, majorityOf, type ReplicaId, replicaIds, type Term } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";

/** The replicas that belong to a group, each list in rising order. Immutable. */
export interface Members {
  readonly voters: readonly ReplicaId[];
  /** Replicas that get the log, but neither vote, count nor answer. */
  readonly learners: readonly ReplicaId[];
  /** The voters from before, during joint consensus: every decision then needs both groups of voters. */
  readonly outgoing?: readonly ReplicaId[];
}

/** The members that one log entry names, with the term and index of that entry. */
export interface Configuration {
  readonly term: Term;
  readonly logIndex: LogIndex;
  readonly members: Members;
}

/** The way to other voters: one at a time, by joint consensus, or at once, which lets two majorities decide. */
export type MembershipChange = "single" | "joint" | "atOnce";

/** The instant from which a replica goes by a configuration: once it is in its log, or known to be committed. */
export type ChangeCounts = "written" | "committed";

/** An order to change the members, as the leader gets it. */
export interface MemberOrder {
  readonly kind: "members";
  readonly number: number;
  /** Number of the first order that the same command gave. If one of them is refused or taken back, all end. */
  readonly partOf: number;
  readonly joining: readonly ReplicaId[];
  readonly leaving: readonly ReplicaId[];
  readonly way: MembershipChange;
  /** True if newcomers are learners until they have caught up. */
  readonly learns: boolean;
  /** True if a leader that is to leave hands over before. */
  readonly handOver: boolean;
}

/** The way in which all replicas are restarted, one after another. */
export interface RestartPlan {
  /** Time for which each replica is down. */
  readonly lasts: Micros;
  /** True if the next replica waits until the last one has applied all that was committed when it came back. */
  readonly caughtUp: boolean;
  readonly leaderLast: boolean;
  /** True if the leader hands over some time before it stops. */
  readonly handOver: boolean;
  /** In a store of shards with zones: all machines of a zone restart together. */
  readonly byZone?: true;
}

/** An order to restart all members. */
export interface RestartOrder {
  readonly kind: "restarts";
  readonly number: number;
  readonly partOf: number;
  readonly plan: RestartPlan;
  /** The replicas that have been stopped so far, in that order. */
  readonly stopped: readonly ReplicaId[];
}

/** Work for the operator, who is part of the world and does one order after the other. */
export type Order = MemberOrder | RestartOrder;

/**
 * The place of a replica in its group. A `newcomer` waits for its first entry to be committed. A `removed` replica is no
 * member and has not heard of that; one that has `left` has ended for good.
 */
export type Membership = "voter" | "learner" | "newcomer" | "removed" | "left";

/** Rounds of catching up after which an event says that a learner does not get closer (thesis section 4.2.1). */
export const MOST_ROUNDS = 10;

const beginnings: Members[] = [];

/** The members of a group that began with `replicaCount` replicas, until its first change. */
export function firstMembers(replicaCount: number): Members {
  const members = beginnings[replicaCount] ?? { voters: replicaIds(replicaCount), learners: [] };
  beginnings[replicaCount] = members;
  return members;
}

/** The replicas of all these lists, each once and in rising order. */
export function unionOf(...lists: readonly (readonly ReplicaId[])[]): readonly ReplicaId[] {
  const all: ReplicaId[] = [];
  for (const list of lists) for (const id of list) if (!all.includes(id)) all.push(id);
  return all.sort((a, b) => a - b);
}

/** The groups of voters of which each has to agree: one, or two during joint consensus. */
export function electoratesOf({ voters, outgoing }: Members): readonly (readonly ReplicaId[])[] {
  return outgoing === undefined ? [voters] : [voters, outgoing];
}

/** All replicas that have a vote. */
export function votersOf({ voters, outgoing }: Members): readonly ReplicaId[] {
  return outgoing === undefined ? voters : unionOf(voters, outgoing);
}

/** All replicas that get the log. */
export function everyoneOf({ voters, learners, outgoing = [] }: Members): readonly ReplicaId[] {
  return unionOf(voters, learners, outgoing);
}

/** True if `ids` include a majority of each of the `electorates`. */
export function isMajorityOf(electorates: readonly (readonly ReplicaId[])[], ids: readonly ReplicaId[]): boolean {
  return electorates.every((voters) => voters.filter((id) => ids.includes(id)).length >= majorityOf(voters.length));
}

/**
 * Without a leader: true if only the `unheard` voters may have a write that needed `quorum` copies, so that a change of
 * members has to wait for them. It does not wait if they are lost, which means down and to be removed.
 */
export function mayHideWrite<Voter>(
  voters: readonly Voter[],
  unheard: readonly Voter[],
  quorum: number,
  isLost: (voter: Voter) => boolean,
): boolean {
  return unheard.length >= quorum && !(unheard.length < voters.length && unheard.every(isLost));
}
