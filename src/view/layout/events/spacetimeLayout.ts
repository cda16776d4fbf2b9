/**
 * Computes pixel positions for the visible part of the space-time diagram, for the canvas, SVG export and hit testing.
 */

import { type Address, isClient } from "../../../base/ids.ts";
import type { ChronicleEvent } from "../../../model/protocol/events/chronicle.ts";
import { distanceToSegment, type Point } from "../geometry.ts";
import { lastIndexAt } from "../timeline/laneScales.ts";
import { arrowsWithin, type LifelineInterval, type MessageArrow, type TimeScale } from "./spacetime.ts";

/** The direction in which time runs in the diagram. */
export type TimeDirection = "right" | "down";

/** Zoom of the timeline: pixels for each unit of the scale, and the position of unit 0. */
interface Zoomed {
  readonly pixels: number;
  readonly offset: number;
}

interface LayoutInput {
  readonly scale: TimeScale;
  readonly zoomed: Zoomed;
  readonly direction: TimeDirection;
  /** Visible length of the timeline in pixels. */
  readonly length: number;
  readonly lines: ReadonlyMap<Address, number>;
  /** Arrows in order of sending. `longest` is the longest travel time of an arrow in microseconds. */
  readonly arrows: readonly MessageArrow[];
  readonly longest: number;
  readonly stretches: readonly LifelineInterval[];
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
  readonly at: Point;
}

export interface PositionedInterval {
  readonly stretch: LifelineInterval;
  readonly from: Point;
  readonly to: Point;
}

/** Everything that is visible in the diagram, in pixels. */
export interface SpacetimeLayout {
  readonly direction: TimeDirection;
  /** The first and the last visible time, in virtual microseconds. */
  readonly from: number;
  readonly to: number;
  readonly along: (at: number) => number;
  readonly instantAt: (along: number) => number;
  readonly stretches: readonly PositionedInterval[];
  /** The lines of clients, which have no changing state. */
  readonly quietLines: readonly { readonly from: Point; readonly to: Point }[];
  readonly arrows: readonly PositionedArrow[];
  /** Commands, and events that have a description. */
  readonly events: readonly PositionedEvent[];
}

/** The point for a position along the timeline and a position across it. */
export function orientPoint(direction: TimeDirection, along: number, across: number): Point {
  return direction === "right" ? { x: along, y: across } : { x: across, y: along };
}

/** Pixels beyond each end of the visible window that are also drawn, so that nothing is cut off there. */
const MARGIN = 24;

/** Position in pixels across the timeline of commands that concern no single replica: beside the first line. */
const CLUSTER_COMMAND_OFFSET_PX = 8;

/** A lost message must not end this close to another lifeline, or that replica would appear to have rejected it. */
const LIFELINE_CLEARANCE_PX = 10;

/** Returns the fraction of a lost message's arrow to draw: `reach`, shortened if it would end near another lifeline. */
function clearOf(lines: Iterable<number>, a: number, b: number, reach: number): number {
  const end = Math.abs(b - a) * reach;
  for (const line of lines) {
    const passed = (line - a) * Math.sign(b - a);
    if (line !== b && passed > LIFELINE_CLEARANCE_PX && Math.abs(end - passed) < LIFELINE_CLEARANCE_PX)
      return (passed - LIFELINE_CLEARANCE_PX) / Math.abs(b - a);
  }
  return reach;
}

export function layoutSpacetime(parts: LayoutInput): SpacetimeLayout {
  const { scale, zoomed, direction, length, lines, arrows, longest, stretches, events } = parts;
  const along = (at: number) => scale.placeOf(at) * zoomed.pixels + zoomed.offset;
  const instant = (pixel: number) => scale.instantOf((pixel - zoomed.offset) / zoomed.pixels);
  const [from, to] = [instant(0), instant(length)];
  const [first, last] = [instant(-MARGIN), instant(length + MARGIN)];
  const point = (at: number, across: number) => orientPoint(direction, along(at), across);
  const plannedStretches = stretches.flatMap((stretch): PositionedInterval[] => {
    const across = lines.get(stretch.who);
    if (across === undefined || stretch.to < first || stretch.from > last) return [];
    const [begins, ends] = [Math.max(stretch.from, first), Math.min(stretch.to, last)];
    return [{ stretch, from: point(begins, across), to: point(ends, across) }];
  });
  const plannedArrows = arrowsWithin(arrows, longest, first, last).flatMap((arrow): PositionedArrow[] => {
    const { message, sentAt, arrivesAt } = arrow;
    const [a, b] = [lines.get(message.from), lines.get(message.to)];
    if (a === undefined || b === undefined) return [];
    const reach = arrow.reach < 1 ? clearOf(lines.values(), a, b, arrow.reach) : 1;
    const [begins, ends] = [along(sentAt), along(arrivesAt)];
    const to = orientPoint(direction, begins + (ends - begins) * reach, a + (b - a) * reach);
    return [{ arrow, from: orientPoint(direction, begins, a), to }];
  });
  return {
    direction,
    from,
    to,
    along,
    instantAt: instant,
    stretches: plannedStretches,
    quietLines: [...lines].flatMap(([who, across]) =>
      isClient(who) ? [{ from: point(Math.max(0, first), across), to: point(last, across) }] : [],
    ),
    arrows: plannedArrows,
    events: eventsWithin(events, first, last).flatMap((event): PositionedEvent[] => {
      if (event.facts.length === 0 && event.id > 0) return [];
      const across = event.who === undefined ? CLUSTER_COMMAND_OFFSET_PX : lines.get(event.who);
      return across === undefined ? [] : [{ event, at: point(event.at, across) }];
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
 * Returns the nearest event within range, or else the nearest message. `more` scales the hit radius for touch input.
 */
export function hitTestDiagram(plan: SpacetimeLayout, point: Point, more = 1): DiagramHit | undefined {
  let best: DiagramHit | undefined;
  let least = HIT_RADIUS_PX.event * more;
  for (const { event, at } of plan.events) {
    const distance = Math.hypot(at.x - point.x, at.y - point.y);
    if (distance < least) [least, best] = [distance, { kind: "event", event }];
  }
  if (best !== undefined) return best;
  least = HIT_RADIUS_PX.arrow * more;
  for (const { arrow, from, to } of plan.arrows) {
    const distance = distanceToSegment(point, { a: from, b: to });
    if (distance < least) [least, best] = [distance, { kind: "message", arrow }];
  }
  return best;
}
