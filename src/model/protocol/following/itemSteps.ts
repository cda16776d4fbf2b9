/** A range of the followed item's steps, for the message diagram. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import type { EventId } from "../events/chronicle.ts";
import type { ClusterStatus } from "../steps/clusterStatus.ts";
import type { HeldCopy, ItemMessage, ItemStep } from "./followedItem.ts";

export interface RecordedItemStep {
  /** The id that a chronicle gives this event or command. */
  readonly id: EventId;
  readonly at: Micros;
  readonly step: ItemStep;
  /** The cluster, and every replica's copy of the item, after the step. */
  readonly status: ClusterStatus;
  readonly copies: readonly (HeldCopy & { readonly replicaId: ReplicaId })[];
}

/** What has become of a message up to the playhead. */
export interface RecordedItemMessage {
  readonly message: ItemMessage;
  /** The sender's term; undefined for a message without a term. */
  readonly term: number | undefined;
  readonly sentAt: Micros;
  /** Time at which the message arrives, or would have arrived if it is lost. */
  readonly arrivesAt: Micros;
  readonly hasArrived: boolean;
  readonly lostAt: Micros | undefined;
}

export interface ItemStepsQuestion {
  readonly id: string;
  /** The greatest number of steps in the answer, which has the latest steps up to the playhead. */
  readonly limit: number;
  /** If set, steps after this time are left out. */
  readonly until?: Micros | undefined;
}

export interface ItemSteps {
  /** The time of the playhead. */
  readonly now: Micros;
  /** The cluster at the playhead. */
  readonly status: ClusterStatus;
  /** Oldest first. Each command of an instant has its own entry. */
  readonly steps: readonly RecordedItemStep[];
  /** Every message that one of the steps sent or received, once. */
  readonly messages: readonly RecordedItemMessage[];
  /** Whether a question with another `until` would find earlier or later steps before the playhead. */
  readonly hasEarlier: boolean;
  readonly hasLater: boolean;
}
