/** Positions in-flight messages on their links. Positions depend only on virtual time, so any frame is exact. */
import type { MessageFrame } from "../../../model/protocol/frame.ts";
import type { Point } from "../geometry.ts";
import { headingOnPath, type LinkPath, linkPathLength, pointOnPath } from "./linkPaths.ts";

/** Distance in CSS pixels from a message to the middle of its link. Messages of each direction keep to the right. */
export const LANE_OFFSET = 4;

/** Message rate, per wall-clock second, above which the eye cannot follow individual messages. */
const TOO_MANY_PER_SECOND = 40;

/** Duration in real seconds of the burst that shows the loss of a message. */
const BURST_SECONDS = 0.26;

export interface MessagePosition extends Point {
  /** Direction of travel as a unit vector. */
  readonly heading: Point;
  /** Distance in CSS pixels that the message has covered. Its tail must not be longer. */
  readonly travelledPx: number;
}

/** How far a message has travelled at virtual time `now`, from 0 to 1. A lost message stops where it was dropped. */
export function travelProgress(message: MessageFrame, now: number): number {
  const endAt = message.lostAt === undefined ? now : Math.min(now, message.lostAt);
  const duration = message.deliverAt - message.sentAt;
  return duration <= 0 ? 1 : Math.max(0, Math.min(1, (endAt - message.sentAt) / duration));
}

/** Maps travel progress to a fraction of the path, so that a message dropped halfway ends at the partition line. */
function pathFraction(fraction: number, partitionFraction: number | undefined): number {
  if (partitionFraction === undefined) return fraction;
  return fraction < 0.5
    ? fraction * 2 * partitionFraction
    : partitionFraction + (fraction - 0.5) * 2 * (1 - partitionFraction);
}

/** Returns a message's position and heading at virtual time `now`, offset to its own side of the link. */
export function locateMessage(path: LinkPath, message: MessageFrame, now: number): MessagePosition {
  const fraction = pathFraction(travelProgress(message, now), path.partitionFraction);
  const point = pointOnPath(path, fraction);
  const heading = headingOnPath(path, fraction);
  return {
    x: point.x - heading.y * LANE_OFFSET,
    y: point.y + heading.x * LANE_OFFSET,
    heading,
    travelledPx: linkPathLength(path) * fraction,
  };
}

/** True while a message is on its way at `now`, in virtual microseconds, neither delivered nor lost. */
export function isInFlight(message: MessageFrame, now: number): boolean {
  return message.sentAt <= now && now < (message.lostAt ?? message.deliverAt);
}

/**
 * Progress at `now` of the burst that shows a message lost at `lostAt`, both in virtual microseconds: 0 at the loss, 1
 * at the end of the burst, negative before the loss.
 */
export function burstProgress(lostAt: number, now: number, playbackRate: number): number {
  return (now - lostAt) / 1e6 / Math.max(playbackRate, 1e-6) / BURST_SECONDS;
}

/** Estimated arrivals per virtual second: a message on its way that takes t seconds counts as 1/t (Little's law). */
export function arrivalsPerSecond(flights: readonly MessageFrame[]): number {
  let sum = 0;
  for (const message of flights) sum += 1e6 / Math.max(1, message.deliverAt - message.sentAt);
  return sum;
}

/** Uses hysteresis, so that messages do not flicker on and off near the threshold. */
export function isTooFastToFollow(perRealSecond: number, wasTooFast: boolean): boolean {
  return perRealSecond > (wasTooFast ? TOO_MANY_PER_SECOND * 0.8 : TOO_MANY_PER_SECOND * 1.2);
}
