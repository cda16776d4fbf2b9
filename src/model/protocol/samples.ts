/** The samples that frames deliver for the charts over time. */

import type { ClientId, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";

/** One sample of the charts over time: lag and queue of every replica at one instant, in the order of the replicas. */
export interface LagSample {
  readonly at: Micros;
  /** Lag in microseconds. It grows for a stopped replica, which applies nothing. */
  readonly lag: readonly number[];
  readonly queueDepth: readonly number[];
  /** The number of hints waiting for each replica; leaderless clusters only. */
  readonly hintCounts?: readonly number[] | undefined;
}

/** Result of a few test searches, which every running replica answers once per virtual second, outside the run. */
export interface RecallSample {
  readonly at: Micros;
  /**
   * Share of the true nearest items that each replica found, in the acknowledged version or a newer one. NaN for a
   * replica that is stopped, or whose store differs from its log.
   */
  readonly recall: readonly number[];
}

export interface WriteSample {
  readonly at: Micros;
  readonly latency: Micros;
  readonly outcome: "acknowledged" | "unknown" | "failed";
  /** The client that got the acknowledgement; undefined without one. */
  readonly client?: ClientId | undefined;
  /** The replica that coordinated the write; only in a leaderless cluster. */
  readonly writer?: ReplicaId | undefined;
}
