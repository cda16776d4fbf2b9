/**
 * What a cluster's replication protocol does. Ask for the trait that you depend on instead of comparing the mode or
 * the kind with a name, so that your code stays right for a protocol that has only some of Raft's traits.
 */
import type { ClusterConfig, ReplicationMode } from "./config.ts";

export type Protocol = "raft" | "primaryBackup" | "leaderless";

/** The settings that select the protocol. */
export type ProtocolSettings = Pick<ClusterConfig, "mode"> & { readonly controller?: object | undefined };

const PROTOCOL_OF_MODE: Readonly<Record<ReplicationMode, Protocol>> = {
  asynchronous: "raft",
  quorum: "raft",
  synchronous: "raft",
  leaderless: "leaderless",
};

const TRAITS: Readonly<Record<Protocol, { readonly hasLeader: boolean; readonly electsLeader: boolean }>> = {
  raft: { hasLeader: true, electsLeader: true },
  primaryBackup: { hasLeader: true, electsLeader: false },
  leaderless: { hasLeader: false, electsLeader: false },
};

export function protocolOf({ mode, controller }: ProtocolSettings): Protocol {
  const protocol = PROTOCOL_OF_MODE[mode];
  return controller !== undefined && protocol === "raft" ? "primaryBackup" : protocol;
}

/** True if one replica takes all writes and the others copy its log, however that replica is chosen. */
export function hasLeader(cluster: ProtocolSettings): boolean {
  return TRAITS[protocolOf(cluster)].hasLeader;
}

/** True if the replicas vote: a majority chooses the leader and agrees on membership changes. */
export function electsLeader(cluster: ProtocolSettings): boolean {
  return TRAITS[protocolOf(cluster)].electsLeader;
}

/** True if a controller appoints the leader, and writes wait for an in-sync set. */
export function hasController(cluster: ProtocolSettings): boolean {
  return protocolOf(cluster) === "primaryBackup";
}
