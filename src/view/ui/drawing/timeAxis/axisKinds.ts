/** The timeline's row names and values that differ between leader-based and leaderless clusters. */

import type { ReplicaId } from "../../../../base/ids.ts";
import type { ClusterKind } from "../../../../model/protocol/config/config.ts";
import type { LaneName } from "../../../layout/timeline/timelineRows.ts";
import { METRIC_NAMES } from "../../../names/metricNames.ts";
import { displayName } from "../../../names/shownNames.ts";
import { selectClusterKind } from "../../../store/clusterKind.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { LaneValues, ScreenReaderPhrases } from "./laneValues.ts";

/** The parts of the timeline that depend on the cluster type. */
export interface AxisKind extends ScreenReaderPhrases {
  /** True if the band above the lanes shows leaders; false if it shows which replica accepted each write. */
  readonly hasTerms: boolean;
  /** Short names of the band above the lanes, and of the lane of queues. */
  readonly band: string;
  readonly queue: string;
  /** Long name of the lane of queues, for places with enough space. */
  readonly longQueueName: string;
  readonly bandText: (values: LaneValues) => string;
  /** The replica that the band shows at a given time: the leader, or the last write's coordinator. */
  readonly bandReplicaOf: (values: LaneValues) => ReplicaId | undefined;
}

export const AXIS_KINDS: Readonly<Record<ClusterKind, AxisKind>> = {
  led: {
    hasTerms: true,
    band: "Term",
    queue: "Queue",
    longQueueName: "Queue depth",
    bandText: ({ term }) => term,
    bandReplicaOf: ({ leaderships }) => leaderships[0]?.replicaId,
    describeBand: ({ leaderships }) =>
      leaderships.map((span) => `${displayName(span.replicaId)} is leader in term ${span.term}`).join(", ") ||
      "no leader",
    queueName: "queue",
    keepsWrites: false,
  },
  leaderless: {
    hasTerms: false,
    band: "Writes",
    queue: "Stale",
    longQueueName: "Missing or stale items",
    bandText: ({ write }) => (write?.writer === undefined ? "–" : `via ${displayName(write.writer)}`),
    bandReplicaOf: ({ write }) => write?.writer,
    describeBand: ({ write }) =>
      `last write coordinated by ${write?.writer === undefined ? "an unknown replica" : displayName(write.writer)}`,
    queueName: "missing or stale items",
    keepsWrites: true,
  },
};

/** The names and texts of the timeline for the cluster type in the open run. */
export function axisKindOf(state: Pick<ViewState, "config">): AxisKind {
  return AXIS_KINDS[selectClusterKind(state)];
}

const NAMES: Readonly<Record<Exclude<LaneName, "queue"> | "outages", string>> = {
  outages: "Outage",
  lag: "Lag",
  kept: "Hints",
  recall: "Recall",
  writes: "Write",
  quantiles: "p50|p99",
  availability: "Available",
};

/** The short name of a row. */
export function rowName(row: "band" | "outages" | LaneName, kind: AxisKind): string {
  return row === "band" || row === "queue" ? kind[row] : NAMES[row];
}

/** The name under which a row's values are exported, for the rows that show it. */
export function metricName(row: "band" | "outages" | LaneName): string | undefined {
  return row === "lag" || row === "queue" ? METRIC_NAMES[row] : undefined;
}
