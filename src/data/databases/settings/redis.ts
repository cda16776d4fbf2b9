import { toMillis } from "../../../base/units.ts";
import { LIMITS } from "../../../model/protocol/limits.ts";
import { durationOfMillis, type SettingGroup, type SettingTable } from "./settingTable.ts";
import { wholeNumber } from "./settingValues.ts";

const DOWN_AFTER = "down-after-milliseconds";

/** Sentinel pings once a second, or more often for a short timeout. The controller needs two pings in each timeout. */
function findPingMillis(downAfter: number): number {
  return Math.min(1_000, downAfter / 2);
}

const FAILOVER: SettingGroup<{ [DOWN_AFTER]: number }> = {
  label: "Failover",
  form: "main",
  settings: {
    [DOWN_AFTER]: {
      about: "Time until a silent master counts as down.",
      format: wholeNumber("milliseconds", { min: 1, simulatedMax: toMillis(LIMITS.controllerTimeout.max) }),
      default: 30_000,
      options: ["cluster.controller.failoverAfter"],
    },
  },
  note: "In sentinel.conf. Every failover is an unclean election.",
  read: ({ cluster: { controller } }) => {
    if (controller === undefined) return undefined;
    const downAfter = toMillis(controller.failoverAfter);
    const caveats = [
      ...(controller.lease === undefined ? [] : ["There is no lease, so real writes continue without the Sentinels."]),
      ...(toMillis(controller.pingInterval) === findPingMillis(downAfter) ? [] : ["The ping interval has no setting."]),
    ];
    return { values: { [DOWN_AFTER]: downAfter }, caveat: caveats.join(" ") || undefined };
  },
  write: (values) => ({
    "cluster.controller.failoverAfter": durationOfMillis(values[DOWN_AFTER]),
    "cluster.controller.pingInterval": durationOfMillis(findPingMillis(values[DOWN_AFTER])),
  }),
  print: (values) => `sentinel ${DOWN_AFTER} mymaster ${values[DOWN_AFTER]}`,
};

export const REDIS_SETTINGS: SettingTable = {
  groups: [FAILOVER],
  fixed: { appendonly: true },
  notSimulated: {
    quorum: "It would set how many Sentinels must agree that the master is down.",
    "min-replicas-to-write": "It would make an isolated master refuse writes, so that fewer are lost.",
    "min-replicas-max-lag": "It would set how soon min-replicas-to-write stops an isolated master.",
    appendonly: "With no, a master could restart without its data and erase its replicas.",
    appendfsync: "It would set how many acknowledged writes a power failure can lose.",
    "failover-timeout": "It would set how soon Sentinel repeats a failover that did not finish.",
    "replica-priority": "It would decide which replica Sentinel promotes.",
  },
};
