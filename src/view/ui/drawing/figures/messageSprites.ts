/**
 * Caches a sprite for each message appearance. Without a GPU, redrawing 200 message shapes takes a quarter of a frame,
 * while copying sprites takes a fraction of that.
 */
import type { MessageFrame } from "../../../../model/protocol/frame.ts";
import type { Point } from "../../../layout/geometry.ts";
import { canvasPath } from "./canvasSurface.ts";
import { entriesHalfWidth, entryParts, MAX_ENTRY_SQUARES, MESSAGE_GLYPHS } from "./messageShapes.ts";
import type { Palette } from "./palette.ts";

/** Length and width in CSS pixels of the line from a message back towards its sender. */
export const TAIL = { length: 24, width: 2.5 };
const LINE_WIDTH = 2.2;
/**
 * Number of directions for which there are separate pictures. At the end of a tail, two neighbouring directions differ
 * by half a pixel.
 */
const HEADING_STEPS = 128;
/** The cache is cleared at this size. Nine replicas in one term need about 300 sprites. */
const MAX_SPRITES = 800;

/** Colours and sizes on which all pictures depend. */
interface SpriteStyle {
  readonly palette: Palette;
  /** Factor for the size of a shape, relative to its path data. */
  readonly scale: number;
  /** Pixels of the screen for each CSS pixel. */
  readonly resolution: number;
}

/** A picture, and the place of the message's centre in it, in pixels of the screen. */
interface MessageSprite {
  readonly image: HTMLCanvasElement | ImageBitmap;
  readonly centre: Point;
}

/** Distance in CSS pixels from the centre of a message to the start of its tail. */
export function messageRadius(flight: MessageFrame, scale: number): number {
  return (
    (flight.shape === "entries" ? entriesHalfWidth(flight.entryCount) : MESSAGE_GLYPHS[flight.shape].radius) * scale
  );
}

export interface ColouredMessage {
  readonly flight: MessageFrame;
  readonly hue: number;
}

function tailColour({ flight, hue }: ColouredMessage, palette: Palette): string {
  return MESSAGE_GLYPHS[flight.shape].isNeutral ? palette.ink2 : (palette.edge[hue] ?? palette.ink);
}

const SHAPE_NUMBERS = new Map(Object.keys(MESSAGE_GLYPHS).map((shape, number) => [shape, number]));

/** Packs what distinguishes two sprites into a number, which is much faster to look up than a string. */
function spriteKey({ flight, hue }: ColouredMessage, headingStep: number, hasTail: boolean): number {
  const squares = flight.shape === "entries" ? Math.min(flight.entryCount, MAX_ENTRY_SQUARES) : 0;
  const shape = (hue * SHAPE_NUMBERS.size + (SHAPE_NUMBERS.get(flight.shape) ?? 0)) * (MAX_ENTRY_SQUARES + 1) + squares;
  return (shape * (HEADING_STEPS + 1) + headingStep + HEADING_STEPS / 2) * 2 + Number(hasTail);
}

export class MessageSprites {
  readonly #sprites = new Map<number, MessageSprite>();
  readonly #document: Document;
  #style: SpriteStyle | undefined;

  constructor(ownerDocument: Document) {
    this.#document = ownerDocument;
  }

  /** The picture of a message with or without its tail; undefined when the browser cannot draw one. */
  get(message: ColouredMessage, heading: Point, hasTail: boolean, style: SpriteStyle): MessageSprite | undefined {
    const { flight } = message;
    this.#setStyle(style);
    const angle = Math.round((Math.atan2(heading.y, heading.x) / (2 * Math.PI)) * HEADING_STEPS);
    const headingStep = hasTail || MESSAGE_GLYPHS[flight.shape].rotates ? angle : 0;
    const key = spriteKey(message, headingStep, hasTail);
    const cached = this.#sprites.get(key);
    if (cached !== undefined) return cached;
    if (this.#sprites.size >= MAX_SPRITES) this.#sprites.clear();
    const sprite = this.#render(message, (headingStep / HEADING_STEPS) * 2 * Math.PI, hasTail, style);
    if (sprite === undefined) return undefined;
    this.#sprites.set(key, sprite);
    this.#convertToBitmap(key, sprite);
    return sprite;
  }

  /** Swaps a sprite's canvas for a bitmap, because the browser takes a snapshot of a canvas each time it is drawn. */
  #convertToBitmap(key: number, sprite: MessageSprite): void {
    if (typeof createImageBitmap === "undefined") return;
    createImageBitmap(sprite.image).then(
      (image) => this.#sprites.get(key) === sprite && this.#sprites.set(key, { image, centre: sprite.centre }),
      // The canvas shows the same picture, so it stays in use.
      () => undefined,
    );
  }

  #setStyle(style: SpriteStyle): void {
    const currentStyle = this.#style;
    const isSame =
      currentStyle?.palette === style.palette &&
      currentStyle.scale === style.scale &&
      currentStyle.resolution === style.resolution;
    if (!isSame) this.#sprites.clear();
    this.#style = style;
  }

  #render(message: ColouredMessage, angle: number, hasTail: boolean, style: SpriteStyle): MessageSprite | undefined {
    const { palette, scale, resolution } = style;
    const radius = messageRadius(message.flight, scale);
    const tail = hasTail ? TAIL.length * scale : 0;
    // The corners of a shape extend beyond its nominal size by a third at most, and by the width of its outline.
    const body = radius * 1.35 + LINE_WIDTH * scale + 1;
    const heading = { x: Math.cos(angle), y: Math.sin(angle) };
    // Empty pixels take time to copy too, so the picture is longer only on the side of the tail.
    const extentOf = (backwardness: number) =>
      Math.ceil(Math.max(body, backwardness * (radius + tail) + TAIL.width) * resolution);
    const centre = { x: extentOf(heading.x), y: extentOf(heading.y) };
    const image = this.#document.createElement("canvas");
    image.width = centre.x + extentOf(-heading.x);
    image.height = centre.y + extentOf(-heading.y);
    const context = image.getContext("2d");
    if (context === null) return undefined;
    context.setTransform(resolution, 0, 0, resolution, centre.x, centre.y);
    context.lineCap = "round";
    context.lineJoin = "round";
    if (hasTail) strokeTail(context, heading, radius, tail, message, palette);
    drawShape(context, message, angle, style);
    return { image, centre };
  }
}

function drawShape(
  context: CanvasRenderingContext2D,
  { flight, hue }: ColouredMessage,
  angle: number,
  style: SpriteStyle,
): void {
  const { palette, scale } = style;
  const figure = MESSAGE_GLYPHS[flight.shape];
  const effectiveHue = figure.isNeutral ? 0 : hue;
  const fills = { solid: palette.hue[effectiveHue] ?? palette.ink, paper: palette.surface };
  context.save();
  context.scale(scale, scale);
  if (figure.rotates) context.rotate(angle);
  for (const { d, paint } of flight.shape === "entries" ? entryParts(flight.entryCount) : figure.parts) {
    if (paint === "solid" || paint === "paper") {
      context.fillStyle = fills[paint];
      context.fill(canvasPath(d));
    }
    context.strokeStyle =
      paint === "mark" ? (palette.onHue[effectiveHue] ?? palette.surface) : (palette.edge[effectiveHue] ?? palette.ink);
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
  radius: number,
  length: number,
  message: ColouredMessage,
  palette: Palette,
): void {
  context.strokeStyle = tailColour(message, palette);
  context.lineWidth = TAIL.width;
  context.beginPath();
  context.moveTo(-heading.x * radius, -heading.y * radius);
  context.lineTo(-heading.x * (radius + length), -heading.y * (radius + length));
  context.stroke();
}
