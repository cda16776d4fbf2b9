/** Gives a controller to a cluster that elects its leader. */
import { maxTime, micros } from "../../../base/units.ts";
import { VOTING_RULES } from "../../../model/protocol/config/commandFeatures.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { DEFAULT_RULES } from "../../../model/protocol/config/defaults.ts";
import { DEFAULT_CONTROLLER } from "../../../model/protocol/controller/controller.ts";

/** The controller is at least as patient as the elections were. Options that only elections use return to their defaults. */
export function addController(config: RunConfig): RunConfig {
  const { membershipChange: _method, changeCounts: _moment, ...cluster } = config.cluster;
  const failureTimeout = maxTime(cluster.electionTimeout.max, micros(4 * cluster.heartbeatInterval));
  const timeout = maxTime(DEFAULT_CONTROLLER.failoverAfter, failureTimeout);
  const controller = { ...DEFAULT_CONTROLLER, failoverAfter: timeout, maxLag: timeout };
  const rules = { ...cluster.rules };
  for (const rule of VOTING_RULES) rules[rule] = DEFAULT_RULES[rule];
  return { ...config, cluster: { ...cluster, rules, synchronousDegrades: false, controller } };
}
