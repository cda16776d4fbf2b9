/** The words for a cluster's options, which the form and the heads of the drill's columns share. */
import type { ReadPolicy } from "../model/protocol/config/config.ts";

/** By the option's name without its sections. */
export const OPTION_LABELS = {
  shards: "Shards",
  replicas: "Replicas",
  zones: "Zones",
  machines: "Machines",
  writeQuorum: "Write quorum W",
  readPolicy: "Searches go to",
  pingInterval: "Ping interval",
  failoverAfter: "Failover timeout",
  lease: "Leader lease",
  electionTimeout: "Election timeout",
  heartbeatInterval: "Heartbeat interval",
  clientTimeout: "Client timeout",
  latency: "Network latency",
  healAfter: "Rebuild delay",
  restartTime: "Restart time",
} as const;

/** Each completes "Searches go to". */
export const SEARCH_TARGETS: Readonly<Record<ReadPolicy, string>> = {
  any: "any replica",
  session: "a replica with the client’s writes",
  monotonic: "a replica with what the client has read",
  bounded: "a replica within the staleness bound",
  quorum: "a read quorum",
  leader: "the leader",
  linearizable: "a confirmed leader",
};

/** Options without a field whose names do not explain them. */
const ALL_LABELS: Readonly<Record<string, string>> = {
  ...OPTION_LABELS,
  readQuorum: "Read quorum R",
  hedgeAfter: "Hedging after",
  minInSync: "Minimum in-sync set",
  announcesDown: "Avoidance of failed replicas",
  maxLag: "Lag limit",
  loss: "Message loss",
  by: "Sharding by",
  k: "Results per search",
  omitAfter: "Omitting a shard after",
  nprobe: "Shards per search",
  regions: "Latency between zones",
  antiEntropy: "Anti-entropy",
  antiEntropyInterval: "Anti-entropy interval",
  "metadata.enabled": "Metadata leader",
  "metadata.leaderTimeout": "Metadata timeout",
  "metadata.electionTime": "Metadata election",
  "metadata.firstMember": "First metadata leader",
  "metadata.voters": "Metadata voters",
  "metadata.excludeAfter": "Exclusion after",
};

const SWITCHES: Readonly<Record<string, string>> = { true: "on", false: "off" };
const PLACEMENT_LABELS: Readonly<Record<string, string>> = {
  shared: "on the data machines",
  default: "on separate machines",
  separate: "on separate machines",
};

function splitCamelCase(name: string): string {
  return name.replace(/(?<=[a-z])[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
}

/** Such as "failover timeout 5 s". `name` has no sections, and an option that is not set has the value "default". */
export function describeOption(name: string, value: string, controller = "controller"): string {
  if (name === "controller.members")
    return `${controller} ${PLACEMENT_LABELS[value] ?? `on ${value.replaceAll("–", " + ")}`}`;
  if (name === "controller.region")
    return `${controller} ${value === "default" ? "in no single zone" : `in zone “${value}”`}`;
  if (name === "hedgeAfter" && /^0[a-z]+$/.test(value)) return "no hedging";
  const label = (ALL_LABELS[name] ?? splitCamelCase(name)).replace(/^./, (letter) => letter.toLowerCase());
  const valueLabels: Readonly<Record<string, string>> = name === "readPolicy" ? SEARCH_TARGETS : SWITCHES;
  return `${label} ${valueLabels[value] ?? splitCamelCase(value).replace(/(?<=\d)(?=(us|ms|s|min|h)\b)/g, " ")}`;
}
