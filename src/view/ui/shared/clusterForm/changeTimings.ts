/** Reads the fields behind "More", mostly timeouts and the latency, into a configuration. */

import type { Micros } from "../../../../base/units.ts";
import type { Preset } from "../../../../data/databases/presets.ts";
import { chooseRestartTime } from "../../../../drill/drillTiming.ts";
import { electsLeader } from "../../../../model/protocol/config/clusterTraits.ts";
import type { ClusterConfig, NetworkConfig, RunConfig } from "../../../../model/protocol/config/config.ts";
import { supports } from "../../../../model/protocol/config/features.ts";
import { LIMITS, type Limit } from "../../../../model/protocol/config/limits.ts";
import type { ControllerConfig } from "../../../../model/protocol/controller/controller.ts";
import type { LatencyModel } from "../../../../model/protocol/network/latency.ts";
import { type FieldReader, formatExactDuration, optionalFormat, rangeFormat, timeFormat } from "./fieldReader.ts";

const TIMING = timeFormat(LIMITS.timing);
const LONG_TIMEOUT = timeFormat(LIMITS.controllerTimeout);

function readController(reader: FieldReader, previous: ControllerConfig): ControllerConfig {
  const pingInterval = reader.read("pingInterval", previous.pingInterval, TIMING);
  const failoverAfter = reader.read("failoverAfter", previous.failoverAfter, LONG_TIMEOUT);
  const lease = reader.read("lease", previous.lease, optionalFormat(LONG_TIMEOUT, "none"));
  const advice = `Enter more than ${formatExactDuration(pingInterval)}, or shorten the ping interval.`;
  if (failoverAfter <= pingInterval)
    reader.refuse("failoverAfter", "pingInterval", `Healthy replicas would time out between two pings. ${advice}`);
  if (lease !== undefined && lease <= pingInterval)
    reader.refuse("lease", "pingInterval", `The lease would expire between two pings. ${advice}`);
  // By default, the lag limit is the failover timeout.
  const maxLag = previous.maxLag === previous.failoverAfter ? failoverAfter : previous.maxLag;
  return { ...previous, pingInterval, failoverAfter, lease, maxLag };
}

function readElections(reader: FieldReader, previous: ClusterConfig): ClusterConfig {
  const electionTimeout = reader.read("electionTimeout", previous.electionTimeout, rangeFormat(LIMITS.timing));
  const heartbeatInterval = reader.read("heartbeatInterval", previous.heartbeatInterval, TIMING);
  const { min, max } = electionTimeout;
  // Lessons use such timings on purpose, so only the user's own changes are refused.
  if (min === max && reader.isChanged("electionTimeout")) {
    const problem = "Replicas with equal timeouts split the vote. Enter a range, such as 150 ms to 300 ms.";
    reader.refuse("electionTimeout", "electionTimeout", problem);
  }
  if (heartbeatInterval >= min && (reader.isChanged("electionTimeout") || reader.isChanged("heartbeatInterval"))) {
    const problem = `Followers would replace a healthy leader. Enter less than ${formatExactDuration(min)}, or raise the election timeout.`;
    reader.refuse("heartbeatInterval", "electionTimeout", problem);
  }
  return { ...previous, electionTimeout, heartbeatInterval };
}

/** Undefined for a latency that one range cannot describe. */
function rangeOfLatency({ quality: { latency, latencyByClass } }: NetworkConfig): Limit<Micros> | undefined {
  if (latencyByClass !== undefined) return undefined;
  if (latency.kind === "constant") return { min: latency.value, max: latency.value };
  return latency.kind === "uniform" ? { min: latency.low, max: latency.high } : undefined;
}

function readNetwork(reader: FieldReader, previous: NetworkConfig): NetworkConfig {
  const defaultRange = rangeOfLatency(previous);
  const format = rangeFormat(LIMITS.latency);
  const range =
    defaultRange === undefined
      ? reader.read("latency", defaultRange, optionalFormat(format, "custom"))
      : reader.read("latency", defaultRange, format);
  if (range === undefined || range === defaultRange) return previous;
  const { min, max } = range;
  const latency: LatencyModel =
    min === max ? { kind: "constant", value: min } : { kind: "uniform", low: min, high: max };
  return { ...previous, quality: { ...previous.quality, latency, latencyByClass: undefined } };
}

/** `drilledPreset` is undefined outside the drill, where a preset does not affect the restart time. */
export function readTimings(reader: FieldReader, config: RunConfig, drilledPreset: Preset | undefined): RunConfig {
  const { controller } = config.cluster;
  const cluster = electsLeader(config.cluster)
    ? readElections(reader, config.cluster)
    : { ...config.cluster, controller: controller && readController(reader, controller) };
  const clientTimeout = reader.read("clientTimeout", config.workload.clientTimeout, TIMING);
  const network = readNetwork(reader, config.network);
  const repairDelay = supports("healing", config)
    ? reader.read("healAfter", config.shards?.healAfter, optionalFormat(LONG_TIMEOUT, "never"))
    : undefined;
  const restartTime = reader.read(
    "restartTime",
    chooseRestartTime(config, drilledPreset),
    timeFormat(LIMITS.restartTime),
  );
  const shards = config.shards && { ...config.shards, healAfter: repairDelay };
  return {
    ...config,
    cluster: reader.isChanged("restartTime") ? { ...cluster, restartTime } : cluster,
    network,
    shards,
    workload: { ...config.workload, clientTimeout },
  };
}
