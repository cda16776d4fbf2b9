/** Timeouts that fit a network's latencies, and warnings for timeouts that do not. */

import { ln, pow } from "../../../base/deterministicMath.ts";
import { type Address, CONTROLLER, clientIds, nameOf, replicaIds } from "../../../base/ids.ts";
import { type Micros, maxTime, micros, millis, NEVER, toMillis, ZERO } from "../../../base/units.ts";
import { longestLatency } from "../network/latency.ts";
import { latencyOneWay } from "../network/roundTrips.ts";
import type { ClusterConfig, NetworkConfig, RunConfig } from "./config.ts";
import { DEFAULT_CLUSTER } from "./defaults.ts";
import { electionTimeoutOf, maxLagToJoin } from "./effectiveConfig.ts";

interface RoundTrip {
  readonly from: Address;
  readonly to: Address;
  readonly duration: Micros;
}

/** The longest round trip from one of `senders` to one of `receivers`; undefined if there is no pair. */
function longestRoundTrip(
  network: NetworkConfig,
  senders: readonly Address[],
  receivers: readonly Address[],
): RoundTrip | undefined {
  let longest: RoundTrip | undefined;
  for (const from of senders) {
    for (const to of receivers) {
      if (from === to) continue;
      const outboundLatency = longestLatency(latencyOneWay(network, from, to, "request"));
      const duration = micros(outboundLatency + longestLatency(latencyOneWay(network, to, from, "reply")));
      if (longest === undefined || duration > longest.duration) longest = { from, to, duration };
    }
  }
  return longest;
}

/**
 * Timeouts for the latencies between the replicas: elections after ten times half the longest round trip, and up to
 * twice that (Raft thesis, chapter 9), and heartbeats one longest round trip apart; but never below the defaults.
 */
export function suggestTimings(
  network: NetworkConfig,
  replicaCount: number,
): Pick<ClusterConfig, "electionTimeout" | "heartbeatInterval"> {
  const replicas = replicaIds(replicaCount);
  const { electionTimeout, heartbeatInterval } = DEFAULT_CLUSTER;
  const roundTripMs = toMillis(longestRoundTrip(network, replicas, replicas)?.duration ?? micros(0));
  const min = Math.ceil(roundTripMs / 10) * 50;
  if (millis(min) <= electionTimeout.min) return { electionTimeout, heartbeatInterval };
  return {
    electionTimeout: { min: millis(min), max: millis(2 * min) },
    heartbeatInterval: millis(Math.max(toMillis(heartbeatInterval), Math.ceil(roundTripMs / 10) * 10)),
  };
}

function formatMillis(time: Micros): string {
  return `${Number(toMillis(time).toFixed(1))} ms`;
}

/** Returns a problem if the heartbeat interval is too long for the timeout that heartbeats reset. */
export function checkHeartbeatInterval(cluster: ClusterConfig): string | undefined {
  const { maxLag = NEVER } = cluster.controller ?? {};
  if (cluster.heartbeatInterval >= maxLag)
    return `The heartbeat interval of ${formatMillis(cluster.heartbeatInterval)} is too long. It must be below maxLag, ${formatMillis(maxLag)}, or healthy followers will leave the in-sync set.`;
  const { min } = electionTimeoutOf(cluster) ?? { min: NEVER };
  if (cluster.heartbeatInterval < min) return undefined;
  return `The heartbeat interval of ${formatMillis(cluster.heartbeatInterval)} is too long. It must be below the shortest election timeout, ${formatMillis(min)}, or followers will replace a healthy leader.`;
}

/** Pairs from the Raft thesis, chapter 9: spread of the timeouts in one-way latencies, percentage of split votes. */
const SPLIT_VOTES = { tight: { ratio: 5, share: 18 }, advised: { ratio: 10, share: 5 } };

function describeSplitVoteRate(ratio: number): string {
  const { tight, advised } = SPLIT_VOTES;
  if (ratio < tight.ratio) return `more than ${tight.share}%`;
  const fraction = ln(ratio / tight.ratio) / ln(advised.ratio / tight.ratio);
  return `about ${Math.round(tight.share * pow(advised.share / tight.share, fraction))}%`;
}

/** A warning if the election timeouts spread over less than ten times the one-way latency; undefined otherwise. */
function checkTimeoutSpread({ cluster, network }: RunConfig): string | undefined {
  const timeout = electionTimeoutOf(cluster);
  if (timeout === undefined || cluster.replicaCount === 1) return undefined;
  const between = micros(timeout.max - timeout.min);
  const spread = toMillis(between);
  const { latency, latencyByClass } = network.quality;
  const { request = latency, reply = latency } = latencyByClass ?? {};
  const oneWay = Number(toMillis(maxTime(longestLatency(request), longestLatency(reply))).toFixed(1));
  const ratio = spread / oneWay;
  if (!(ratio < SPLIT_VOTES.advised.ratio)) return undefined;
  const ratioText = ratio < 1 ? "less than the" : `${Number(ratio.toFixed(1))} times the`;
  return `The election timeouts span ${formatMillis(between)}, ${ratioText} one-way latency of ${oneWay} ms, so expect split votes in ${describeSplitVoteRate(ratio)} of elections. Ten times the latency gives about 5%, and twenty times 1.4%.`;
}

function checkControllerTimeouts({ cluster, network }: RunConfig): readonly string[] {
  if (cluster.controller === undefined) return [];
  const { lease = NEVER, pingInterval, maxLag } = cluster.controller;
  const replicas = replicaIds(cluster.replicaCount);
  const renewal = micros(pingInterval + (longestRoundTrip(network, replicas, [CONTROLLER])?.duration ?? 0));
  const lag = longestRoundTrip(network, replicas, replicas)?.duration ?? ZERO;
  const warnings: string[] = [];
  if (renewal >= lease)
    warnings.push(
      `The lease lasts ${formatMillis(lease)}, but renewing it takes up to ${formatMillis(renewal)}. A healthy leader can lose its lease.`,
    );
  if (2 * lag > maxLag)
    warnings.push(
      `A round trip between replicas takes up to ${formatMillis(lag)}, more than half of maxLag, ${formatMillis(maxLag)}. A healthy follower may be unable to join the in-sync set.`,
    );
  else if (lag > maxLagToJoin(cluster, cluster.controller))
    warnings.push(
      `A round trip between replicas takes up to ${formatMillis(lag)}. A healthy follower may be unable to join the in-sync set unless electionTimeout is longer than that.`,
    );
  return warnings;
}

/** Warnings in words about timeouts that do not fit each other or the network. */
export function timingWarnings(config: RunConfig): readonly string[] {
  const { cluster, network, workload } = config;
  const replicas = replicaIds(cluster.replicaCount);
  const replicaRoundTrip = longestRoundTrip(network, replicas, replicas);
  const toReplicas = longestRoundTrip(network, clientIds(workload.clients), replicas);
  const warnings = [
    checkHeartbeatInterval(cluster),
    checkTimeoutSpread(config),
    ...checkControllerTimeouts(config),
  ].filter((warning) => warning !== undefined);
  const { min } = electionTimeoutOf(cluster) ?? { min: NEVER };
  if (replicaRoundTrip !== undefined && min < replicaRoundTrip.duration) {
    warnings.push(
      `The shortest election timeout is ${formatMillis(min)}, but a round trip from ${nameOf(replicaRoundTrip.from)} to ${nameOf(replicaRoundTrip.to)} takes up to ${formatMillis(replicaRoundTrip.duration)}. An election can time out before its votes arrive.`,
    );
  }
  if (toReplicas !== undefined && workload.clientTimeout < toReplicas.duration) {
    warnings.push(
      `Clients time out after ${formatMillis(workload.clientTimeout)}, but a round trip from ${nameOf(toReplicas.from)} to ${nameOf(toReplicas.to)} takes up to ${formatMillis(toReplicas.duration)}. They may give up before the reply arrives.`,
    );
  }
  return warnings;
}
