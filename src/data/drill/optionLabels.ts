/** The words for a cluster's options, which the form and the heads of the drill's columns share. */
import type { ReadPolicy } from "../../model/protocol/config.ts";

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
