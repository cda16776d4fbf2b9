/**
 * One direction of one link, and its effect on messages. Each direction has its own random stream, which is used in the
 * order of sending, so that events elsewhere cannot change it. The kinds of faults come from TigerBeetle's packet
 * simulator.
 */
import type { Address } from "../../base/ids.ts";
import { nextChance, type RngState, randomIntBelow, rngStream, StreamKind } from "../../base/rng.ts";
import { addTime, type Micros, maxTime, micros, minTime, ZERO } from "../../base/units.ts";
import type { LinkQuality, MessageClass } from "../protocol/config/config.ts";
import { longestLatency, shortestLatency } from "../protocol/network/latency.ts";
import { drawLatency } from "./latency.ts";

export interface Link {
  readonly from: Address;
  readonly to: Address;
  readonly rng: RngState;
  /** When the last in-order request arrives. The next in-order request arrives no earlier. */
  lastDeliverAt: Micros;
  /** Time at which the last bit of all messages so far has left the sender, if the bandwidth is limited. */
  freeAt: Micros;
  /** True if the link delivers nothing, because it is disconnected or a partition separates its ends. */
  isDisconnected: boolean;
}

/** The fate of one message, with the time at which it arrives, or would have arrived if it is lost. */
interface Transmission {
  readonly isLost: boolean;
  readonly arriveAt: Micros;
  /** Time at which the last bit of the message has left the sender; undefined if the bandwidth is unlimited. */
  readonly leavesAt: Micros | undefined;
  readonly copyArrivesAt: Micros | undefined;
}

export function createLink(seed: number, from: Address, to: Address): Link {
  return {
    from,
    to,
    rng: rngStream(seed, StreamKind.link, from, to),
    lastDeliverAt: ZERO,
    freeAt: ZERO,
    isDisconnected: false,
  };
}

/** The shortest time that a message can take over a link with this quality. */
export function lookaheadOf(quality: LinkQuality, minimumLatency: Micros): Micros {
  const models = [quality.latency, ...Object.values(quality.latencyByClass ?? {})];
  return maxTime(models.map(shortestLatency).reduce(minTime), minimumLatency);
}

/** A message that is being sent, as far as the link needs to know it. */
export interface OutgoingMessage {
  readonly at: Micros;
  readonly messageClass: MessageClass;
  readonly bytes: number;
  /** Extra delay for this message, on top of the link's latency. */
  readonly extraLatency?: Micros;
}

/** One random latency for this class of message, at least the network's minimum. */
function drawLinkLatency(link: Link, quality: LinkQuality, minimumLatency: Micros, messageClass: MessageClass): Micros {
  return maxTime(drawLatency(link.rng, quality.latencyByClass?.[messageClass] ?? quality.latency), minimumLatency);
}

/** The time that a message is under way once it has left. */
function drawTransitTime(
  link: Link,
  quality: LinkQuality,
  minimumLatency: Micros,
  { messageClass, extraLatency = ZERO }: OutgoingMessage,
): Micros {
  return addTime(drawLinkLatency(link, quality, minimumLatency, messageClass), extraLatency);
}

/** Time at which the last bit of a message leaves the sender, after all earlier messages. */
function scheduleDeparture(link: Link, quality: LinkQuality, outgoing: OutgoingMessage): Micros {
  if (quality.bandwidth === undefined) return outgoing.at;
  link.freeAt = addTime(maxTime(link.freeAt, outgoing.at), micros((outgoing.bytes * 1_000_000) / quality.bandwidth));
  return link.freeAt;
}

/** Adjusts a link whose sender crashed at `at`. The last message that had left it arrives at `lastDeliverAt`. */
export function dropUnsent(link: Link, at: Micros, lastDeliverAt: Micros): void {
  link.freeAt = minTime(link.freeAt, at);
  link.lastDeliverAt = lastDeliverAt;
}

/** Time at which a message arrives. Requests keep their order, except for a random share; replies need not. */
function scheduleArrival(link: Link, quality: LinkQuality, minimumLatency: Micros, outgoing: OutgoingMessage): Micros {
  const arrivalAt = addTime(
    scheduleDeparture(link, quality, outgoing),
    drawTransitTime(link, quality, minimumLatency, outgoing),
  );
  if (nextChance(link.rng, quality.reordering)) {
    // The message is held back by up to the longest latency, without delaying others.
    return addTime(arrivalAt, micros(randomIntBelow(link.rng, longestLatency(quality.latency) + 1)));
  }
  if (outgoing.messageClass === "reply") return arrivalAt;
  link.lastDeliverAt = maxTime(link.lastDeliverAt, arrivalAt);
  return link.lastDeliverAt;
}

/** True for a link that only delays messages, and only by its latency. Most links are like this. */
export function isFaultFreeLink(link: Link, { loss, duplication, reordering, bandwidth }: LinkQuality): boolean {
  return !link.isDisconnected && loss === 0 && duplication === 0 && reordering === 0 && bandwidth === undefined;
}

/**
 * Time at which a message arrives over a link that only delays messages, see {@link isFaultFreeLink}. {@link transmit} gives
 * the same result with more work.
 */
export function faultFreeArrival(
  link: Link,
  quality: LinkQuality,
  minimumLatency: Micros,
  messageClass: MessageClass,
  at: Micros,
): Micros {
  const arrivalAt = addTime(at, drawLinkLatency(link, quality, minimumLatency, messageClass));
  if (messageClass === "reply") return arrivalAt;
  if (arrivalAt > link.lastDeliverAt) link.lastDeliverAt = arrivalAt;
  return link.lastDeliverAt;
}

/**
 * Sends one message. Random numbers are drawn in a fixed order, on which the history depends: loss, latency,
 * reordering, duplication, then the latency of the copy.
 */
export function transmit(
  link: Link,
  quality: LinkQuality,
  minimumLatency: Micros,
  outgoing: OutgoingMessage,
): Transmission {
  if (nextChance(link.rng, quality.loss) || link.isDisconnected) {
    const arriveAt = addTime(outgoing.at, drawTransitTime(link, quality, minimumLatency, outgoing));
    return { isLost: true, arriveAt, leavesAt: undefined, copyArrivesAt: undefined };
  }
  const arriveAt = scheduleArrival(link, quality, minimumLatency, outgoing);
  const leavesAt = quality.bandwidth === undefined ? undefined : link.freeAt;
  const isDuplicated = nextChance(link.rng, quality.duplication);
  const copyArrivesAt = isDuplicated ? scheduleArrival(link, quality, minimumLatency, outgoing) : undefined;
  return { isLost: false, arriveAt, leavesAt, copyArrivesAt };
}
