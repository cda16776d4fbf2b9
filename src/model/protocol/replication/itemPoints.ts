/** The items that the stage draws in each replica's box. Their number is bounded, however large the dataset is. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { HoldingsCursor, KnownItems } from "./replicaContents.ts";

/** How an item is drawn on a replica, in the order of the numbers in {@link ReplicaPoints.marks} and of painting. */
export const ITEM_MARKS = [
  "none",
  "held", // The replica has a version of the item, and is at most briefly behind.
  "stale", // An older version, or an item that was deleted elsewhere.
  "missing",
  "atRisk", // The replica has the item's newest acknowledged write, which a failover would lose.
  "lost",
] as const;
export type ItemMark = (typeof ITEM_MARKS)[number];

export interface PointsQuestion {
  readonly cursor: HoldingsCursor;
  /** If true, no item is marked as lost or at risk. */
  readonly hidesLosses: boolean;
}

export interface ReplicaPoints {
  readonly replicaId: ReplicaId;
  /** For each item, by its position: an index into {@link ITEM_MARKS}. */
  readonly marks: Uint8Array;
  /** The number of items with each mark but "none", including those that are not drawn. */
  readonly counts: Readonly<Record<ItemMark, number>>;
  /** The positions of the newest items that the replica has applied since the previous answer. */
  readonly applied: readonly number[];
}

/** Only items that have been drawn have a position, so positions differ from the map's positions. */
export interface ItemPoints extends KnownItems {
  readonly replicas: readonly ReplicaPoints[];
  /** The number of all items that the run has had. */
  readonly itemCount: number;
  /** True if only a sample of the held items is drawn. */
  readonly isSampled: boolean;
}

export type QueryPoints = (question: PointsQuestion) => Promise<ItemPoints | undefined>;
