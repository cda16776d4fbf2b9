/** Distances between replicas, clients and regions, as the time that a message and its answer take. */
import { type Address, type ReplicaId, replicaIds } from "../../../base/ids.ts";
import { type Micros, micros, ZERO } from "../../../base/units.ts";
import {
  type MessageClass,
  type NetworkConfig,
  qualityBetween,
  type Region,
  type RunConfig,
} from "../config/config.ts";
import { type LatencyModel, longestLatency, meanLatency } from "./latency.ts";

/** The distribution of the time that a request or a reply takes from `from` to `to`, one way. */
export function latencyOneWay(network: NetworkConfig, from: Address, to: Address, kind: MessageClass): LatencyModel {
  const { latency, latencyByClass } = qualityBetween(network, from, to);
  return latencyByClass?.[kind] ?? latency;
}

/** The mean latency one way in microseconds; for a distribution with an infinite mean, the 99.9 % quantile. */
function typicalOneWayLatency(network: NetworkConfig, from: Address, to: Address, kind: MessageClass): number {
  const latency = latencyOneWay(network, from, to, kind);
  const mean = meanLatency(latency);
  return Number.isFinite(mean) ? mean : longestLatency(latency);
}

/** The mean time that a request from `from` to `to` and its answer take together. */
export function roundTrip(network: NetworkConfig, from: Address, to: Address): Micros {
  return micros(typicalOneWayLatency(network, from, to, "request") + typicalOneWayLatency(network, to, from, "reply"));
}

/** Two regions, by their positions in the list of regions, and the round trip between them. */
export interface RegionRoundTrip {
  readonly between: readonly [number, number];
  readonly roundTrip: Micros;
}

/** The distance between every two regions: the median round trip between their replicas. */
export function regionRoundTrips(network: NetworkConfig, regions: readonly Region[]): readonly RegionRoundTrip[] {
  return regions.flatMap(({ replicas }, index) =>
    regions.slice(index + 1).map((region, offset): RegionRoundTrip => {
      const trips = replicas.flatMap((from) => region.replicas.map((to) => roundTrip(network, from, to)));
      trips.sort((a, b) => a - b);
      return { between: [index, index + 1 + offset], roundTrip: trips[Math.floor((trips.length - 1) / 2)] ?? ZERO };
    }),
  );
}

/** The voters in order of their distance from `leader`, which comes first. A write waits for the W-th of them. */
export function votersByDistance(
  { cluster, network }: RunConfig,
  leader: ReplicaId,
  voters = replicaIds(cluster.replicaCount),
): readonly ReplicaId[] {
  const followers = voters.filter((id) => id !== leader);
  return [leader, ...followers.sort((a, b) => roundTrip(network, leader, a) - roundTrip(network, leader, b) || a - b)];
}

/** The time until the first, second, third... replica has confirmed a write. The first replica is the leader itself. */
export function replicationDelays(
  config: RunConfig,
  leader: ReplicaId,
  voters?: readonly ReplicaId[],
): readonly Micros[] {
  return votersByDistance(config, leader, voters).map((id) =>
    id === leader ? ZERO : roundTrip(config.network, leader, id),
  );
}
