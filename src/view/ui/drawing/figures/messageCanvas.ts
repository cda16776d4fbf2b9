/**
 * Draws in-flight messages on a canvas, each with its shape, term colour and a tail towards its sender. A lost message
 * bursts where it was dropped. The canvas is only repainted when something changes, and in slow motion not before a
 * message has moved by a pixel.
 */
import { isClient } from "../../../../base/ids.ts";
import type { Frame, MessageFrame } from "../../../../model/protocol/frame.ts";
import type { Point } from "../../../layout/geometry.ts";
import { type LinkPath, linkPathLength } from "../../../layout/network/linkPaths.ts";
import {
  burstProgress,
  isInFlight,
  locateMessage,
  type MessagePosition,
} from "../../../layout/network/messagePositions.ts";
import { type StageLayout, undirectedLinkKey } from "../../../layout/stage/stageLayout.ts";
import type { StageSizes } from "../../../layout/stage/stageSizes.ts";
import { canvasPath, fitCanvas } from "./canvasSurface.ts";
import { messageHue } from "./coordinatorHues.ts";
import { decidingVoteCaption } from "./decidingVote.ts";
import { burstPath, countLabelThreshold } from "./messageShapes.ts";
import { type ColouredMessage, MessageSprites, messageRadius, strokeTail, TAIL } from "./messageSprites.ts";
import type { Palette } from "./palette.ts";
import { defaultTermHue, type TermHues } from "./termHues.ts";

/** The picture in which messages move: the stage, or the row of one shard. */
export interface MessageArea
  extends Pick<StageLayout, "size" | "hasClientColumns" | "links" | "partitionBoundary" | "pathBetween"> {
  readonly sizes: Pick<StageSizes, "isTerse" | "messageScale">;
}

export interface DrawOptions {
  readonly palette: Palette;
  /** The colours of the terms. Absent: the usual ones. */
  readonly hues?: TermHues;
  /** True when messages are too quick to follow. Links then show numbers, and this canvas stays empty. */
  readonly isTooFast: boolean;
  /** True for reduced motion, where a burst is a static mark. */
  readonly reducesMotion: boolean;
  /** Id of the selected message, which gets a ring. */
  readonly selectedId: number | undefined;
  /** The messages, by id, that a label stands in for. */
  readonly labelledMessages?: ReadonlyMap<number, unknown> | undefined;
  /** Pixels of the screen for each CSS pixel, including the zoom. */
  readonly resolution: number;
}

interface PlacedMessage extends ColouredMessage {
  readonly position: MessagePosition;
  readonly path: LinkPath;
}

/** How much longer a burst stays visible with reduced motion. */
const STATIC_BURST_FACTOR = 4;
const STATIC_BURST_PROGRESS = 0.55;
const MAX_BURSTS = 200;
const RING_RADIUS = 17;
const BURST_STEPS = 12;
/** Distance in CSS pixels around a message with entries, within which no heartbeat of its link is drawn. */
const CLEARANCE = 28;
/** The longest real time in milliseconds by which a playing canvas may trail the run, which is two frames at 60 Hz. */
const MAX_REPAINT_DELAY_MS = 40;

/** What was last painted. `topSpeed` is its fastest message's speed, in CSS pixels per virtual microsecond. */
interface LastPaint {
  readonly at: number;
  readonly layout: MessageArea;
  readonly selectedId: number | undefined;
  readonly topSpeed: number;
}

export class MessageCanvas {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D | null;
  /** Lost messages, which are kept while their bursts are visible. */
  readonly #bursts = new Map<number, PlacedMessage>();
  readonly #sprites: MessageSprites;
  #isBlank = true;
  #drawnKey = "";
  #lastPaint: LastPaint | undefined;
  #palette: Palette | undefined;
  #hues: TermHues = defaultTermHue;
  #runId = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d");
    this.#sprites = new MessageSprites(canvas.ownerDocument);
  }

  /** Draws the messages of a frame, unless the picture would stay the same. */
  draw(frame: Frame, layout: MessageArea, options: DrawOptions): void {
    const context = this.#context;
    if (context === null) return;
    if (frame.runId !== this.#runId) this.#bursts.clear();
    if (frame.runId !== this.#runId || options.palette !== this.#palette) this.#lastPaint = undefined;
    this.#runId = frame.runId;
    const { isTooFast, palette, resolution, selectedId, labelledMessages } = options;
    const wasResized = fitCanvas(this.#canvas, layout.size, resolution);
    if (palette !== this.#palette) this.#drawnKey = "";
    this.#palette = palette;
    this.#hues = options.hues ?? defaultTermHue;
    const haveBurstsMoved = this.#moveBursts(frame, layout);
    const rest = labelledMessages?.size
      ? { ...frame, flights: frame.flights.filter(({ id }) => !labelledMessages.has(id)) }
      : frame;
    const flights = isTooFast ? [] : rest.flights.filter((flight) => isInFlight(flight, frame.virtualNow));
    this.#collectBursts(rest, layout, options);
    const isEmpty = flights.length === 0 && this.#bursts.size === 0;
    const state = [frame.virtualNow, flights.length, this.#bursts.size, !layout.partitionBoundary, selectedId].join();
    if (
      !wasResized &&
      !haveBurstsMoved &&
      (isEmpty ? this.#isBlank : state === this.#drawnKey && this.#lastPaint?.layout === layout)
    )
      return;
    const isMotionOnly = !wasResized && !haveBurstsMoved && !isEmpty && !this.#isBlank && this.#bursts.size === 0;
    if (isMotionOnly && this.#isWithinPixel(frame, flights, layout, options)) return;
    this.#lastPaint = { at: frame.virtualNow, layout, selectedId, topSpeed: findTopSpeed(flights, layout) };
    this.#drawnKey = state;
    this.#isBlank = isEmpty;
    context.setTransform(resolution, 0, 0, resolution, 0, 0);
    context.clearRect(0, 0, layout.size.width, layout.size.height);
    context.lineCap = "round";
    context.lineJoin = "round";
    this.#drawFlights(context, flights, frame, layout, options);
    for (const burst of this.#bursts.values()) this.#drawBurst(context, burst, frame, layout, options);
  }

  /** True during playback if no message has moved by a whole device pixel since the last painting. */
  #isWithinPixel(frame: Frame, flights: readonly MessageFrame[], layout: MessageArea, options: DrawOptions): boolean {
    const lastPaint = this.#lastPaint;
    if (!frame.isPlaying || lastPaint?.layout !== layout || lastPaint.selectedId !== options.selectedId) return false;
    const elapsed = frame.virtualNow - lastPaint.at;
    if (elapsed <= 0 || elapsed / 1_000 / frame.playbackRate > MAX_REPAINT_DELAY_MS) return false;
    const newFlights = flights.filter(({ sentAt }) => sentAt > lastPaint.at);
    return Math.max(lastPaint.topSpeed, findTopSpeed(newFlights, layout)) * elapsed * options.resolution < 1;
  }

  /** Moves bursts with their links, and returns whether any moved. A burst stays put when its partition heals. */
  #moveBursts(frame: Frame, layout: MessageArea): boolean {
    let hasMoved = false;
    for (const [id, { flight, path: oldPath }] of this.#bursts) {
      const path = layout.pathBetween(flight.from, flight.to);
      if (path !== undefined && isSamePoint(path.a, oldPath.a) && isSamePoint(path.b, oldPath.b)) continue;
      if (path === undefined) this.#bursts.delete(id);
      else this.#bursts.set(id, placeMessage(flight, path, frame, this.#hues));
      hasMoved = true;
    }
    return hasMoved;
  }

  #collectBursts(frame: Frame, layout: MessageArea, { isTooFast, reducesMotion }: DrawOptions): void {
    const longest = reducesMotion ? STATIC_BURST_FACTOR : 1;
    const isVisible = ({ lostAt }: MessageFrame) => {
      const progress = lostAt === undefined ? -1 : burstProgress(lostAt, frame.virtualNow, frame.playbackRate);
      return progress >= 0 && progress < longest;
    };
    for (const [id, { flight }] of this.#bursts) if (!isVisible(flight)) this.#bursts.delete(id);
    for (const flight of isTooFast ? [] : frame.flights) {
      if (this.#bursts.size >= MAX_BURSTS || this.#bursts.has(flight.id) || !isVisible(flight)) continue;
      const path = layout.pathBetween(flight.from, flight.to);
      if (path !== undefined) this.#bursts.set(flight.id, placeMessage(flight, path, frame, this.#hues));
    }
  }

  #drawFlights(
    context: CanvasRenderingContext2D,
    flights: readonly MessageFrame[],
    frame: Frame,
    layout: MessageArea,
    options: DrawOptions,
  ): void {
    const { palette } = options;
    const drawnLinkKeys = new Set(layout.links.map((link) => undirectedLinkKey(link.from, link.to)));
    const messages: PlacedMessage[] = [];
    for (const flight of flights) {
      const { from, to } = flight;
      const path = layout.pathBetween(from, to);
      if (path === undefined) continue;
      messages.push(placeMessage(flight, path, frame, this.#hues));
      if (layout.hasClientColumns || !(isClient(from) || isClient(to))) continue;
      const key = undirectedLinkKey(from, to);
      if (drawnLinkKeys.has(key)) continue;
      // When a client talks to a replica that is not beside it, the line between them is drawn only during the message.
      drawnLinkKeys.add(key);
      drawTemporaryLink(context, path, palette);
    }
    const { resolution } = options;
    context.setTransform(1, 0, 0, 1, 0, 0);
    for (const message of omitOverlappingHeartbeats(messages, layout.sizes.messageScale))
      this.#drawFlight(context, message, layout, options);
    context.setTransform(resolution, 0, 0, resolution, 0, 0);
    const selected = messages.find(({ flight }) => flight.id === options.selectedId);
    if (selected !== undefined) drawRing(context, selected.position, palette.ink);
    const caption = decidingVoteCaption(frame);
    const captionedMessage = messages.find(({ flight }) => flight.id === caption?.flightId);
    if (caption === undefined || captionedMessage === undefined) return;
    const { x, y, heading } = captionedMessage.position;
    const { sentAt, deliverAt } = captionedMessage.flight;
    // The text is on the longer part of the path; over the nearer replica it would be unreadable.
    const isPastHalfway = frame.virtualNow - sentAt > (deliverAt - sentAt) / 2;
    const isLeft = layout.sizes.isTerse ? x > layout.size.width / 2 + 40 : isPastHalfway === heading.x > 0;
    context.textAlign = isLeft ? "right" : "left";
    drawLabel(context, caption.text, x + (isLeft ? -18 : 18), y, palette);
  }

  /**
   * Draws a message's sprite, snapped to device pixels, and the visible part of its tail. The context must have no
   * transform, and is left without one.
   */
  #drawFlight(
    context: CanvasRenderingContext2D,
    message: PlacedMessage,
    { sizes: { messageScale: scale } }: MessageArea,
    { palette, resolution }: DrawOptions,
  ): void {
    const { flight, position } = message;
    const radius = messageRadius(flight, scale);
    const tailSpace = position.travelledPx - radius;
    const hasWholeTail = tailSpace >= TAIL.length * scale;
    if (!hasWholeTail && tailSpace > 2) {
      context.setTransform(resolution, 0, 0, resolution, position.x * resolution, position.y * resolution);
      strokeTail(context, position.heading, radius, tailSpace, message, palette);
      context.setTransform(1, 0, 0, 1, 0, 0);
    }
    const sprite = this.#sprites.get(message, position.heading, hasWholeTail, { palette, scale, resolution });
    if (sprite !== undefined) {
      const left = Math.round(position.x * resolution) - sprite.centre.x;
      context.drawImage(sprite.image, left, Math.round(position.y * resolution) - sprite.centre.y);
    }
    if (flight.entryCount <= countLabelThreshold(flight.shape)) return;
    context.setTransform(resolution, 0, 0, resolution, 0, 0);
    context.textAlign = "center";
    drawLabel(context, `×${flight.entryCount}`, position.x, position.y - 17, palette);
    context.setTransform(1, 0, 0, 1, 0, 0);
  }

  #drawBurst(
    context: CanvasRenderingContext2D,
    { flight, hue, position: { x, y, heading } }: PlacedMessage,
    frame: Frame,
    { sizes: { messageScale } }: MessageArea,
    { palette, reducesMotion }: DrawOptions,
  ): void {
    const progress = burstProgress(flight.lostAt ?? 0, frame.virtualNow, frame.playbackRate);
    const isMark = reducesMotion || !frame.isPlaying;
    const burstSize = isMark ? STATIC_BURST_PROGRESS : Math.round(progress * BURST_STEPS) / BURST_STEPS;
    context.save();
    context.translate(x, y);
    context.scale(messageScale, messageScale);
    context.strokeStyle = palette.edge[hue] ?? palette.ink;
    context.lineWidth = TAIL.width;
    context.globalAlpha = isMark ? 1 : Math.max(0.25, 1 - burstSize * 0.75);
    context.stroke(canvasPath(burstPath(burstSize)));
    context.beginPath();
    context.moveTo(-heading.x * 13, -heading.y * 13);
    context.lineTo(-heading.x * (13 + TAIL.length), -heading.y * (13 + TAIL.length));
    context.stroke();
    context.restore();
  }
}

function placeMessage(
  flight: MessageFrame,
  path: LinkPath,
  { virtualNow, config }: Frame,
  hues: TermHues,
): PlacedMessage {
  return {
    flight,
    path,
    hue: messageHue(flight, config.cluster, hues),
    position: locateMessage(path, flight, virtualNow),
  };
}

/** The speed of the fastest message, in CSS pixels per virtual microsecond. */
function findTopSpeed(flights: readonly MessageFrame[], layout: MessageArea): number {
  let top = 0;
  for (const { from, to, sentAt, deliverAt } of flights) {
    const path = layout.pathBetween(from, to);
    if (path === undefined) continue;
    // A message reaches a partition line after half of its time, so it is up to twice as fast on one side.
    const length = linkPathLength(path) * (path.partitionFraction === undefined ? 1 : 2);
    top = Math.max(top, length / Math.max(1, deliverAt - sentAt));
  }
  return top;
}

/** Drops heartbeats that would cover a message carrying entries on the same link. */
function omitOverlappingHeartbeats(messages: readonly PlacedMessage[], scale: number): readonly PlacedMessage[] {
  const entries = messages.filter(({ flight }) => flight.shape === "entries");
  const overlaps = ({ flight, position }: PlacedMessage, other: PlacedMessage) =>
    other.flight.to === flight.to &&
    other.flight.from === flight.from &&
    Math.hypot(position.x - other.position.x, position.y - other.position.y) < CLEARANCE * scale;
  return messages.filter(
    (message) => message.flight.shape !== "heartbeat" || !entries.some((otherEntry) => overlaps(message, otherEntry)),
  );
}

function isSamePoint(a: Point, b: Point): boolean {
  return a.x === b.x && a.y === b.y;
}

function drawTemporaryLink(
  context: CanvasRenderingContext2D,
  { a, b, controlPoint }: LinkPath,
  palette: Palette,
): void {
  context.strokeStyle = palette.lineStrong;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(a.x, a.y);
  if (controlPoint === undefined) context.lineTo(b.x, b.y);
  else context.quadraticCurveTo(controlPoint.x, controlPoint.y, b.x, b.y);
  context.stroke();
}

function drawRing(context: CanvasRenderingContext2D, { x, y }: MessagePosition, colour: string): void {
  context.strokeStyle = colour;
  context.lineWidth = 2;
  context.beginPath();
  context.arc(x, y, RING_RADIUS, 0, 2 * Math.PI);
  context.stroke();
}

/** Draws a text beside a message so that it is readable over a link. */
function drawLabel(context: CanvasRenderingContext2D, text: string, x: number, y: number, palette: Palette): void {
  context.font = `600 13px ${palette.font}`;
  context.textBaseline = "middle";
  context.lineWidth = 5;
  context.strokeStyle = palette.surface;
  context.strokeText(text, x, y);
  context.fillStyle = palette.ink;
  context.fillText(text, x, y);
}
