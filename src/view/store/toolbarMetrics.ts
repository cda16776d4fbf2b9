/**
 * Decides which metrics the toolbar shows. A metric appears once it becomes relevant, and stays when the user rewinds.
 */
import { seconds } from "../../base/units.ts";
import { type ClusterConfig, DEFAULT_CLUSTER } from "../../model/protocol/config.ts";
import type { ViewState } from "./viewStore.ts";

export interface ToolbarMetricVisibility {
  /** Show W, R and N, once the replication settings have changed or differ from the defaults. */
  readonly quorums: boolean;
  /** Show the number of stale answers. */
  readonly outdated: boolean;
  /** Show the number of empty searches. */
  readonly empty: boolean;
  /** Show the lag, also in the collapsed timeline, once it has been long enough for a customer to notice. */
  readonly lag: boolean;
}

/** The shortest lag that a customer could notice, in microseconds. */
const MIN_NOTICEABLE_LAG: number = seconds(1);

type VisibilityInputs = Pick<ViewState, "showsMarks" | "feed" | "furthest" | "config">;

const REPLICATION_COMMANDS: ReadonlySet<string> = new Set(["setMode", "setQuorum"]);

function isDefaultCluster({ mode, writeQuorum, replicaCount }: ClusterConfig): boolean {
  const { mode: usual, writeQuorum: copies, replicaCount: servers } = DEFAULT_CLUSTER;
  return mode === usual && writeQuorum === copies && replicaCount === servers;
}

export function selectVisibleMetrics({
  showsMarks,
  feed,
  furthest,
  config,
}: VisibilityInputs): ToolbarMetricVisibility {
  const wasChanged = feed.some(
    ({ fact }) => fact.kind === "commandDone" && REPLICATION_COMMANDS.has(fact.command.kind),
  );
  return {
    quorums: showsMarks || wasChanged || (config !== undefined && !isDefaultCluster(config.cluster)),
    outdated: showsMarks || furthest.stale > 0,
    empty: showsMarks || furthest.empty > 0,
    lag: showsMarks || furthest.lag >= MIN_NOTICEABLE_LAG,
  };
}
