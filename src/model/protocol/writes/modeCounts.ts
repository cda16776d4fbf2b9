/** What happened to the writes of one cluster or shard in each replication mode. */
import type { Micros } from "../../../base/units.ts";
import type { ReplicationMode } from "../config/config.ts";
import type { FailureCounts } from "../requests/requests.ts";

/** A fault or repair that a mode has met. */
export interface ModeFault {
  /** The command and its strength, without its target, such as "lag 1000000". */
  readonly name: string;
  /** How many of the replicas that it affects are the leader or, in a partition, on the leader's side. */
  readonly leaderSide?: number | undefined;
}

/** Stands for faults that last across a switch, or that are too many to record. It matches nothing. */
export const UNMATCHED_FAULT: ModeFault = { name: "unmatched" };

/**
 * An acknowledged write belongs to the mode in which a replica acknowledged it, even if it is rolled back in another.
 * An unsuccessful write belongs to the mode in which it was first sent. The loss counts divide the frame's counts of the same name.
 */
export interface ModeCounts {
  readonly mode: ReplicationMode;
  /** Late acknowledgements are among the `failures` instead. */
  readonly acknowledged: number;
  readonly failures: FailureCounts;
  /** The faults and repairs behind these counts, oldest first. */
  readonly faults: readonly ModeFault[];
  readonly counters: { readonly acknowledgedWritesLost: number; readonly writesRecovered?: number };
  readonly doomedWrites: number;
  readonly pendingLosses: number;
  readonly stranded: { readonly count: number };
}

/** A mode's counts as the screen shows them. */
export interface ModeResult extends Pick<ModeCounts, "mode" | "acknowledged" | "failures"> {
  /** Absent in a result from the link of an earlier release. */
  readonly faults?: readonly ModeFault[] | undefined;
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
