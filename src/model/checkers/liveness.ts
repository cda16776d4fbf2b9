/**
 * Liveness (Raft section 5.6 states the timing that it needs): a cluster makes progress as long as it can. If one and
 * the same majority is fit, connected both ways and undisturbed for ten times the largest election timeout, there must
 * be a leader, and pending entries must be committed. A leader counts if it has committed the no-op of its term and is
 * connected both ways with a running majority, even if it is slow. Progress is checked once per largest timeout, so a
 * lack of it is noticed up to two timeouts late.
 */
import { nameOf, type ReplicaId, type Term } from "../../base/ids.ts";
import { addTime, type Micros, micros, toSeconds, ZERO } from "../../base/units.ts";
import { type HealthHistory, OVERLOAD_EXEMPTION, timeBefore } from "./healthHistory.ts";

/** A span in which the cluster should have made progress and did not. */
export interface LivenessViolation {
  readonly name: "Liveness";
  /** Why the guarantee did not apply regardless of the settings; otherwise empty. */
  readonly exemption: string;
  /** The start of the span. The violation counts if liveness was guaranteed at that time. */
  readonly since: Micros;
  readonly message: string;
}

/** Length of the span within which there must be progress, as a number of largest election timeouts. */
export const PROGRESS_WINDOW_IN_TIMEOUTS = 10;

/** A record of pending entries: everything up to `index` was in the leader's log at time `at`. */
interface PendingMark {
  readonly index: number;
  readonly at: Micros;
}

interface Leadership {
  readonly id: ReplicaId;
  readonly term: Term;
  readonly noopIndex: number;
  /** Records of pending entries, the oldest first; at most one more than {@link PROGRESS_WINDOW_IN_TIMEOUTS}. */
  readonly pending: PendingMark[];
  /** True once the leader has committed its no-op. */
  hasCommitted: boolean;
  /** True while the leader has committed everything in its log. */
  isSettled: boolean;
  /** The health history's change counter when `isConnected` was computed. */
  lastChangeCount: number;
  isConnected: boolean;
}

interface LeaderObservation {
  readonly isLeader: boolean;
  readonly term: Term;
  readonly commitIndex: number;
  readonly lastIndex: number;
}

/** Checks liveness while a run continues: it is told of leaders and commits. */
export class Liveness {
  readonly sentence =
    "Once a majority has been healthy and connected for ten election timeouts, it has a leader and pending entries commit.";
  private readonly health: HealthHistory;
  /** The current leadership of each replica, by its id; undefined for replicas that do not lead. */
  private readonly leaderships: (Leadership | undefined)[] = [];
  /** The last time at which a leader was connected with a majority and had committed its no-op. */
  private lastLedAt: Micros;
  private nextCheckAt: Micros;

  constructor(health: HealthHistory, at: Micros = ZERO) {
    this.health = health;
    this.lastLedAt = at;
    this.nextCheckAt = addTime(at, health.longestTimeout);
  }

  /** A shorter check for a replica that has not changed. Returns false if entries are pending: call {@link observe}. */
  observeAgain(at: Micros, id: ReplicaId): boolean {
    const leadership = this.leaderships[id];
    if (leadership === undefined) return true;
    if (leadership.pending.length > 0 || !leadership.isSettled) return false;
    this.noteLeading(at, leadership);
    return true;
  }

  observe(at: Micros, id: ReplicaId, observation: LeaderObservation): void {
    const current = this.leaderships[id];
    if (!observation.isLeader) {
      this.recordStop(at, id);
      return;
    }
    const leadership = current?.term === observation.term ? current : this.begin(id, observation);
    leadership.hasCommitted ||= observation.commitIndex >= leadership.noopIndex;
    leadership.isSettled = observation.lastIndex <= observation.commitIndex;
    this.markPending(at, leadership, observation);
    this.noteLeading(at, leadership);
  }

  /** Records that a replica no longer leads: it is a follower, or it has crashed. */
  recordStop(at: Micros, id: ReplicaId): void {
    const leadership = this.leaderships[id];
    if (leadership === undefined) return;
    this.noteLeading(at, leadership);
    this.leaderships[id] = undefined;
  }

  /** Returns a violation if there was no progress in the span that ends now. Most calls take only one comparison. */
  check(at: Micros): LivenessViolation | undefined {
    if (at < this.nextCheckAt) return undefined;
    const { longestTimeout } = this.health;
    this.nextCheckAt = addTime(at, longestTimeout);
    for (const leadership of this.leaderships) if (leadership !== undefined) this.noteLeading(at, leadership);
    const since = timeBefore(at, micros(longestTimeout * PROGRESS_WINDOW_IN_TIMEOUTS));
    if (since < 0) return undefined;
    return this.lastLedAt <= since ? this.checkMissingLeader(at, since) : this.checkStuckWrite(at, since);
  }

  /** True if no leader is committing now, whether or not the cluster has had the health and the time to recover. */
  isStalled(at: Micros): boolean {
    const since = timeBefore(at, this.health.longestTimeout);
    return !this.leaderships.some(
      (leadership) =>
        leadership?.hasCommitted &&
        (leadership.pending[0]?.at ?? at) > since &&
        this.health.reachesMajority(leadership.id, at),
    );
  }

  private begin(id: ReplicaId, { term, lastIndex }: LeaderObservation): Leadership {
    const leadership = {
      id,
      term,
      noopIndex: lastIndex,
      pending: [],
      hasCommitted: false,
      isSettled: false,
      lastChangeCount: -1,
      isConnected: false,
    };
    this.leaderships[id] = leadership;
    return leadership;
  }

  private markPending(at: Micros, { pending }: Leadership, { commitIndex, lastIndex }: LeaderObservation): void {
    while (pending[0] !== undefined && pending[0].index <= commitIndex) pending.shift();
    if (lastIndex <= commitIndex || pending.length > PROGRESS_WINDOW_IN_TIMEOUTS) return;
    const newest = pending.at(-1);
    const isNew = newest === undefined || newest.index < lastIndex;
    if (isNew && (newest === undefined || at - newest.at >= this.health.longestTimeout)) {
      pending.push({ index: lastIndex, at });
    }
  }

  private noteLeading(at: Micros, leadership: Leadership): void {
    if (!leadership.hasCommitted) return;
    const { changes } = this.health;
    if (leadership.lastChangeCount !== changes) {
      leadership.lastChangeCount = changes;
      leadership.isConnected = this.health.reachesMajority(leadership.id, at);
    }
    if (leadership.isConnected) this.lastLedAt = at;
  }

  private exemptionSince(since: Micros): string {
    return this.health.isBlockedByOverload(since, since) ? OVERLOAD_EXEMPTION : "";
  }

  private checkMissingLeader(at: Micros, since: Micros): LivenessViolation | undefined {
    const majority = this.health.majoritySince(since);
    if (majority === undefined) return undefined;
    this.lastLedAt = at;
    const majorityNames = majority.map(nameOf).join(", ");
    const missingText = this.leaderships.some((leadership) => leadership?.hasCommitted === false)
      ? "a leader that could commit"
      : "a leader";
    const message = `${majorityNames} have been healthy and connected for ${toSeconds(micros(at - since))} s without ${missingText}.`;
    return { name: "Liveness", since, message, exemption: this.exemptionSince(since) };
  }

  private checkStuckWrite(at: Micros, since: Micros): LivenessViolation | undefined {
    for (const leadership of this.leaderships) {
      const oldest = leadership?.pending[0];
      if (leadership === undefined || oldest === undefined || oldest.at > since) continue;
      if (!this.health.reachesMajority(leadership.id, since)) continue;
      const majority = this.health.majoritySince(since);
      if (majority === undefined) continue;
      leadership.pending.length = 0;
      const waitedSeconds = toSeconds(micros(at - oldest.at));
      const majorityNames = majority.map(nameOf).join(", ");
      const message = `${nameOf(leadership.id)} has led a majority while ${majorityNames} were healthy and connected, but entry ${oldest.index} has not committed for ${waitedSeconds} s.`;
      return { name: "Liveness", since: oldest.at, message, exemption: this.exemptionSince(since) };
    }
    return undefined;
  }
}
