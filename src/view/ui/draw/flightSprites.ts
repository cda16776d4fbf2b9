/**
 * Small pictures of messages, which are drawn once and then copied. Without a GPU, drawing the shapes of two hundred
 * messages again takes a quarter of each frame's time, and copying them only a fraction of that. A picture contains the
 * shape, its letter and, if there is room, its tail.
 */
import type { FlightFrame } from "../../../model/protocol/frame.ts";
import type { Point } from "../../layout/geometry.ts";
import { entryHalf, entryParts, MOST_ENTRY_SQUARES, SHAPES } from "./messageShapes.ts";
import type { Palette } from "./palette.ts";
import { canvasPath } from "./surface.ts";

/** Length and width in CSS pixels of the line from a message back towards its sender. */
export const TAIL = { length: 24, width: 2.5 };
const LINE_WIDTH = 2.2;
/**
 * Number of directions for which there are separate pictures. At the end of a tail, two neighbouring directions differ
 * by half a pixel.
 */
const HEADING_STEPS = 128;
/**
 * Limit of stored pictures; when it is exceeded, all are drawn again. Nine replicas in one term need about three
 * hundred.
 */
const MOST_SPRITES = 800;

/** Colours and sizes on which all pictures depend. */
interface SpriteStyle {
  readonly palette: Palette;
  /** Factor for the size of a shape, relative to its path data. */
  readonly scale: number;
  /** Pixels of the screen for each CSS pixel. */
  readonly resolution: number;
}

/** A picture, and the place of the message's centre in it, in pixels of the screen. */
interface FlightSprite {
  readonly image: HTMLCanvasElement;
  readonly centre: Point;
}

/** Distance in CSS pixels from the centre of a message to the start of its tail. */
export function halfOf(flight: FlightFrame, scale: number): number {
  return (flight.shape === "entries" ? entryHalf(flight.entries) : SHAPES[flight.shape].half) * scale;
}

/** A message with its colour number. */
export interface HuedFlight {
  readonly flight: FlightFrame;
  readonly hue: number;
}

function tailColour({ flight, hue }: HuedFlight, palette: Palette): string {
  return SHAPES[flight.shape].neutral ? palette.ink2 : (palette.edge[hue] ?? palette.ink);
}

/** Draws and stores the pictures of messages. */
export class FlightSprites {
  readonly #sprites = new Map<string, FlightSprite>();
  readonly #owner: Document;
  #style: SpriteStyle | undefined;

  constructor(owner: Document) {
    this.#owner = owner;
  }

  /** The picture of a message with or without its tail; undefined when the browser cannot draw one. */
  of(hued: HuedFlight, heading: Point, withTail: boolean, style: SpriteStyle): FlightSprite | undefined {
    const { flight, hue } = hued;
    this.#wear(style);
    const angle = Math.round((Math.atan2(heading.y, heading.x) / (2 * Math.PI)) * HEADING_STEPS);
    const squares = flight.shape === "entries" ? Math.min(flight.entries, MOST_ENTRY_SQUARES) : 0;
    const turned = withTail || SHAPES[flight.shape].turns ? angle : 0;
    const key = `${flight.shape} ${squares} ${hue} ${turned} ${withTail}`;
    const known = this.#sprites.get(key);
    if (known !== undefined) return known;
    if (this.#sprites.size >= MOST_SPRITES) this.#sprites.clear();
    const made = this.#make(hued, (turned / HEADING_STEPS) * 2 * Math.PI, withTail, style);
    if (made !== undefined) this.#sprites.set(key, made);
    return made;
  }

  #wear(style: SpriteStyle): void {
    const worn = this.#style;
    const isSame =
      worn?.palette === style.palette && worn.scale === style.scale && worn.resolution === style.resolution;
    if (!isSame) this.#sprites.clear();
    this.#style = style;
  }

  #make(hued: HuedFlight, angle: number, withTail: boolean, style: SpriteStyle): FlightSprite | undefined {
    const { palette, scale, resolution } = style;
    const half = halfOf(hued.flight, scale);
    const tail = withTail ? TAIL.length * scale : 0;
    // The corners of a shape extend beyond its nominal size by a third at most, and by the width of its outline.
    const body = half * 1.35 + LINE_WIDTH * scale + 1;
    const heading = { x: Math.cos(angle), y: Math.sin(angle) };
    // Empty pixels take time to copy too, so the picture is longer only on the side of the tail.
    const reach = (behind: number) => Math.ceil(Math.max(body, behind * (half + tail) + TAIL.width) * resolution);
    const centre = { x: reach(heading.x), y: reach(heading.y) };
    const image = this.#owner.createElement("canvas");
    image.width = centre.x + reach(-heading.x);
    image.height = centre.y + reach(-heading.y);
    const context = image.getContext("2d");
    if (context === null) return undefined;
    context.setTransform(resolution, 0, 0, resolution, centre.x, centre.y);
    context.lineCap = "round";
    context.lineJoin = "round";
    if (withTail) strokeTail(context, heading, half, tail, hued, palette);
    drawShape(context, hued, angle, style);
    return { image, centre };
  }
}

function drawShape(
  context: CanvasRenderingContext2D,
  { flight, hue }: HuedFlight,
  angle: number,
  style: SpriteStyle,
): void {
  const { palette, scale } = style;
  const figure = SHAPES[flight.shape];
  const worn = figure.neutral ? 0 : hue;
  const fills = { solid: palette.hue[worn] ?? palette.ink, paper: palette.surface };
  context.save();
  context.scale(scale, scale);
  if (figure.turns) context.rotate(angle);
  for (const { d, paint } of flight.shape === "entries" ? entryParts(flight.entries) : figure.parts) {
    if (paint === "solid" || paint === "paper") {
      context.fillStyle = fills[paint];
      context.fill(canvasPath(d));
    }
    context.strokeStyle =
      paint === "mark" ? (palette.on[worn] ?? palette.surface) : (palette.edge[worn] ?? palette.ink);
    context.lineWidth = paint === "solid" ? 1 : LINE_WIDTH;
    context.stroke(canvasPath(d));
  }
  context.restore();
  if (figure.letter === undefined) return;
  // Text is never smaller than the smallest type size of the page.
  context.font = `700 13px ${palette.font}`;
  context.textAlign = "center";
  context.textBaseline = "middle";
  context.fillStyle = palette.ink;
  context.fillText(figure.letter, 0, 1);
}

/** Draws `length` CSS pixels of the tail behind a message that moves in the direction `heading`. */
export function strokeTail(
  context: CanvasRenderingContext2D,
  heading: Point,
  half: number,
  length: number,
  hued: HuedFlight,
  palette: Palette,
): void {
  context.strokeStyle = tailColour(hued, palette);
  context.lineWidth = TAIL.width;
  context.beginPath();
  context.moveTo(-heading.x * half, -heading.y * half);
  context.lineTo(-heading.x * (half + length), -heading.y * (half + length));
  context.stroke();
}
