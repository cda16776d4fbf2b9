/** The four kinds of store, each with the copies that a product has when a shop hears "saved", and the drawback. */

import { majorityOf } from "../../base/ids.ts";
import type { ClusterConfig, ReplicationMode } from "../../model/protocol/config.ts";
import { requiredCopies } from "../../model/protocol/inForce.ts";
import { servers } from "./wording.ts";

/** All kinds of store, in the order in which the page lists them. */
export const KINDS: readonly ReplicationMode[] = ["asynchronous", "quorum", "synchronous", "leaderless"];

/** One line about a kind of store: the servers that have a product when it counts as saved, and the drawback. */
export function kindWords(kind: ReplicationMode, { replicaCount: total, writeQuorum }: ClusterConfig): string {
  switch (kind) {
    case "asynchronous":
      return "Saved on one server. Fast, but it can lose what it saved.";
    case "quorum":
      return quorumWords(total, writeQuorum);
    case "synchronous":
      return `Saved on all ${total === 1 ? "servers" : total}. One dead server stops every save.`;
    case "leaderless":
      return "Any server saves. Two shops can disagree.";
  }
}

function quorumWords(total: number, copies: number): string {
  const where = `Saved on ${copies} of ${total}.`;
  if (copies < majorityOf(total)) return `${where} Fewer than half: it can lose what it saved.`;
  const spare = total - copies;
  if (spare === 0) return `${where} One dead server stops every save.`;
  return `${where} Any ${servers(spare)} may die.`;
}

/** A server as a dot: the leader, one that has a copy before the shop hears "saved", or one that gets it later. */
type KindDot = "leader" | "copy" | "later";

/** The dots that illustrate a kind of store, five at most. */
export function kindDots(cluster: ClusterConfig): readonly KindDot[] {
  const total = Math.min(5, cluster.replicaCount);
  const copies = Math.min(total, Math.max(1, Math.round((requiredCopies(cluster) * total) / cluster.replicaCount)));
  return Array.from({ length: total }, (_, at) => {
    if (at === 0 && cluster.mode !== "leaderless") return "leader";
    return at < copies ? "copy" : "later";
  });
}
