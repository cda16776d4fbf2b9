/**
 * Records since when each replica has been healthy ("fit") and each link connected, for the Liveness and
 * LeaderStability checkers.
 */
import { deepEqual } from "../../base/equality.ts";
import { type ReplicaId, replicaIds, slotOf } from "../../base/ids.ts";
import { type Micros, maxTime, micros, NEVER, ZERO } from "../../base/units.ts";
import { isMajorityOf, unionOf } from "../protocol/membership/membership.ts";

/**
 * Limits the search for a connected majority; nine replicas need 31 branches. Beyond the limit, no violation is
 * reported.
 */
const MAX_SEARCH_BRANCHES = 10_000;

/** The reason given when overload excuses a lack of progress. */
export const OVERLOAD_EXEMPTION = "the machines are overloaded";

export class HealthHistory {
  /** The voter sets that must each reach a majority. `voters` is their union. */
  private electorates: readonly (readonly ReplicaId[])[];
  private voters: readonly ReplicaId[];
  /** A change counter, for invalidating cached conclusions. */
  changes = 0;
  /** The largest election timeout that is set at present. */
  longestTimeout: Micros;
  /** Time since which each replica has been fit without a disturbance; {@link NEVER} for an unfit one. */
  private readonly fitSince: Micros[];
  /** Time since which each replica has been running, fit or not; {@link NEVER} if it is down or paused. */
  private readonly runningSince: Micros[];
  /** Last time at which each replica was too busy to handle its messages in time. */
  private readonly busyUntil: Micros[];
  /** Since when each link has been connected, by sender and receiver; {@link NEVER} for a disconnected link. */
  private readonly openSince: Micros[][];

  constructor(replicaCount: number, longestTimeout: Micros, at: Micros = ZERO) {
    this.voters = replicaIds(replicaCount);
    this.electorates = [this.voters];
    this.longestTimeout = longestTimeout;
    this.fitSince = Array.from({ length: replicaCount }, () => at);
    this.runningSince = this.fitSince.slice();
    this.busyUntil = this.fitSince.slice();
    this.openSince = this.voters.map(() => this.fitSince.slice());
  }

  /** Records the voter sets in use. A change restarts every time limit. */
  setElectorates(at: Micros, electorates: readonly (readonly ReplicaId[])[]): void {
    if (deepEqual(electorates, this.electorates)) return;
    this.electorates = electorates;
    this.voters = unionOf(...electorates);
    this.changes += 1;
    this.configure(at, this.longestTimeout);
  }

  /** True if these replicas form a majority of every voter set. */
  isMajority(ids: readonly ReplicaId[]): boolean {
    return isMajorityOf(this.electorates, ids);
  }

  /** Records if a replica is fit: up, not paused, at full speed, with a true clock and a log that can take entries. */
  setFit(at: Micros, id: ReplicaId, isFit: boolean): void {
    this.setSince(this.fitSince, at, id, isFit);
  }

  /** Records whether the replica `id` is up and not paused, however slow or faulty it is. */
  setRunning(at: Micros, id: ReplicaId, running: boolean): void {
    this.setSince(this.runningSince, at, id, running);
  }

  /** Records since when a condition has held for a replica, extending the list as needed. */
  private setSince(sinceBySlot: Micros[], at: Micros, id: ReplicaId, isTrue: boolean): void {
    while (sinceBySlot.length < id) sinceBySlot.push(NEVER);
    if ((sinceBySlot[slotOf(id)] !== NEVER) === isTrue) return;
    sinceBySlot[slotOf(id)] = isTrue ? at : NEVER;
    this.changes += 1;
  }

  /** Records that the replica `id` is too busy to handle its messages in time, up to the time `until`. */
  setBusy(id: ReplicaId, until: Micros): void {
    const slot = slotOf(id);
    while (this.busyUntil.length < id) this.busyUntil.push(ZERO);
    this.busyUntil[slot] = maxTime(this.busyUntil[slot] ?? ZERO, until);
  }

  /** Records whether messages pass from `from` to `to`. */
  setOpen(at: Micros, from: ReplicaId, to: ReplicaId, isOpen: boolean): void {
    const links = this.openSince[slotOf(from)] ?? [];
    this.openSince[slotOf(from)] = links;
    this.setSince(links, at, to, isOpen);
  }

  /** Records that the user has interfered with `id` or its messages: every time limit for it starts again. */
  disturb(at: Micros, id: ReplicaId): void {
    const slot = slotOf(id);
    if ((this.fitSince[slot] ?? NEVER) === NEVER) return;
    this.fitSince[slot] = at;
    this.changes += 1;
  }

  /** Records a new configuration: every time limit starts again, for all replicas. */
  configure(at: Micros, longestTimeout: Micros): void {
    this.longestTimeout = longestTimeout;
    for (const id of replicaIds(this.fitSince.length)) this.disturb(at, id);
  }

  /** Time since which messages have passed both ways between `a` and `b`; {@link NEVER} if they do not. */
  private connectedSince(a: ReplicaId, b: ReplicaId): Micros {
    const [from, to] = [slotOf(a), slotOf(b)];
    const outboundSince = this.openSince[from]?.[to] ?? NEVER;
    const inboundSince = this.openSince[to]?.[from] ?? NEVER;
    return maxTime(outboundSince, inboundSince);
  }

  /** Time since which `a` and `b` have been fit and connected both ways; {@link NEVER} if they are not. */
  healthyPairSince(a: ReplicaId, b: ReplicaId): Micros {
    const fit = maxTime(this.fitSince[slotOf(a)] ?? NEVER, this.fitSince[slotOf(b)] ?? NEVER);
    return maxTime(fit, this.connectedSince(a, b));
  }

  /** True if `id` has been running and connected with enough running replicas for a majority since `since`. */
  reachesMajority(id: ReplicaId, since: Micros): boolean {
    const isRunning = (voter: ReplicaId) => (this.runningSince[slotOf(voter)] ?? NEVER) <= since;
    if (!isRunning(id)) return false;
    const reachableVoters = this.voters.filter(
      (voter) => voter === id || (isRunning(voter) && this.connectedSince(id, voter) <= since),
    );
    return this.isMajority(reachableVoters);
  }

  /** The replicas that have been fit and connected with `id` since `since`, `id` first; empty if `id` is unfit. */
  healthyPeersOf(id: ReplicaId, since: Micros): readonly ReplicaId[] {
    if ((this.fitSince[slotOf(id)] ?? NEVER) > since) return [];
    return [
      id,
      ...this.voters.filter((otherVoter) => otherVoter !== id && this.healthyPairSince(id, otherVoter) <= since),
    ];
  }

  /** True if the replica `id` has handled its messages in time since `since`. */
  hasKeptUpSince(id: ReplicaId, since: Micros): boolean {
    return (this.busyUntil[slotOf(id)] ?? ZERO) <= maxTime(since, ZERO);
  }

  /**
   * True if only overload prevents progress: a majority has been healthy and connected since `fitSince`, but no such
   * majority has kept up with its messages since `onTimeSince`.
   */
  isBlockedByOverload(fitSince: Micros, onTimeSince: Micros): boolean {
    if (this.voters.every((id) => this.hasKeptUpSince(id, onTimeSince))) return false;
    return this.majoritySince(fitSince, onTimeSince) === undefined && this.majoritySince(fitSince) !== undefined;
  }

  /**
   * A majority that has been fit and connected since `since`; undefined if there is none. With `onTimeSince`, all its
   * replicas have also been on time since that instant.
   */
  majoritySince(since: Micros, onTimeSince?: Micros): readonly ReplicaId[] | undefined {
    const fit = this.voters.filter((id) => (this.fitSince[slotOf(id)] ?? NEVER) <= since);
    const eligible = onTimeSince === undefined ? fit : fit.filter((id) => this.hasKeptUpSince(id, onTimeSince));
    return this.dropUntilConnected(eligible, { since, stepsLeft: MAX_SEARCH_BRANCHES });
  }

  /** Removes replicas until all others are connected. It tries to remove either of two that are not (vertex cover). */
  private dropUntilConnected(
    ids: readonly ReplicaId[],
    search: { readonly since: Micros; stepsLeft: number },
  ): readonly ReplicaId[] | undefined {
    search.stepsLeft -= 1;
    if (!this.isMajority(ids) || search.stepsLeft < 0) return undefined;
    for (const [position, a] of ids.entries()) {
      const b = ids.slice(position + 1).find((replica) => this.healthyPairSince(a, replica) > search.since);
      if (b === undefined) continue;
      for (const droppedId of [a, b]) {
        const remaining = ids.filter((id) => id !== droppedId);
        const connected = this.dropUntilConnected(remaining, search);
        if (connected !== undefined) return connected;
      }
      return undefined;
    }
    return ids;
  }
}

/** The time `duration` before `at`; negative if the run is younger than that. */
export function timeBefore(at: Micros, duration: Micros): Micros {
  return micros(at - duration);
}
