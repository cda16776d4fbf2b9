/** The interface of a checker, and the violations that it reports. */
import type { LogIndex, ReplicaId, Term } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { Version } from "../protocol/item.ts";
import { LOG_CAPACITY } from "../protocol/replication/log.ts";
import type { ReplicaChange } from "./changeTracker.ts";
import type { Observation } from "./observation.ts";

/** The properties that have a checker, named as in the Raft paper (figure 3) if they are in it. */
export type CheckedVerdict =
  | "ElectionSafety"
  | "LeaderAppendOnly"
  | "LogMatching"
  | "LeaderCompleteness"
  | "StateMachineSafety"
  | "StoreEqualsLog"
  | "QuorumReads";

/** The first event that broke a property. */
export interface Violation {
  readonly verdict: CheckedVerdict;
  readonly at: Micros;
  /** The replicas involved. The violation was observed on the first. */
  readonly replicas: readonly ReplicaId[];
  readonly term: Term | undefined;
  readonly index: LogIndex | undefined;
  /**
   * Groups of conflicting committed entries. The guarantee is violated if all entries of some group were guaranteed to
   * be durable.
   */
  readonly groups?: readonly (readonly Version[])[];
  /** One sentence about the event, for users. */
  readonly description: string;
}

/** A checker of one property. Its work depends on the number of changed entries, not on the length of the history. */
export interface Checker {
  readonly name: CheckedVerdict;
  /** The property in plain words. */
  readonly description: string;
  /** Checks one replica after an event. Returns the violation if this event caused one. */
  observe(observed: Observation, change: ReplicaChange): Violation | undefined;
}

/** Number of newest log indexes that checkers remember: more than any log keeps, so older ones are in snapshots. */
export const REMEMBERED_INDEXES = 1.2 * LOG_CAPACITY;
