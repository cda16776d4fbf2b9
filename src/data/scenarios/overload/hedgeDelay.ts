/** Computes the default delay before a client hedges a read to another replica. */
import { isClient, replicaIds } from "../../../base/ids.ts";
import { type Micros, maxTime, micros, millis, ZERO } from "../../../base/units.ts";
import type {
  ClusterConfig,
  LinkOverride,
  MessageClass,
  NetworkConfig,
} from "../../../model/protocol/config/config.ts";
import { p99Latency } from "../../../model/protocol/network/latency.ts";
import { searchTime } from "../../../model/protocol/search/searchTime.ts";
import type { ShardsConfig } from "../../../model/protocol/shards/shards.ts";

export interface HedgeDelayInputs {
  readonly cluster: ClusterConfig;
  readonly network: NetworkConfig;
  readonly shards?: ShardsConfig;
  readonly clientTimeout: Micros;
  /** Number of items that searches ask for. */
  readonly k: number;
}

/** The longest usual latency, one way, of messages of this kind: over `links`, and over links without settings. */
function maxTypicalLatency(
  { quality, minimumLatency }: NetworkConfig,
  links: readonly LinkOverride[],
  kind: MessageClass,
) {
  const qualities = [quality, ...links.map((link) => link.quality)];
  return qualities
    .map((linkQuality) => p99Latency(linkQuality.latencyByClass?.[kind] ?? linkQuality.latency))
    .reduce(maxTime, minimumLatency);
}

/** The most processing time that one search needs on a machine, which may search several shards in sequence. */
function searchWork({ cluster, shards, k }: HedgeDelayInputs): number {
  const { processingCost, scanTime = ZERO, replicaCount } = cluster;
  const { count, machines, nprobe = count } = shards ?? { count: 1, machines: replicaCount };
  const parts = Math.min(nprobe, Math.ceil((count * replicaCount) / machines));
  const costs = { ...cluster, scanTime: micros(scanTime / count) };
  const longest = replicaIds(replicaCount)
    .map((id) => searchTime(costs, id, k))
    .reduce(maxTime, ZERO);
  return parts * (processingCost + longest);
}

/**
 * Twice the sum of the longest typical round trip and the search time, rounded up to a millisecond and capped at the
 * client timeout.
 */
export function defaultHedgeDelay(inputs: HedgeDelayInputs): Micros {
  const { network, clientTimeout } = inputs;
  const linksFromClients = network.overrides.filter(({ from }) => isClient(from));
  const linksToClients = network.overrides.filter(({ to }) => isClient(to));
  const roundTrip =
    maxTypicalLatency(network, linksFromClients, "request") + maxTypicalLatency(network, linksToClients, "reply");
  const wait = 2 * (roundTrip + searchWork(inputs));
  return micros(Math.min(millis(Math.ceil(wait / millis(1))), clientTimeout));
}
