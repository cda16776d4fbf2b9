/**
 * Differences of the time axis between clusters with a leader and clusters without one: the names of its rows, and some
 * of its values.
 */
import { nameOf, type ReplicaId } from "../../../base/ids.ts";
import type { ClusterKind } from "../../../model/protocol/config.ts";
import type { LaneName } from "../../layout/timeRows.ts";
import { kindOfRun } from "../../store/kindOfRun.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { type Reading, type SpokenRows, writerText } from "./reading.ts";

/** The parts of the time axis that depend on the kind of cluster. */
export interface AxisKind extends SpokenRows {
  /** True if the band above the lanes shows leaders; false if it shows which replica accepted each write. */
  readonly hasTerms: boolean;
  /** Short names of the band above the lanes, and of the lane of queues. */
  readonly band: string;
  readonly queue: string;
  /** Long name of the lane of queues, for places with enough space. */
  readonly wholeQueue: string;
  readonly bandText: (reading: Reading) => string;
  /** The replica that the band shows at one instant: the leader, or the replica that accepted the last write. */
  readonly bandOwner: (reading: Reading) => ReplicaId | undefined;
}

export const AXIS_KINDS: Readonly<Record<ClusterKind, AxisKind>> = {
  led: {
    hasTerms: true,
    band: "Term",
    queue: "Queue",
    wholeQueue: "Queue depth",
    bandText: ({ term }) => term,
    bandOwner: ({ leaderships }) => leaderships[0]?.replicaId,
    spokenBand: ({ leaderships }) =>
      leaderships.map((span) => `${nameOf(span.replicaId)} leads term ${span.term}`).join(", ") || "nobody leads",
    spokenQueue: "queue",
    keepsWrites: false,
  },
  leaderless: {
    hasTerms: false,
    band: "Taken by",
    queue: "Lacks",
    wholeQueue: "Items without their newest version",
    bandText: ({ write }) => writerText(write),
    bandOwner: ({ write }) => write?.writer,
    spokenBand: ({ write }) => `last write taken by ${writerText(write).replace("–", "nobody known")}`,
    spokenQueue: "items without their newest version",
    keepsWrites: true,
  },
};

/** The names and texts of the time axis for the kind of cluster in the open run. */
export function axisKindOf(state: Pick<ViewState, "config">): AxisKind {
  return AXIS_KINDS[kindOfRun(state)];
}

const NAMES: Readonly<Record<Exclude<LaneName, "queue">, string>> = {
  lag: "Lag",
  kept: "Kept",
  recall: "Recall",
  writes: "Write",
  quantiles: "p50|p99",
  availability: "Available",
};

/** The short name of the band or of a lane. */
export function rowName(row: "band" | LaneName, kind: AxisKind): string {
  return row === "band" || row === "queue" ? kind[row] : NAMES[row];
}
