/** The comparison options and explanations that differ between leader-based and leaderless clusters. */

import { formatDuration } from "../../../../base/formatTime.ts";
import type { ComparedSettings } from "../../../../model/protocol/comparison.ts";
import type { ClusterConfig, ClusterKind, ReadPolicy } from "../../../../model/protocol/config/config.ts";
import { READ_POLICY_LABELS } from "../../../narration/events/commandText.ts";

/** A dropdown option. Selecting it applies `sets` to the column. */
export interface ColumnChoice {
  readonly value: string;
  readonly label: string;
  readonly sets: Partial<ComparedSettings>;
}

interface ClusterKindOptions {
  /** The read policy for exported tables; null when a cluster of this kind has none. */
  readonly policy: (settings: ComparedSettings) => ReadPolicy | null;
  readonly reads: (cluster: ClusterConfig) => readonly ColumnChoice[];
  /** Explanations of measures that are needed only for this cluster type. */
  readonly notes: readonly string[];
  /** A note about columns with the other cluster type, when the open run is of this kind. */
  readonly otherKindNote: string;
  /** What to call the target of a command aimed at "the leader". */
  readonly targetName: string;
  /** Introduces the list of replicas that such a command hit in the other runs. */
  readonly introduceOtherTargets: (allHaveLeaders: boolean) => string;
}

/** The whole numbers from 1 to `last`. */
export function rangeFromOne(last: number): readonly number[] {
  return Array.from({ length: last }, (_, position) => position + 1);
}

const POLICIES: readonly Exclude<ReadPolicy, "quorum">[] = [
  "any",
  "session",
  "monotonic",
  "bounded",
  "leader",
  "linearizable",
];

function policyChoices({ replicaCount, stalenessBound }: ClusterConfig): readonly ColumnChoice[] {
  return [
    ...POLICIES.map((readPolicy) => ({
      value: readPolicy,
      label: `reads: ${readPolicy === "bounded" ? `at most ${formatDuration(stalenessBound)} stale` : READ_POLICY_LABELS[readPolicy]}`,
      sets: { readPolicy },
    })),
    ...rangeFromOne(replicaCount).map((readQuorum) => ({
      value: `R${readQuorum}`,
      label: `reads: quorum, R = ${readQuorum}`,
      sets: { readPolicy: "quorum", readQuorum } as const,
    })),
  ];
}

export const COMPARISON_OPTIONS_BY_KIND: Readonly<Record<ClusterKind, ClusterKindOptions>> = {
  led: {
    policy: ({ readPolicy }) => readPolicy,
    reads: policyChoices,
    notes: [],
    otherKindNote: "Leaderless is a separate cluster, simulated from the start. ",
    targetName: "the leader",
    introduceOtherTargets: (allHaveLeaders) =>
      `Faults aimed at the leader hit whichever replica leads${allHaveLeaders ? "" : " (in a leaderless run, the current run’s leader)"}. These hit different replicas:`,
  },
  leaderless: {
    policy: () => null,
    reads: ({ replicaCount }) =>
      rangeFromOne(replicaCount).map((readQuorum) => ({
        value: `R${readQuorum}`,
        label: `reads: R = ${readQuorum}`,
        sets: { readQuorum },
      })),
    notes: [
      "Without a leader, a write is lost when no disk holds it or a version that supersedes it. A replica’s lag is how long it has been missing a version, and its queue is the number of items it is missing. A client avoids a replica that is down, but occasionally tries it again. Such a write has an unknown outcome, even though other replicas could have accepted it.",
    ],
    otherKindNote: "The leader-based modes are separate clusters, simulated from the start. ",
    targetName: "one replica",
    introduceOtherTargets: () =>
      "In modes with a leader, the fault hits the leader instead of the replica that it hits in the current run:",
  },
};
