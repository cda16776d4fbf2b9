/**
 * UI text that differs between leader-based and leaderless clusters. It is loaded with the first panel that needs it.
 */

import { hasController } from "../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, ClusterKind } from "../../model/protocol/config/config.ts";
import { selectClusterKind } from "./clusterKind.ts";
import type { RunState } from "./runState.ts";

export interface ClusterKindText {
  readonly name: string;
  /** The first fault suggested to the user, with its keyboard shortcut. */
  readonly firstFault: string;
  /** The replica that receives a write. */
  readonly writeTarget: string;
  /** Texts for a replica that refuses writes but continues otherwise. */
  readonly refusal: {
    readonly order: string;
    readonly state: string;
    readonly stillDoes: string;
  };
  /** Texts for repeating a write whose outcome is unknown. `warning` is set when repeating it may do harm. */
  readonly retry: { readonly label: string; readonly warning: string | undefined };
  /** The legend entry for the badge on a shard's replica. */
  readonly copySign: { readonly sign: "leads" | undefined; readonly words: string };
  /** A sentence about how many replicas may fail. */
  readonly describeTolerance: (cluster: ClusterConfig) => string;
  /** Explanations of exported series: the lag of a replica, the length of its queue, and the entries that it lacks. */
  readonly series: { readonly lag: string; readonly queue: string; readonly entries: string };
}

/** An even-sized cluster tolerates no more crashes than a cluster with one replica fewer. */
function describeFaultTolerance(cluster: ClusterConfig): string {
  const count = cluster.replicaCount;
  if (count === 1) return "One replica has no redundancy and tolerates no failures.";
  if (hasController(cluster)) return "The controller can appoint any in-sync replica, so an even number works too.";
  const deaths = Math.floor((count - 1) / 2);
  if (count % 2 === 1)
    return `${count} replicas can still elect a leader after ${deaths === 1 ? "one failure" : `${deaths} failures`}.`;
  return `${count} replicas tolerate no more failures than ${count - 1}, and need one more vote. Odd numbers are better.`;
}

export const CLUSTER_KIND_TEXT: Readonly<Record<ClusterKind, ClusterKindText>> = {
  led: {
    name: "a cluster with a leader",
    firstFault: "Kill the leader (K)",
    writeTarget: "the leader",
    refusal: {
      order: "Reject writes",
      state: "Rejects replicated writes",
      stillDoes: "votes",
    },
    retry: { label: "Retry with the same request id", warning: undefined },
    copySign: { sign: "leads", words: "leads its shard" },
    describeTolerance: describeFaultTolerance,
    series: {
      lag: "Age of the oldest entry in the leader's log that this replica has not applied.",
      queue: "Entries in the leader's log that this replica has not acknowledged.",
      entries: "Entries in the leader's log that this replica has not applied.",
    },
  },
  leaderless: {
    name: "a leaderless cluster",
    firstFault: "Partition the network (P)",
    writeTarget: "a replica in the first region",
    refusal: {
      order: "Reject writes",
      state: "Rejects writes",
      stillDoes: "answers",
    },
    retry: {
      label: "Retry as a new write",
      warning:
        "Without a leader, replicas cannot tell a retry from a new write. The retry gets a new timestamp and overwrites anything written since.",
    },
    copySign: { sign: undefined, words: "number: items on a replica" },
    describeTolerance: ({ metadata }) =>
      metadata
        ? `Whatever W is, writes need a majority of the ${metadata.voters ? "voters" : "machines"}, which elects the metadata's leader.`
        : "There is no leader. W and R determine how many replicas may fail.",
    series: {
      lag: "How long this replica has been missing the latest version of some item.",
      queue: "Items whose latest version this replica is missing.",
      entries: "Items whose latest version this replica is missing.",
    },
  },
};

const CONTROLLER_TEXT: ClusterKindText = {
  ...CLUSTER_KIND_TEXT.led,
  refusal: { ...CLUSTER_KIND_TEXT.led.refusal, stillDoes: "pings the controller" },
};

export function selectClusterKindText(state: Partial<Pick<RunState, "config">>): ClusterKindText {
  return state.config && hasController(state.config.cluster)
    ? CONTROLLER_TEXT
    : CLUSTER_KIND_TEXT[selectClusterKind(state)];
}
