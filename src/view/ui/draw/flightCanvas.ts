/**
 * Draws the messages that are on their way, on one canvas. Each has its shape, the colour of its term, and a tail
 * towards its sender. Its position depends on virtual time. A lost message bursts where it was lost, for 260 ms of real
 * time. The canvas is drawn again only when something on it has changed.
 */
import { isClient } from "../../../base/ids.ts";
import type { FlightFrame, Frame } from "../../../model/protocol/frame.ts";
import { burstShare, type FlightPlace, flightPlace, isUnderWay } from "../../layout/flights.ts";
import type { Point } from "../../layout/geometry.ts";
import type { LinkPath } from "../../layout/linkPaths.ts";
import { linkName, type StageLayout } from "../../layout/stageLayout.ts";
import type { StageSizes } from "../../layout/stageSizes.ts";
import { captionOf } from "./caption.ts";
import { FlightSprites, type HuedFlight, halfOf, strokeTail, TAIL } from "./flightSprites.ts";
import { hueOf, type TermHues } from "./hues.ts";
import { burstPath, mostUncounted } from "./messageShapes.ts";
import type { Palette } from "./palette.ts";
import { canvasPath, fitCanvas } from "./surface.ts";
import { flightHue } from "./writerHues.ts";

/** The picture in which messages move: the stage, or the row of one shard. */
export interface FlightField extends Pick<StageLayout, "size" | "isCrowd" | "links" | "wall" | "pathBetween"> {
  readonly sizes: Pick<StageSizes, "isTerse" | "messageScale">;
}

interface FlightOptions {
  readonly palette: Palette;
  /** The colours of the terms. Absent: the usual ones. */
  readonly hues?: TermHues;
  /** True when messages are too quick to follow. Links then show numbers, and this canvas stays empty. */
  readonly tooQuick: boolean;
  /** True when nothing may be animated. A burst is then a still mark. */
  readonly isStill: boolean;
  /** Id of the selected message, which gets a ring. */
  readonly chosen: number | undefined;
  /** Pixels of the screen for each CSS pixel, including the zoom. */
  readonly resolution: number;
}

interface PlacedFlight extends HuedFlight {
  readonly place: FlightPlace;
  readonly path: LinkPath;
}

/** Factor by which the burst of a lost message lasts longer when nothing may be animated. */
const STILL_FACTOR = 4;
/** Progress, from 0 to 1, at which a burst is drawn when nothing may be animated. */
const STILL_SHARE = 0.55;
const MOST_BURSTS = 200;
const RING_RADIUS = 17;
const BURST_STEPS = 12;
/** Distance in CSS pixels around a message with entries, within which no heartbeat of its link is drawn. */
const CLEARANCE = 28;

/** Draws all messages under way on one canvas. */
export class FlightCanvas {
  readonly #canvas: HTMLCanvasElement;
  readonly #context: CanvasRenderingContext2D | null;
  /** Lost messages, which are kept while their bursts are visible. */
  readonly #bursts = new Map<number, PlacedFlight>();
  readonly #sprites: FlightSprites;
  #isBlank = true;
  #drawn = "";
  #palette: Palette | undefined;
  #hues: TermHues = hueOf;
  #runId = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    this.#context = canvas.getContext("2d");
    this.#sprites = new FlightSprites(canvas.ownerDocument);
  }

  /** Draws the messages of a frame, unless the picture would stay the same. */
  draw(frame: Frame, layout: FlightField, options: FlightOptions): void {
    const context = this.#context;
    if (context === null) return;
    if (frame.runId !== this.#runId) this.#bursts.clear();
    this.#runId = frame.runId;
    const { tooQuick, palette, resolution, chosen } = options;
    const resized = fitCanvas(this.#canvas, layout.size, resolution);
    if (palette !== this.#palette) this.#drawn = "";
    this.#palette = palette;
    this.#hues = options.hues ?? hueOf;
    const moved = this.#moveBursts(frame, layout);
    const flights = tooQuick ? [] : frame.flights.filter((flight) => isUnderWay(flight, frame.virtualNow));
    this.#collectBursts(frame, layout, options);
    const isEmpty = flights.length === 0 && this.#bursts.size === 0;
    const state = [frame.virtualNow, flights.length, this.#bursts.size, !layout.wall, chosen].join();
    if (!resized && !moved && (isEmpty ? this.#isBlank : state === this.#drawn)) return;
    this.#drawn = state;
    this.#isBlank = isEmpty;
    context.setTransform(resolution, 0, 0, resolution, 0, 0);
    context.clearRect(0, 0, layout.size.width, layout.size.height);
    context.lineCap = "round";
    context.lineJoin = "round";
    this.#drawFlights(context, flights, frame, layout, options);
    for (const burst of this.#bursts.values()) this.#drawBurst(context, burst, frame, layout, options);
  }

  /**
   * Moves bursts along with their links, and returns true if one has moved. When only a wall has gone, a burst stays at
   * the place of the wall.
   */
  #moveBursts(frame: Frame, layout: FlightField): boolean {
    let hasMoved = false;
    for (const [id, { flight, path: before }] of this.#bursts) {
      const path = layout.pathBetween(flight.from, flight.to);
      if (path !== undefined && isSamePoint(path.a, before.a) && isSamePoint(path.b, before.b)) continue;
      if (path === undefined) this.#bursts.delete(id);
      else this.#bursts.set(id, placed(flight, path, frame, this.#hues));
      hasMoved = true;
    }
    return hasMoved;
  }

  #collectBursts(frame: Frame, layout: FlightField, { tooQuick, isStill }: FlightOptions): void {
    const longest = isStill ? STILL_FACTOR : 1;
    const isVisible = ({ lostAt }: FlightFrame) => {
      const share = lostAt === undefined ? -1 : burstShare(lostAt, frame.virtualNow, frame.playbackRate);
      return share >= 0 && share < longest;
    };
    for (const [id, { flight }] of this.#bursts) if (!isVisible(flight)) this.#bursts.delete(id);
    for (const flight of tooQuick ? [] : frame.flights) {
      if (this.#bursts.size >= MOST_BURSTS || this.#bursts.has(flight.id) || !isVisible(flight)) continue;
      const path = layout.pathBetween(flight.from, flight.to);
      if (path !== undefined) this.#bursts.set(flight.id, placed(flight, path, frame, this.#hues));
    }
  }

  #drawFlights(
    context: CanvasRenderingContext2D,
    flights: readonly FlightFrame[],
    frame: Frame,
    layout: FlightField,
    options: FlightOptions,
  ): void {
    const { palette } = options;
    const drawnWays = new Set(layout.links.map((link) => linkName(link.from, link.to)));
    const all: PlacedFlight[] = [];
    for (const flight of flights) {
      const { from, to } = flight;
      const path = layout.pathBetween(from, to);
      if (path === undefined) continue;
      all.push(placed(flight, path, frame, this.#hues));
      const key = linkName(from, to);
      if (layout.isCrowd || drawnWays.has(key) || !(isClient(from) || isClient(to))) continue;
      // When a client talks to a replica that is not beside it, the line between them is drawn only during the message.
      drawnWays.add(key);
      drawWay(context, path, palette);
    }
    for (const one of clearOfEntries(all, layout.sizes.messageScale)) this.#drawFlight(context, one, layout, options);
    const chosen = all.find(({ flight }) => flight.id === options.chosen);
    if (chosen !== undefined) drawRing(context, chosen.place, palette.ink);
    const caption = captionOf(frame);
    const captioned = all.find(({ flight }) => flight.id === caption?.flightId);
    if (caption === undefined || captioned === undefined) return;
    const { x, y, heading } = captioned.place;
    const { sentAt, deliverAt } = captioned.flight;
    // The text is on the longer part of the path; over the nearer replica it would be unreadable.
    const isLate = frame.virtualNow - sentAt > (deliverAt - sentAt) / 2;
    const isLeft = layout.sizes.isTerse ? x > layout.size.width / 2 + 40 : isLate === heading.x > 0;
    context.textAlign = isLeft ? "right" : "left";
    label(context, caption.text, x + (isLeft ? -18 : 18), y, palette);
  }

  /** Draws one message: a prepared picture, aligned with the pixels of the screen, and the visible part of its tail. */
  #drawFlight(
    context: CanvasRenderingContext2D,
    one: PlacedFlight,
    { sizes: { messageScale: scale } }: FlightField,
    { palette, resolution }: FlightOptions,
  ): void {
    const { flight, place } = one;
    const half = halfOf(flight, scale);
    const room = place.room - half;
    const hasWholeTail = room >= TAIL.length * scale;
    if (!hasWholeTail && room > 2) {
      context.setTransform(resolution, 0, 0, resolution, place.x * resolution, place.y * resolution);
      strokeTail(context, place.heading, half, room, one, palette);
    }
    context.setTransform(1, 0, 0, 1, 0, 0);
    const sprite = this.#sprites.of(one, place.heading, hasWholeTail, { palette, scale, resolution });
    if (sprite !== undefined) {
      const left = Math.round(place.x * resolution) - sprite.centre.x;
      context.drawImage(sprite.image, left, Math.round(place.y * resolution) - sprite.centre.y);
    }
    context.setTransform(resolution, 0, 0, resolution, 0, 0);
    if (flight.entries <= mostUncounted(flight.shape)) return;
    context.textAlign = "center";
    label(context, `×${flight.entries}`, place.x, place.y - 17, palette);
  }

  #drawBurst(
    context: CanvasRenderingContext2D,
    { flight, hue, place: { x, y, heading } }: PlacedFlight,
    frame: Frame,
    { sizes: { messageScale } }: FlightField,
    { palette, isStill }: FlightOptions,
  ): void {
    const share = burstShare(flight.lostAt ?? 0, frame.virtualNow, frame.playbackRate);
    const isMark = isStill || !frame.playing;
    const opened = isMark ? STILL_SHARE : Math.round(share * BURST_STEPS) / BURST_STEPS;
    context.save();
    context.translate(x, y);
    context.scale(messageScale, messageScale);
    context.strokeStyle = palette.edge[hue] ?? palette.ink;
    context.lineWidth = TAIL.width;
    context.globalAlpha = isMark ? 1 : Math.max(0.25, 1 - opened * 0.75);
    context.stroke(canvasPath(burstPath(opened)));
    context.beginPath();
    context.moveTo(-heading.x * 13, -heading.y * 13);
    context.lineTo(-heading.x * (13 + TAIL.length), -heading.y * (13 + TAIL.length));
    context.stroke();
    context.restore();
  }
}

function placed(flight: FlightFrame, path: LinkPath, { virtualNow, config }: Frame, hues: TermHues): PlacedFlight {
  return { flight, path, hue: flightHue(flight, config.cluster, hues), place: flightPlace(path, flight, virtualNow) };
}

/** The messages without each heartbeat that would cover the entries before or behind it on its link. */
function clearOfEntries(all: readonly PlacedFlight[], scale: number): readonly PlacedFlight[] {
  const entries = all.filter(({ flight }) => flight.shape === "entries");
  const covers = ({ flight, place }: PlacedFlight, other: PlacedFlight) =>
    other.flight.to === flight.to &&
    other.flight.from === flight.from &&
    Math.hypot(place.x - other.place.x, place.y - other.place.y) < CLEARANCE * scale;
  return all.filter((one) => one.flight.shape !== "heartbeat" || !entries.some((other) => covers(one, other)));
}

function isSamePoint(one: Point, other: Point): boolean {
  return one.x === other.x && one.y === other.y;
}

function drawWay(context: CanvasRenderingContext2D, { a, b, control }: LinkPath, palette: Palette): void {
  context.strokeStyle = palette.lineStrong;
  context.lineWidth = 1;
  context.beginPath();
  context.moveTo(a.x, a.y);
  if (control === undefined) context.lineTo(b.x, b.y);
  else context.quadraticCurveTo(control.x, control.y, b.x, b.y);
  context.stroke();
}

function drawRing(context: CanvasRenderingContext2D, { x, y }: FlightPlace, ink: string): void {
  context.strokeStyle = ink;
  context.lineWidth = 2;
  context.beginPath();
  context.arc(x, y, RING_RADIUS, 0, 2 * Math.PI);
  context.stroke();
}

/** Draws a text beside a message so that it is readable over a link. */
function label(context: CanvasRenderingContext2D, text: string, x: number, y: number, palette: Palette): void {
  context.font = `600 13px ${palette.font}`;
  context.textBaseline = "middle";
  context.lineWidth = 5;
  context.strokeStyle = palette.surface;
  context.strokeText(text, x, y);
  context.fillStyle = palette.ink;
  context.fillText(text, x, y);
}
