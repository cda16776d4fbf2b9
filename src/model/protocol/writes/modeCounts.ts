/** What happened to the writes of one cluster or shard in each replication mode. */
import type { Micros } from "../../../base/units.ts";
import type { ReplicationMode } from "../config/config.ts";
import type { FailureCounts } from "../requests/requests.ts";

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

/** A mode's counts as the screen shows them. */
export interface ModeResult extends Pick<ModeCounts, "mode" | "acknowledged" | "failures"> {
  readonly lost: number;
  readonly atRisk: number;
  /** Whether the result counts the replay of the faults from before the switch to this mode, if there was one. */
  readonly replay?: "included" | "excluded" | undefined;
  /** True if the result comes from an earlier branch, as it stood at a switch. */
  readonly isRecorded?: boolean | undefined;
}

/** A switch that replays faults in a new branch, such as one to leaderless mode. That run lacks the earlier results. */
export interface ModeSwitch {
  readonly at: Micros;
  readonly to: ReplicationMode;
  /** The results of all modes just before the switch. */
  readonly earlier: readonly ModeResult[];
  /** The new mode's result at the end of the replay. Absent in a branch that starts before that time. */
  readonly replayed?: ModeResult | undefined;
}
