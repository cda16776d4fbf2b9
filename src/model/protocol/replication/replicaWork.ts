/** The work that the event loop gives a replica for one window of virtual time, and its result. */
import type { LogIndex, Term } from "../../../base/ids.ts";
import type { TimedInput } from "../../../base/interleave.ts";
import type { Micros } from "../../../base/units.ts";
import type { Effect, ReplicaInput, ReplicaStatus, Role, TimerKind } from "./step.ts";

/** A task for a replica: to process all events before `until`, but at most `limit`. `inputs` are in order. */
export interface ReplicaWork {
  readonly inputs: readonly TimedInput<ReplicaInput>[];
  readonly until: Micros;
  readonly limit: number;
}

/** One processed event. */
export interface StepRecord {
  readonly at: Micros;
  /** Id of the replica or client that the event's input came from; 0 for an input from outside the cluster. */
  readonly source: number;
  /** The replica's own timer that caused the event; undefined for events with another cause. */
  readonly timer: TimerKind | undefined;
  readonly effects: readonly Effect[];
  /** The replica's public state after the event, for the verdicts. */
  readonly observed: ObservedState;
}

/** The part of a replica's state that the safety properties are about, apart from the log, which is on the disk. */
export interface RaftStateSummary {
  readonly role: Role;
  readonly currentTerm: Term;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
}

/** The state that is checked for the safety properties, and the delay of a replica that has too much work. */
export interface ObservedState extends RaftStateSummary {
  /** Time that the next input has to wait because the replica is busy. */
  readonly queueDelay: Micros;
}

export interface WorkOutcome {
  /** The processed events, in order. */
  readonly records: readonly StepRecord[];
  /** Number of inputs that were processed, from the first on. */
  readonly inputCount: number;
  readonly status: ReplicaStatus;
  /** True if the next search would take long, because the index lacks many items; not part of the run. */
  readonly needsIndex?: boolean | undefined;
}
