/**
 * What a cluster's replication protocol does. Ask for the trait that you depend on instead of comparing the mode or
 * the kind with a name, so that your code stays right for a protocol that has only some of Raft's traits.
 */
import type { ClusterConfig, ReplicationMode } from "./config.ts";

export type Protocol = "raft" | "leaderless";

/** The settings that select the protocol. */
export type ProtocolSettings = Pick<ClusterConfig, "mode">;

const PROTOCOL_OF_MODE: Readonly<Record<ReplicationMode, Protocol>> = {
  asynchronous: "raft",
  quorum: "raft",
  synchronous: "raft",
  leaderless: "leaderless",
};

const TRAITS: Readonly<Record<Protocol, { readonly hasLeader: boolean; readonly electsLeader: boolean }>> = {
  raft: { hasLeader: true, electsLeader: true },
  leaderless: { hasLeader: false, electsLeader: false },
};

export function protocolOf({ mode }: ProtocolSettings): Protocol {
  return PROTOCOL_OF_MODE[mode];
}

/** True if one replica takes all writes and the others copy its log, however that replica is chosen. */
export function hasLeader(cluster: ProtocolSettings): boolean {
  return TRAITS[protocolOf(cluster)].hasLeader;
}

/** True if the replicas vote: a majority chooses the leader and agrees on membership changes. */
export function electsLeader(cluster: ClusterConfig): boolean {
  return TRAITS[protocolOf(cluster)].electsLeader;
}
