/** The writes behind the counters of lost, at-risk and unsuccessful writes, each with its moments and its cause. */

import type { ClientId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { RunConfig } from "../config/config.ts";
import type { ItemPayload } from "../item.ts";
import type { LossKind, PhaseKind } from "../requests/causes.ts";
import type { WriteLoss } from "../requests/outcomes.ts";
import type { FailureStep } from "../requests/requests.ts";

/** Each of the two lists has at most this many writes: the newest ones. */
export const MAX_LISTED_WRITES = 200;

export interface WriteListQuestion {
  /** The real time in milliseconds after which an unfinished answer returns. */
  readonly budgetMs?: number | undefined;
  /** Undefined for the whole cluster. */
  readonly shard?: number | undefined;
  /** The names of the clients whose failed writes are left out. */
  readonly omittedClients?: readonly string[] | undefined;
}

/** A reported event, numbered within the write's shard. */
export interface WriteMoment {
  readonly at: Micros;
  readonly sequence: number;
}

export interface ListedWrite {
  /** 0 in a cluster without shards. */
  readonly shard: number;
  readonly client: ClientId;
  readonly item: string;
  /** Undefined for a delete. */
  readonly payload: ItemPayload | undefined;
  /** When the client got its acknowledgement or gave up. */
  readonly ended: WriteMoment;
  /** The settings at that moment. */
  readonly config: RunConfig;
}

export interface FailedWrite extends ListedWrite {
  readonly outcome: FailureStep;
  /** The obstacle that held the write up longest or, without any, what its client was doing. */
  readonly cause: PhaseKind;
}

export interface LostWrite extends ListedWrite {
  readonly loss: WriteLoss;
  /** A doomed write is still on a disk, but will be rolled back. A stranded write would be lost in a failover. */
  readonly outcome: "lost" | "doomed" | "stranded";
  /** Undefined until the write is lost for good, and for an older write whose loss no event reports. */
  readonly lost: WriteMoment | undefined;
  /** True if the acknowledgement arrived after the client's timeout. */
  readonly isLate: boolean;
  readonly cause: LossKind;
}

/** Newest first. */
export interface WriteList {
  /** Set if the time ran out. The lists are then empty, and asking again continues from this time. */
  readonly reachedAt?: Micros;
  readonly lost: readonly LostWrite[];
  readonly failed: readonly FailedWrite[];
}
