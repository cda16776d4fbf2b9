/**
 * Converts the space-time layout to strokes, shapes and labels for both the canvas and the SVG export. Message types
 * differ by dash and width and, when zoomed in, by the same shapes as on the stage. Colour shows the term.
 */

import { CONTROLLER } from "../../../../base/ids.ts";
import type { EventId } from "../../../../model/protocol/events/chronicle.ts";
import type { MessageShape } from "../../../../model/protocol/network/messages.ts";
import { labelDecisions } from "../../../layout/controller/decisionLabels.ts";
import type {
  PositionedArrow,
  PositionedEvent,
  PositionedInterval,
  SpacetimeLayout,
} from "../../../layout/events/spacetimeLayout.ts";
import type { Point } from "../../../layout/geometry.ts";
import { MESSAGE_GLYPHS } from "../../drawing/figures/messageShapes.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import type { TermHues } from "../../drawing/figures/termHues.ts";
import { type DiagramLabel, resolveLabelOverlaps } from "./labelOverlap.ts";

/** Lines with the same appearance, as coordinates: x1, y1, x2, y2... A dot is a very short line with round ends. */
export interface StrokeBatch {
  readonly colour: string;
  readonly width: number;
  readonly dash: readonly number[];
  readonly opacity: number;
  /** Order of drawing among lines with the same opacity. Higher layers are drawn later. */
  readonly layer: number;
  readonly segments: number[];
}

/** A shape, whose SVG path is `d`, with its centre at `at`, rotated by `angle` in degrees. */
export interface DiagramShape {
  readonly d: string;
  readonly at: Point;
  readonly angle: number;
  readonly scale: number;
  readonly fill: string | undefined;
  readonly stroke: string | undefined;
}

/** Everything that is drawn in the diagram. Positions are in CSS pixels. */
export interface DisplayList {
  readonly strokes: readonly StrokeBatch[];
  readonly figures: readonly DiagramShape[];
  readonly labels: readonly DiagramLabel[];
}

/** The highlighted parts of the diagram: the parts in an explanation, and any selected or hovered parts. */
export interface DiagramHighlights {
  /** Events and messages of the displayed explanation, if there is one. Everything else is faint then. */
  readonly past: { readonly events: ReadonlySet<EventId>; readonly messages: ReadonlySet<number> } | undefined;
  readonly message: number | undefined;
  readonly event: EventId | undefined;
  readonly replica: number | undefined;
}

interface LineStyle {
  readonly width: number;
  readonly dash: readonly number[];
}

/** Width in CSS pixels and dash pattern of the arrow for each kind of message. */
const LINE_STYLES: Readonly<Record<MessageShape, LineStyle>> = {
  voteRequest: { width: 1.8, dash: [7, 4] },
  voteGranted: { width: 2.4, dash: [] },
  voteRefused: { width: 1.8, dash: [2, 4] },
  handover: { width: 2.4, dash: [] },
  heartbeat: { width: 1, dash: [2, 3] },
  entries: { width: 2, dash: [] },
  accepted: { width: 1, dash: [] },
  refused: { width: 1.4, dash: [2, 4] },
  snapshot: { width: 3, dash: [] },
  write: { width: 1.4, dash: [] },
  read: { width: 1, dash: [6, 3] },
  search: { width: 1, dash: [6, 3] },
  acknowledgement: { width: 1.4, dash: [] },
  answer: { width: 1, dash: [] },
  redirect: { width: 1, dash: [2, 4] },
  leaderQuestion: { width: 1, dash: [6, 3] },
  probe: { width: 1, dash: [6, 3] },
  probeReply: { width: 1, dash: [] },
  ping: { width: 1, dash: [2, 3] },
  pingReply: { width: 1, dash: [2, 3] },
  connectionClosed: { width: 1.8, dash: [7, 4] },
  copy: { width: 2, dash: [] },
  copied: { width: 1, dash: [] },
  repair: { width: 2, dash: [] },
  letter: { width: 2, dash: [7, 4] },
  comparison: { width: 1, dash: [2, 3] },
};

/** Length in CSS pixels that an arrow needs for a shape: its own length, and its length along the timeline. */
const MIN_SIZE_FOR_SHAPE = { length: 46, along: 16 };
/** Length in CSS pixels that an arrow needs for the name of its message: its own, and along the timeline. */
const MIN_SIZE_FOR_NAME = { length: 90, along: 56 };
/** Largest numbers of visible arrows that are drawn with shapes, and with heads. */
const MAX_ARROWS_WITH_SHAPES = 240;
const MAX_ARROWS_WITH_HEADS = 1_200;
/** The line style for many arrows. Dashes take several times as long to draw, and could not be recognised. */
const DENSE_LINE_STYLE: LineStyle = { width: 0.8, dash: [] };
/** Distance in CSS pixels within which only one of several equal arrows is drawn. */
const GRID = 1.5;
const HEAD = 6;
/** Opacity of everything that does not belong to the displayed explanation. */
const FAINT = 0.16;

class Strokes {
  readonly #known = new Map<string, StrokeBatch>();

  of(colour: string, width: number, dash: readonly number[] = [], opacity = 1, layer = 0): number[] {
    const key = `${colour} ${width} ${dash.join()} ${opacity} ${layer}`;
    const known = this.#known.get(key);
    if (known !== undefined) return known.segments;
    const made = { colour, width, dash, opacity, layer, segments: [] };
    this.#known.set(key, made);
    return made.segments;
  }

  /** All lines, with faint ones first, so that the important ones are on top. */
  get all(): readonly StrokeBatch[] {
    return [...this.#known.values()].sort((a, b) => a.opacity - b.opacity || a.layer - b.layer);
  }
}

/** The colours of the theme, and the colour number of each term. */
interface DiagramPalette extends Palette {
  readonly hues: TermHues;
}

function termColour(palette: DiagramPalette, term: number | undefined): string {
  return term === undefined ? palette.ink2 : (palette.edge[palette.hues(term)] ?? palette.ink);
}

function drawHead(segments: number[], { from, to }: PositionedArrow): void {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  for (const side of [-0.42, 0.42]) {
    segments.push(to.x, to.y, to.x - HEAD * Math.cos(angle + side), to.y - HEAD * Math.sin(angle + side));
  }
}

/** Draws the cross at the end of a lost message. */
function drawBreak(segments: number[], { x, y }: Point): void {
  segments.push(x - 4, y - 4, x + 4, y + 4, x - 4, y + 4, x + 4, y - 4);
}

function drawArrow(
  strokes: Strokes,
  planned: PositionedArrow,
  palette: DiagramPalette,
  how: { opacity: number; isBold: boolean; density: Density },
): void {
  const { message, drawnFraction } = planned.arrow;
  const { width, dash } = how.density === "dense" && !how.isBold ? DENSE_LINE_STYLE : LINE_STYLES[message.shape];
  const colour = termColour(palette, message.term);
  const { from, to } = planned;
  const bold = how.isBold ? 1.8 : 0;
  strokes.of(colour, width + bold, dash, how.opacity).push(from.x, from.y, to.x, to.y);
  if (drawnFraction < 1) drawBreak(strokes.of(palette.ink, 1.8 + bold / 2, [], how.opacity), to);
  else if (how.density !== "dense") drawHead(strokes.of(colour, Math.min(2, width + bold), [], how.opacity), planned);
}

function shapeFigures({ arrow, from, to }: PositionedArrow, palette: DiagramPalette): readonly DiagramShape[] {
  const { shape, term } = arrow.message;
  const figure = MESSAGE_GLYPHS[shape];
  const at = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
  const angle = figure.rotates ? (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI : 0;
  const edge = figure.isNeutral ? palette.ink : termColour(palette, term);
  const fill = figure.isNeutral || term === undefined ? palette.ink : (palette.hue[palette.hues(term)] ?? palette.ink);
  return figure.parts.map(({ d, paint }) => ({
    d,
    at,
    angle,
    scale: 0.72,
    fill: paint === "solid" ? fill : paint === "paper" ? palette.surface : undefined,
    stroke: paint === "mark" ? palette.surface : edge,
  }));
}

const STATE_DASH: Readonly<Record<PositionedInterval["interval"]["state"], readonly number[] | undefined>> = {
  up: [],
  paused: [2, 6],
  down: undefined,
};

/** Shortest part of a replica's line, in CSS pixels, that gets a text about the replica's state. */
const MIN_LENGTH_FOR_STATE = 60;

function drawLifelineInterval(
  strokes: Strokes,
  labels: DiagramLabel[],
  { interval, from, to }: PositionedInterval,
  palette: DiagramPalette,
  isLit: boolean,
): void {
  const { state, role, term } = interval;
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  // If an interval began before the visible part, its text is at the beginning of the visible part.
  const beside =
    from.y === to.y ? { x: Math.max(0, from.x) + 6, y: from.y - 10 } : { x: from.x + 9, y: Math.max(0, from.y) + 14 };
  const dash = STATE_DASH[state];
  if (state !== "up" && length > MIN_LENGTH_FOR_STATE) {
    labels.push({ text: state, at: beside, anchor: "start", colour: palette.ink2, isStrong: false });
  }
  if (dash === undefined) return;
  const width = (role === "leader" ? 7 : role === "follower" ? 3 : 5) + (isLit ? 2 : 0);
  const colour = state === "paused" ? palette.ink2 : term === 0 ? palette.lineStrong : termColour(palette, term);
  const isCandidate = state === "up" && (role === "candidate" || role === "preCandidate");
  strokes.of(colour, width, isCandidate ? [6, 3] : dash).push(from.x, from.y, to.x, to.y);
  if (state !== "up" || length <= MIN_LENGTH_FOR_STATE || term === 0) return;
  const word = role === "leader" ? `leader ${term}` : role === "follower" ? `${term}` : `candidate ${term}`;
  labels.push({ text: word, at: beside, anchor: "start", colour: palette.ink2, isStrong: role === "leader" });
}

/** Length of a dot in CSS pixels. Browsers may not draw a line with the length 0, even with round ends. */
const DOT_LENGTH = 0.01;

function dot(segments: number[], { x, y }: Point): void {
  segments.push(x, y, x + DOT_LENGTH, y);
}

/** Diameters in CSS pixels of the discs that form an event. The first two are the ring around a highlighted event. */
const EVENT = { litEdge: 17, litGround: 12.5, edge: 8, centre: 4 };

function drawEvent(
  strokes: Strokes,
  figures: DiagramShape[],
  planned: PositionedEvent,
  palette: DiagramPalette,
  opacity: number,
  isLit: boolean,
): void {
  const { event, point } = planned;
  if (isLit) {
    dot(strokes.of(palette.ink, EVENT.litEdge, [], 1, 1), point);
    dot(strokes.of(palette.surface, EVENT.litGround, [], 1, 2), point);
  }
  if (event.id > 0) {
    dot(strokes.of(palette.ink, EVENT.edge, [], opacity, 3), point);
    dot(strokes.of(palette.surface, EVENT.centre, [], opacity, 4), point);
  } else if (opacity === 1) {
    // Commands are diamonds, to set them apart from other events.
    figures.push({
      d: "M0-8L8 0L0 8L-8 0Z",
      at: point,
      angle: 0,
      scale: 1,
      fill: palette.ink,
      stroke: palette.surface,
    });
  }
}

/** Names the controller's decisions on the side of its line that has no arrows, if there is space on that side. */
function decisionLabels({ direction, events }: SpacetimeLayout, palette: DiagramPalette): readonly DiagramLabel[] {
  return events.flatMap(({ event, point: { x, y } }): readonly DiagramLabel[] => {
    const text = event.actor === CONTROLLER ? labelDecisions(event) : "";
    if (text === "") return [];
    const look = { text, colour: palette.ink, isStrong: true };
    if (direction === "down") return [{ ...look, at: { x: x + 11, y: y + 4 }, anchor: "start" }];
    // An in-sync change follows its cause closely, so their labels point away from each other.
    const isCause = event.facts.some(({ fact }) => fact.kind === "declaredDown" || fact.kind === "declaredUp");
    return [{ ...look, at: { x, y: y - 11 }, anchor: isCause ? "end" : "start" }];
  });
}

function hasRoom(
  { direction }: SpacetimeLayout,
  { from, to }: PositionedArrow,
  room: typeof MIN_SIZE_FOR_SHAPE,
): boolean {
  const [dx, dy] = [Math.abs(to.x - from.x), Math.abs(to.y - from.y)];
  return Math.hypot(dx, dy) > room.length && (direction === "right" ? dx : dy) > room.along;
}

/** Pings cross many lines, where their shapes would hide other messages unless the diagram is zoomed in. */
function minSizeForShape({ arrow: { message } }: PositionedArrow): typeof MIN_SIZE_FOR_SHAPE {
  return message.shape === "ping" || message.shape === "pingReply" ? MIN_SIZE_FOR_NAME : MIN_SIZE_FOR_SHAPE;
}

/** The letter and the name beside the arrow of a message. */
function arrowLabels(
  { arrow, from, to }: PositionedArrow,
  palette: DiagramPalette,
  isBold: boolean,
  hasName: boolean,
): readonly DiagramLabel[] {
  const { name, letter } = MESSAGE_GLYPHS[arrow.message.shape];
  const place = (share: number, dx: number, dy: number) => ({
    x: from.x + (to.x - from.x) * share + dx,
    y: from.y + (to.y - from.y) * share + dy,
  });
  const plain = { colour: palette.ink, isStrong: isBold };
  return [
    ...(letter === undefined
      ? []
      : [{ ...plain, text: letter, at: place(0.5, 0, 4.5), anchor: "middle" as const, isStrong: true }]),
    ...(hasName ? [{ ...plain, text: name, at: place(0.32, 8, -4), anchor: "start" as const, hasTwoSides: true }] : []),
  ];
}

/** Determines the level of detail: sparse arrows get shapes and names, while dense ones are plain lines. */
type Density = "sparse" | "usual" | "dense";

function densityOf({ length }: SpacetimeLayout["arrows"]): Density {
  if (length <= MAX_ARROWS_WITH_SHAPES) return "sparse";
  return length <= MAX_ARROWS_WITH_HEADS ? "usual" : "dense";
}

/** Remembers positions that are already used, so that only the first of several elements at one position is drawn. */
class OccupiedPositions {
  readonly #taken = new Set<number>();

  /** True for the first arrow with this sender and receiver that begins here, within a pixel or two. */
  isNew({ direction }: SpacetimeLayout, { arrow, from }: PositionedArrow): boolean {
    const { message, drawnFraction } = arrow;
    const along = Math.round((direction === "right" ? from.x : from.y) / GRID) + 1_000;
    return this.#take(((along * 256 + message.from) * 256 + message.to) * 2 + (drawnFraction < 1 ? 1 : 0));
  }

  /** True for the first event at this position of a line, within a few pixels. */
  isNewEvent({ direction }: SpacetimeLayout, { event, point }: PositionedEvent): boolean {
    const along = Math.round((direction === "right" ? point.x : point.y) / (2 * GRID)) + 1_000;
    return this.#take(-(along * 256 + (event.actor ?? 0)));
  }

  #take(place: number): boolean {
    const isNew = !this.#taken.has(place);
    this.#taken.add(place);
    return isNew;
  }
}

/** Computes the lines, shapes and labels for the visible part of the space-time diagram. */
export function buildDisplayList(
  plan: SpacetimeLayout,
  palette: DiagramPalette,
  emphasis: DiagramHighlights,
): DisplayList {
  const { past, message, event: lit, replica } = emphasis;
  const strokes = new Strokes();
  const figures: DiagramShape[] = [];
  const labels = [...decisionLabels(plan, palette)];
  for (const { from, to } of plan.clientLines) strokes.of(palette.lineStrong, 1).push(from.x, from.y, to.x, to.y);
  for (const stretch of plan.intervals)
    drawLifelineInterval(strokes, labels, stretch, palette, stretch.interval.address === replica);
  const density = densityOf(plan.arrows);
  const places = new OccupiedPositions();
  for (const planned of plan.arrows) {
    const { id } = planned.arrow.message;
    const isPart = past === undefined || past.messages.has(id);
    const isBold = id === message || (past !== undefined && isPart);
    if (density === "dense" && !isBold && !places.isNew(plan, planned)) continue;
    drawArrow(strokes, planned, palette, { opacity: isPart || id === message ? 1 : FAINT, isBold, density });
    if (!isPart || !((density === "sparse" && hasRoom(plan, planned, minSizeForShape(planned))) || isBold)) continue;
    figures.push(...shapeFigures(planned, palette));
    labels.push(...arrowLabels(planned, palette, isBold, isBold || hasRoom(plan, planned, MIN_SIZE_FOR_NAME)));
  }
  for (const planned of plan.events) {
    const isPart = past === undefined || past.events.has(planned.event.id);
    const isLit = planned.event.id === lit || (past !== undefined && isPart);
    if (density === "dense" && !isLit && planned.event.id > 0 && !places.isNewEvent(plan, planned)) continue;
    drawEvent(strokes, figures, planned, palette, isPart ? 1 : FAINT, isLit);
  }
  return { strokes: strokes.all, figures, labels: resolveLabelOverlaps(labels) };
}
