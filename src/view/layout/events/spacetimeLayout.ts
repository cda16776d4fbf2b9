/**
 * Computes pixel positions for the visible part of the space-time diagram, for the canvas, SVG export and hit testing.
 */

import { type Address, isClient } from "../../../base/ids.ts";
import type { ChronicleEvent } from "../../../model/protocol/events/chronicle.ts";
import { distanceToSegment, type Point } from "../geometry.ts";
import { lastIndexAt } from "../timeline/laneScales.ts";
import { arrowsWithin, type LifelineInterval, type MessageArrow, type TimeScale } from "./spacetime.ts";

export type TimeDirection = "right" | "down";

/** Zoom of the timeline: pixels for each unit of the scale, and the position of unit 0. */
interface TimeZoom {
  readonly pixels: number;
  readonly offset: number;
}

interface LayoutInput {
  readonly scale: TimeScale;
  readonly zoom: TimeZoom;
  readonly direction: TimeDirection;
  /** Visible length of the timeline in pixels. */
  readonly length: number;
  readonly lines: ReadonlyMap<Address, number>;
  /** Arrows in order of sending. `longestTravel` is the longest travel time of an arrow in microseconds. */
  readonly arrows: readonly MessageArrow[];
  readonly longestTravel: number;
  readonly intervals: readonly LifelineInterval[];
  readonly events: readonly ChronicleEvent[];
}

export interface PositionedArrow {
  readonly arrow: MessageArrow;
  readonly from: Point;
  /** The end of the arrow, where the message arrived or was lost. */
  readonly to: Point;
}

export interface PositionedEvent {
  readonly event: ChronicleEvent;
  readonly point: Point;
}

export interface PositionedInterval {
  readonly interval: LifelineInterval;
  readonly from: Point;
  readonly to: Point;
}

/** Everything that is visible in the diagram, in pixels. */
export interface SpacetimeLayout {
  readonly direction: TimeDirection;
  /** The first and the last visible time, in virtual microseconds. */
  readonly from: number;
  readonly to: number;
  readonly timeOffsetOf: (at: number) => number;
  readonly instantAt: (timeOffset: number) => number;
  readonly intervals: readonly PositionedInterval[];
  /** The lines of clients, which have no changing state. */
  readonly clientLines: readonly { readonly from: Point; readonly to: Point }[];
  readonly arrows: readonly PositionedArrow[];
  /** Commands, and events that have a description. */
  readonly events: readonly PositionedEvent[];
}

/** The point for a position along the timeline and a position across it. */
export function orientPoint(direction: TimeDirection, timeOffset: number, lineOffset: number): Point {
  return direction === "right" ? { x: timeOffset, y: lineOffset } : { x: lineOffset, y: timeOffset };
}

/** Pixels beyond each end of the visible window that are also drawn, so that nothing is cut off there. */
const OVERSCAN_PX = 24;

/** Position in pixels across the timeline of commands that concern no single replica: beside the first line. */
const CLUSTER_COMMAND_OFFSET_PX = 8;

/** A lost message must not end this close to another lifeline, or that replica would appear to have rejected it. */
const LIFELINE_CLEARANCE_PX = 10;

/** Shortens the `drawnFraction` of a lost message's arrow if it would end near another lifeline. */
function shortenToAvoidLines(lines: Iterable<number>, a: number, b: number, drawnFraction: number): number {
  const end = Math.abs(b - a) * drawnFraction;
  for (const line of lines) {
    const distanceToLine = (line - a) * Math.sign(b - a);
    if (line !== b && distanceToLine > LIFELINE_CLEARANCE_PX && Math.abs(end - distanceToLine) < LIFELINE_CLEARANCE_PX)
      return (distanceToLine - LIFELINE_CLEARANCE_PX) / Math.abs(b - a);
  }
  return drawnFraction;
}

export function layoutSpacetime(input: LayoutInput): SpacetimeLayout {
  const { scale, zoom, direction, length, lines, arrows, longestTravel, intervals, events } = input;
  const timeOffsetOf = (at: number) => scale.positionOf(at) * zoom.pixels + zoom.offset;
  const instant = (pixel: number) => scale.timeOf((pixel - zoom.offset) / zoom.pixels);
  const [from, to] = [instant(0), instant(length)];
  const [first, last] = [instant(-OVERSCAN_PX), instant(length + OVERSCAN_PX)];
  const point = (at: number, lineOffset: number) => orientPoint(direction, timeOffsetOf(at), lineOffset);
  const positionedIntervals = intervals.flatMap((interval): PositionedInterval[] => {
    const lineOffset = lines.get(interval.address);
    if (lineOffset === undefined || interval.to < first || interval.from > last) return [];
    const [startAt, endAt] = [Math.max(interval.from, first), Math.min(interval.to, last)];
    return [{ interval, from: point(startAt, lineOffset), to: point(endAt, lineOffset) }];
  });
  const positionedArrows = arrowsWithin(arrows, longestTravel, first, last).flatMap((arrow): PositionedArrow[] => {
    const { message, sentAt, arrivesAt } = arrow;
    const [a, b] = [lines.get(message.from), lines.get(message.to)];
    if (a === undefined || b === undefined) return [];
    const drawnFraction = arrow.drawnFraction < 1 ? shortenToAvoidLines(lines.values(), a, b, arrow.drawnFraction) : 1;
    const [startOffset, endOffset] = [timeOffsetOf(sentAt), timeOffsetOf(arrivesAt)];
    const to = orientPoint(
      direction,
      startOffset + (endOffset - startOffset) * drawnFraction,
      a + (b - a) * drawnFraction,
    );
    return [{ arrow, from: orientPoint(direction, startOffset, a), to }];
  });
  return {
    direction,
    from,
    to,
    timeOffsetOf,
    instantAt: instant,
    intervals: positionedIntervals,
    clientLines: [...lines].flatMap(([address, lineOffset]) =>
      isClient(address) ? [{ from: point(Math.max(0, first), lineOffset), to: point(last, lineOffset) }] : [],
    ),
    arrows: positionedArrows,
    events: eventsWithin(events, first, last).flatMap((event): PositionedEvent[] => {
      if (event.facts.length === 0 && event.id > 0) return [];
      const lineOffset = event.actor === undefined ? CLUSTER_COMMAND_OFFSET_PX : lines.get(event.actor);
      return lineOffset === undefined ? [] : [{ event, point: point(event.at, lineOffset) }];
    }),
  };
}

/** The events that happen between two times, in virtual microseconds. `events` must be in order of time. */
export function eventsWithin(events: readonly ChronicleEvent[], from: number, to: number): readonly ChronicleEvent[] {
  return events.slice(lastIndexAt(events, from - 1) + 1, lastIndexAt(events, to) + 1);
}

/** The event or message under the pointer. */
export type DiagramHit =
  | { readonly kind: "event"; readonly event: ChronicleEvent }
  | { readonly kind: "message"; readonly arrow: MessageArrow };

/** Largest distance in pixels at which the pointer selects an event or an arrow. */
const HIT_RADIUS_PX = { event: 12, arrow: 7 };

/**
 * Returns the nearest event within range, or else the nearest message. `radiusScale` scales the hit radius for touch input.
 */
export function hitTestDiagram(layout: SpacetimeLayout, point: Point, radiusScale = 1): DiagramHit | undefined {
  let nearestHit: DiagramHit | undefined;
  let minDistance = HIT_RADIUS_PX.event * radiusScale;
  for (const { event, point: at } of layout.events) {
    const distance = Math.hypot(at.x - point.x, at.y - point.y);
    if (distance < minDistance) [minDistance, nearestHit] = [distance, { kind: "event", event }];
  }
  if (nearestHit !== undefined) return nearestHit;
  minDistance = HIT_RADIUS_PX.arrow * radiusScale;
  for (const { arrow, from, to } of layout.arrows) {
    const distance = distanceToSegment(point, { a: from, b: to });
    if (distance < minDistance) [minDistance, nearestHit] = [distance, { kind: "message", arrow }];
  }
  return nearestHit;
}
