/**
 * What a cluster's replication protocol does. Ask for the trait that you depend on instead of comparing the mode or
 * the kind with a name, so that your code stays right for a protocol that has only some of Raft's traits.
 */
import type { ClusterConfig, ReplicationMode } from "./config.ts";

export type Protocol = "raft" | "primaryBackup" | "leaderless";

/** The settings that select the protocol. */
export type ProtocolSettings = Pick<ClusterConfig, "mode"> & { readonly controller?: object | undefined };

const PROTOCOLS_OF_MODE: Readonly<Record<ReplicationMode, readonly [plain: Protocol, withController: Protocol]>> = {
  asynchronous: ["raft", "primaryBackup"],
  quorum: ["raft", "primaryBackup"],
  synchronous: ["raft", "primaryBackup"],
  leaderless: ["leaderless", "leaderless"],
};

const TRAITS: Readonly<Record<Protocol, Readonly<Record<"hasLeader" | "electsLeader" | "hasController", boolean>>>> = {
  raft: { hasLeader: true, electsLeader: true, hasController: false },
  primaryBackup: { hasLeader: true, electsLeader: false, hasController: true },
  leaderless: { hasLeader: false, electsLeader: false, hasController: false },
};

export function protocolOf({ mode, controller }: ProtocolSettings): Protocol {
  return PROTOCOLS_OF_MODE[mode][controller === undefined ? 0 : 1];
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
  return TRAITS[protocolOf(cluster)].hasController;
}

/** True if one of the two modes has a leader and the other has none. */
export function changesClusterType(previousMode: ReplicationMode, mode: ReplicationMode): boolean {
  return hasLeader({ mode: previousMode }) !== hasLeader({ mode });
}
