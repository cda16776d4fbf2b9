/** What happened to the writes of one cluster or shard in each replication mode. */
import type { ReplicationMode } from "./config.ts";
import type { FailureCounts } from "./requests.ts";

/**
 * An acknowledged write belongs to the mode in which a replica acknowledged it, even if it is rolled back in another.
 * A failed write belongs to the mode in which it was first sent. The loss counts divide the frame's counts of the same name.
 */
export interface ModeCounts {
  readonly mode: ReplicationMode;
  /** Includes the writes that were acknowledged only after their timeout. */
  readonly acknowledged: number;
  readonly failures: FailureCounts;
  readonly counters: { readonly acknowledgedWritesLost: number; readonly writesRecovered?: number };
  readonly doomedWrites: number;
  readonly pendingLosses: number;
  readonly stranded: number;
}
