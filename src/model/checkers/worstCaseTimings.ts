/** Upper bounds on message delays, on which the guarantees about progress depend. */
import { isClient } from "../../base/ids.ts";
import { addTime, type Micros, maxTime, ZERO } from "../../base/units.ts";
import type { ClusterConfig, LinkQuality, MessageClass, NetworkConfig } from "../protocol/config/config.ts";
import { longestLatency } from "../protocol/network/latency.ts";

/** The longest times that replicas need to exchange messages. */
interface WorstCaseTimings {
  /** Time for one message between two replicas, including the receiver's work on it. */
  readonly message: Micros;
  /** Time for a message and its answer. */
  readonly answer: Micros;
  /** Time for a message and an answer that waits for the disk, such as a vote. */
  readonly syncedAnswer: Micros;
}

/** The links between replicas, and to the controller. */
export function replicaLinks({ quality, overrides }: NetworkConfig): readonly LinkQuality[] {
  const replicaOverrides = overrides.filter(({ from, to }) => !isClient(from) && !isClient(to));
  return [quality, ...replicaOverrides.map((override) => override.quality)];
}

/** The longest latency of one way for this class of messages, without reordering. */
export function maxDirectLatency({ latency, latencyByClass }: LinkQuality, messageClass: MessageClass): Micros {
  return longestLatency(latencyByClass?.[messageClass] ?? latency);
}

/** The longest time of one way. Reordering holds a message back by up to the longest latency. */
function maxOneWayLatency(link: LinkQuality, messageClass: MessageClass): Micros {
  return addTime(maxDirectLatency(link, messageClass), link.reordering > 0 ? longestLatency(link.latency) : ZERO);
}

export function worstCaseTimingsOf(
  { processingCost, diskSync }: ClusterConfig,
  network: NetworkConfig,
): WorstCaseTimings {
  const links = replicaLinks(network);
  const oneWayTimeOf = (messageClass: MessageClass) =>
    addTime(
      links.map((link) => maxOneWayLatency(link, messageClass)).reduce(maxTime, network.minimumLatency),
      processingCost,
    );
  const [request, reply] = [oneWayTimeOf("request"), oneWayTimeOf("reply")];
  const answer = addTime(request, reply);
  return { message: maxTime(request, reply), answer, syncedAnswer: addTime(answer, diskSync) };
}

/** The reason why these bounds do not hold; empty if they do. */
export function explainUnboundedDelay(network: NetworkConfig): string {
  const links = replicaLinks(network);
  if (links.some((link) => link.loss > 0)) return "the network loses messages";
  return links.some((link) => link.bandwidth !== undefined) ? "messages may have to wait for bandwidth" : "";
}
