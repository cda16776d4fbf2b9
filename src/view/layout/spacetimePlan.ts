/** One picture of the space-time diagram in pixels. The canvas, the SVG file and the pointer use the same numbers. */

import { type Address, isClient } from "../../base/ids.ts";
import type { ChronicleEvent } from "../../model/protocol/chronicle.ts";
import { distanceToSegment, type Point } from "./geometry.ts";
import { type Arrow, arrowsWithin, type Stretch, type TimeScale } from "./spacetime.ts";
import { lastIndexAt } from "./timeLanes.ts";

/** The direction in which time runs in the diagram. */
export type Direction = "right" | "down";

/** Zoom of the time axis: pixels for each unit of the scale, and the position of unit 0. */
interface Zoomed {
  readonly pixels: number;
  readonly offset: number;
}

interface PlanParts {
  readonly scale: TimeScale;
  readonly zoomed: Zoomed;
  readonly direction: Direction;
  /** Visible length of the time axis in pixels. */
  readonly length: number;
  readonly lines: ReadonlyMap<Address, number>;
  /** Arrows in order of sending. `longest` is the longest travel time of an arrow in microseconds. */
  readonly arrows: readonly Arrow[];
  readonly longest: number;
  readonly stretches: readonly Stretch[];
  readonly events: readonly ChronicleEvent[];
}

export interface PlannedArrow {
  readonly arrow: Arrow;
  readonly from: Point;
  /** The end of the arrow, where the message arrived or was lost. */
  readonly to: Point;
}

export interface PlannedEvent {
  readonly event: ChronicleEvent;
  readonly at: Point;
}

export interface PlannedStretch {
  readonly stretch: Stretch;
  readonly from: Point;
  readonly to: Point;
}

/** Everything that is visible in the diagram, in pixels. */
export interface Plan {
  readonly direction: Direction;
  /** The first and the last visible instant, in virtual microseconds. */
  readonly from: number;
  readonly to: number;
  readonly along: (at: number) => number;
  readonly instantAt: (along: number) => number;
  readonly stretches: readonly PlannedStretch[];
  /** The lines of clients, which have no changing state. */
  readonly quietLines: readonly { readonly from: Point; readonly to: Point }[];
  readonly arrows: readonly PlannedArrow[];
  /** Commands, and events that have a description. */
  readonly events: readonly PlannedEvent[];
}

/** The point for a position along the time axis and a position across it. */
export function pointOf(direction: Direction, along: number, across: number): Point {
  return direction === "right" ? { x: along, y: across } : { x: across, y: along };
}

/** Pixels beyond each end of the visible window that are also drawn, so that nothing is cut off there. */
const MARGIN = 24;

/** Position in pixels across the time axis of commands that concern no single replica: beside the first line. */
const NOBODY = 8;

/** Pixels between the end of a lost message and the line of another replica, which would seem to have refused it. */
const CLEAR = 10;

/**
 * The share, from 0 to 1, of a lost message's way from `a` to `b` that is drawn: `reach`, or less when the arrow would
 * end near the line of another replica.
 */
function clearOf(lines: Iterable<number>, a: number, b: number, reach: number): number {
  const end = Math.abs(b - a) * reach;
  for (const line of lines) {
    const passed = (line - a) * Math.sign(b - a);
    if (line !== b && passed > CLEAR && Math.abs(end - passed) < CLEAR) return (passed - CLEAR) / Math.abs(b - a);
  }
  return reach;
}

/** Computes everything that is visible in the diagram, in pixels. */
export function planOf(parts: PlanParts): Plan {
  const { scale, zoomed, direction, length, lines, arrows, longest, stretches, events } = parts;
  const along = (at: number) => scale.placeOf(at) * zoomed.pixels + zoomed.offset;
  const instant = (pixel: number) => scale.instantOf((pixel - zoomed.offset) / zoomed.pixels);
  const [from, to] = [instant(0), instant(length)];
  const [first, last] = [instant(-MARGIN), instant(length + MARGIN)];
  const point = (at: number, across: number) => pointOf(direction, along(at), across);
  const plannedStretches = stretches.flatMap((stretch): PlannedStretch[] => {
    const across = lines.get(stretch.who);
    if (across === undefined || stretch.to < first || stretch.from > last) return [];
    const [begins, ends] = [Math.max(stretch.from, first), Math.min(stretch.to, last)];
    return [{ stretch, from: point(begins, across), to: point(ends, across) }];
  });
  const plannedArrows = arrowsWithin(arrows, longest, first, last).flatMap((arrow): PlannedArrow[] => {
    const { message, sentAt, arrivesAt } = arrow;
    const [a, b] = [lines.get(message.from), lines.get(message.to)];
    if (a === undefined || b === undefined) return [];
    const reach = arrow.reach < 1 ? clearOf(lines.values(), a, b, arrow.reach) : 1;
    const [begins, ends] = [along(sentAt), along(arrivesAt)];
    const to = pointOf(direction, begins + (ends - begins) * reach, a + (b - a) * reach);
    return [{ arrow, from: pointOf(direction, begins, a), to }];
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
    events: eventsWithin(events, first, last).flatMap((event): PlannedEvent[] => {
      if (event.facts.length === 0 && event.id > 0) return [];
      const across = event.who === undefined ? NOBODY : lines.get(event.who);
      return across === undefined ? [] : [{ event, at: point(event.at, across) }];
    }),
  };
}

/** The events that happen between two instants, in virtual microseconds. `events` must be in order of time. */
export function eventsWithin(events: readonly ChronicleEvent[], from: number, to: number): readonly ChronicleEvent[] {
  return events.slice(lastIndexAt(events, from - 1) + 1, lastIndexAt(events, to) + 1);
}

/** The event or message under the pointer. */
export type Pointed =
  | { readonly kind: "event"; readonly event: ChronicleEvent }
  | { readonly kind: "message"; readonly arrow: Arrow };

/** Largest distance in pixels at which the pointer selects an event or an arrow. */
const REACH = { event: 12, arrow: 7 };

/** The nearest event at `point`, or else the nearest message. `more` multiplies the allowed distance, for fingers. */
export function pointedAt(plan: Plan, point: Point, more = 1): Pointed | undefined {
  let best: Pointed | undefined;
  let least = REACH.event * more;
  for (const { event, at } of plan.events) {
    const distance = Math.hypot(at.x - point.x, at.y - point.y);
    if (distance < least) [least, best] = [distance, { kind: "event", event }];
  }
  if (best !== undefined) return best;
  least = REACH.arrow * more;
  for (const { arrow, from, to } of plan.arrows) {
    const distance = distanceToSegment(point, { a: from, b: to });
    if (distance < least) [least, best] = [distance, { kind: "message", arrow }];
  }
  return best;
}
