/** Defines the numeric fields of the Settings panel: their limits, and how to read and change each value. */
import { millis, toMillis } from "../../../../../base/units.ts";
import type { Command } from "../../../../../model/protocol/commands.ts";
import type { ClusterConfig, RunConfig } from "../../../../../model/protocol/config/config.ts";
import { inMillis, LIMITS } from "../../../../../model/protocol/config/limits.ts";
import { checkHeartbeatInterval } from "../../../../../model/protocol/config/timeouts.ts";
import type { NamedRange } from "../../../shared/controls/parseNumber.ts";

/** An editable number. `change` returns the command that applies a value, or an error message. */
export interface NumberSetting extends NamedRange {
  readonly read: (config: RunConfig) => number;
  readonly change: (config: RunConfig, value: number, isConfirmed?: boolean) => Command | string;
}

/**
 * A change that makes heartbeats too infrequent must be confirmed. Values apply as the user types, and a half-typed
 * number must not depose the leader.
 */
function buildTimingsCommand(
  { cluster }: RunConfig,
  changes: Partial<ClusterConfig>,
  isConfirmed = false,
): Command | string {
  const next = { ...cluster, ...changes };
  const { electionTimeout, heartbeatInterval } = next;
  const problem = checkHeartbeatInterval(cluster) === undefined ? checkHeartbeatInterval(next) : undefined;
  if (problem !== undefined && !isConfirmed) return `${problem} To try it anyway, press Enter or leave the field.`;
  return { kind: "setTimings", electionTimeout, heartbeatInterval };
}

export const HEARTBEAT_SETTING: NumberSetting = {
  label: "Heartbeat",
  ...inMillis(LIMITS.timing),
  read: ({ cluster }) => toMillis(cluster.heartbeatInterval),
  change: (config, value, isConfirmed) =>
    buildTimingsCommand(config, { heartbeatInterval: millis(value) }, isConfirmed),
};

export const TIMING_SETTINGS: readonly NumberSetting[] = [
  {
    label: "Shortest timeout",
    ...inMillis(LIMITS.timing),
    read: ({ cluster }) => toMillis(cluster.electionTimeout.min),
    change: (config, value, isConfirmed) => {
      const { max } = config.cluster.electionTimeout;
      return buildTimingsCommand(config, { electionTimeout: { min: millis(value), max } }, isConfirmed);
    },
  },
  {
    label: "Longest timeout",
    ...inMillis(LIMITS.timing),
    read: ({ cluster }) => toMillis(cluster.electionTimeout.max),
    change: (config, value, isConfirmed) => {
      const { min } = config.cluster.electionTimeout;
      return buildTimingsCommand(config, { electionTimeout: { min, max: millis(value) } }, isConfirmed);
    },
  },
  HEARTBEAT_SETTING,
];

type RateName = "writesPerSecond" | "readsPerSecond" | "searchesPerSecond";

function rateSetting(name: RateName, label: string): NumberSetting {
  return {
    label,
    unit: "/ s",
    ...LIMITS.rate,
    read: ({ workload }) => workload[name],
    change: ({ workload }, value) => {
      const { writesPerSecond, readsPerSecond, searchesPerSecond } = workload;
      return { kind: "setRates", rates: { writesPerSecond, readsPerSecond, searchesPerSecond, [name]: value } };
    },
  };
}

export const RATE_SETTINGS: readonly NumberSetting[] = [
  rateSetting("writesPerSecond", "Writes"),
  rateSetting("readsPerSecond", "Reads"),
  rateSetting("searchesPerSecond", "Searches"),
];

function costSetting(name: "processingCost" | "diskSync", label: string): NumberSetting {
  return {
    label,
    ...inMillis(LIMITS.cost),
    read: ({ cluster }) => toMillis(cluster[name]),
    change: ({ cluster: { processingCost, diskSync } }, value) => ({
      kind: "setCosts",
      processingCost,
      diskSync,
      [name]: millis(value),
    }),
  };
}

export const COST_SETTINGS: readonly NumberSetting[] = [
  costSetting("processingCost", "Processing time"),
  costSetting("diskSync", "Disk sync"),
];

export const STALENESS_SETTING: NumberSetting = {
  label: "Staleness bound",
  ...inMillis(LIMITS.stalenessBound),
  read: ({ cluster }) => toMillis(cluster.stalenessBound),
  change: ({ cluster }, value) => ({
    kind: "setPolicy",
    readPolicy: cluster.readPolicy,
    stalenessBound: millis(value),
  }),
};
