/**
 * Tracks entries that were committed while durability was not guaranteed, as in asynchronous mode or after a fault.
 * Losing such an entry violates no guarantee, even long after the guarantee applies again.
 */
import { type ReplicaId, slotOf, type Term } from "../../base/ids.ts";
import { type Micros, NEVER } from "../../base/units.ts";
import type { Version } from "../protocol/item.ts";
import type { ObservedState } from "../protocol/replication/replicaWork.ts";
import { type LogView, observedTermAt } from "./observation.ts";

/** Consecutive entries of one term, and why their durability was not guaranteed. */
interface Span {
  readonly term: Term;
  readonly first: number;
  last: number;
  readonly reason: string;
}

/** Maximum number of spans that are remembered. A span ends with its term, or when the reason changes. */
const MAX_SPANS = 256;

export class UnsafeCommits {
  private readonly commitIndexes: number[] = [];
  private readonly spans: Span[] = [];
  /** The latest reason why durability was not guaranteed. */
  private lastReason = "";
  private isPromised = true;
  /**
   * The time of each replica's first event since the guarantee returned. Until then, it may commit under the old
   * settings.
   */
  private readonly seenSince = new Map<number, Micros>();

  /** Observes a replica after an event. `withdrawnBy` says why durability is not guaranteed, or is empty. */
  observe(at: Micros, id: ReplicaId, observed: ObservedState, log: LogView, withdrawnBy: string): void {
    const { role, commitIndex } = observed;
    const slot = slotOf(id);
    const reason = withdrawnBy === "" ? this.lingeringReason(at, slot, observed.queueDelay) : withdrawnBy;
    if (withdrawnBy !== "") {
      this.lastReason = withdrawnBy;
      this.isPromised = false;
    }
    const previousCommitIndex = this.commitIndexes[slot] ?? 0;
    this.commitIndexes[slot] = commitIndex;
    // Only a leader decides what is committed.
    if (reason === "" || role !== "leader") return;
    for (let index = previousCommitIndex + 1; index <= commitIndex; index += 1) {
      const term = observedTermAt(log, index);
      if (term !== undefined) this.add(term, index, reason);
    }
  }

  /** Why a replica's commits may still be unsafe although the guarantee has returned; otherwise empty. */
  private lingeringReason(at: Micros, slot: number, queueDelay: Micros): string {
    if (!this.isPromised) {
      this.isPromised = true;
      for (const otherSlot of this.commitIndexes.keys()) this.seenSince.set(otherSlot, NEVER);
    }
    const since = this.seenSince.get(slot);
    if (since === undefined) return "";
    if (since === NEVER) this.seenSince.set(slot, at);
    else if (at > since && queueDelay === 0) this.seenSince.delete(slot);
    return this.seenSince.has(slot) ? this.lastReason : "";
  }

  /** Why a committed entry's durability was not guaranteed; empty if it was guaranteed or the entry never committed. */
  whyUnsafe({ term, logIndex }: Version): string {
    return (
      this.spans.findLast((span) => span.term === term && span.first <= logIndex && logIndex <= span.last)?.reason ?? ""
    );
  }

  private add(term: Term, index: number, reason: string): void {
    const openSpan = this.spans.findLast(
      (span) => span.term === term && span.reason === reason && span.first <= index && index <= span.last + 1,
    );
    if (openSpan !== undefined) {
      if (index > openSpan.last) openSpan.last = index;
      return;
    }
    this.spans.push({ term, first: index, last: index, reason });
    if (this.spans.length > MAX_SPANS) this.spans.shift();
  }
}
