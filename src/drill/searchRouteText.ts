/** Says where a cluster's clients send their searches, and what they do if no answer comes. */
import { plural } from "../base/formatText.ts";
import { toMillis, toSeconds } from "../base/units.ts";
import { countNodes } from "../data/scenarios/databases/nodeCount.ts";
import type { RunConfig } from "../model/protocol/config/config.ts";
import {
  canAnyReplicaAnswer,
  effectiveReadPolicy,
  forwardsSearches,
  onlyLeaderAnswers,
  rotatesAllRequests,
  usesReadQuorum,
} from "../model/protocol/config/effectiveConfig.ts";
import type { LoadBalancing } from "../model/protocol/overload/overload.ts";
import type { Routing } from "../model/protocol/shards/shards.ts";
import { SEARCH_TARGETS } from "./optionLabels.ts";

const ROUTES: Readonly<Record<LoadBalancing | Routing, string>> = {
  nearest: "the nearest replica",
  next: "the nearest replica",
  roundRobin: "each replica in turn",
  random: "a random replica",
  leastBusy: "the least busy replica",
};

function describeTarget({ cluster, shards, workload }: RunConfig): string {
  const policy = effectiveReadPolicy(cluster);
  const scope = shards === undefined ? "" : " of each shard";
  if (onlyLeaderAnswers(policy)) return `Searches go to ${SEARCH_TARGETS[policy]}${scope}.`;
  const unshardedRouting = rotatesAllRequests(cluster) ? "roundRobin" : workload.loadBalancing;
  const route = ROUTES[shards?.routing ?? unshardedRouting ?? "nearest"];
  const exception = cluster.controller?.announcesDown ? ", unless it was declared down" : "";
  const forwardingText = forwardsSearches(cluster)
    ? " That replica forwards each to a random replica that it believes alive."
    : "";
  const target = `Searches go to ${route}${scope}${exception}.${forwardingText}`;
  if (usesReadQuorum(cluster))
    return cluster.readQuorum === 1 ? target : `${target} An answer needs ${cluster.readQuorum} replicas.`;
  return policy === "any" ? target : `${target} An answer needs ${SEARCH_TARGETS[policy]}.`;
}

function describeRepeats({ cluster, workload: { askAgainAfter, clientTimeout, retries = 0 } }: RunConfig): string {
  const doesHedge =
    canAnyReplicaAnswer(cluster) && cluster.replicaCount > 1 && askAgainAfter > 0 && askAgainAfter < clientTimeout;
  const hedgingText = doesHedge
    ? `A slow search also goes to another replica after ${toMillis(askAgainAfter)} ms (hedging).`
    : "A slow search is not sent to a second replica (no hedging).";
  const retryText = retries === 0 ? "is not retried" : `is retried up to ${plural(retries, "time")}`;
  return `${hedgingText} It times out after ${toSeconds(clientTimeout)} s, and ${retryText}.`;
}

export function describeSearchRoute(config: RunConfig): readonly string[] {
  return [
    countNodes(config) === 1 ? "Searches go to the only data node." : describeTarget(config),
    describeRepeats(config),
  ];
}
