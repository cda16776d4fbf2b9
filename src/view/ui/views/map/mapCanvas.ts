/** Paints a map's points to an oversized offscreen canvas, so that panning only needs to copy it. */
import { REPLICA_ITEM_STATES, type ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { MapTransform } from "../../../layout/search/mapLayout.ts";
import { type CanvasSurface, fitCanvas } from "../../drawing/figures/canvasSurface.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import type { BasePointLayer, MapPoints } from "../../drawing/vectors/mapModel.ts";
import { paintStateIcon, STATES_WITH_ICONS } from "./itemStateIcons.ts";

const HELD_CODE = REPLICA_ITEM_STATES.indexOf("held");
/** Number of normal points from which they are squares, because discs take five times as long to draw. */
const SQUARE_POINTS_THRESHOLD = 2_500;
/** Size of the additional margin of the hidden canvas on every side, as a share of the visible size. */
const OVERSCAN_RATIO = 0.3;
/**
 * While zooming, the offscreen canvas is scaled rather than repainted for `min` milliseconds or `costFactor` times the
 * last paint's duration, whichever is longer.
 */
const REPAINT_DELAY = { min: 120, costFactor: 4 };

/** Limit of canvas pixels for each CSS pixel of a map, whose hidden canvas is large. */
export const MAP_RESOLUTION = 2;

interface Layer {
  readonly canvas: HTMLCanvasElement;
  readonly context: CanvasRenderingContext2D;
  key: string;
  transform: MapTransform;
  paintedAt: number;
  paintMs: number;
}

function sameScale(a: MapTransform, b: MapTransform): boolean {
  return a.scaleX === b.scaleX && a.scaleY === b.scaleY;
}

/** Bound to one size and palette. Create a new instance when either changes. */
export class MapCanvas {
  readonly context: CanvasRenderingContext2D | null;
  readonly width: number;
  readonly height: number;
  readonly #canvas: HTMLCanvasElement;
  readonly #colours: Palette;
  readonly #ratio: number;
  readonly #radius: number;
  readonly #stateSprites = new Map<ReplicaItemState, HTMLCanvasElement>();
  #layer: Layer | undefined;

  /** `radius` is an icon's radius in CSS pixels, before the UI scale is applied. */
  constructor(
    canvas: HTMLCanvasElement,
    surface: Pick<CanvasSurface, "size" | "resolution" | "palette">,
    radius: number,
  ) {
    const { size, resolution, palette } = surface;
    this.context = canvas.getContext("2d");
    this.width = size.width;
    this.height = size.height;
    this.#canvas = canvas;
    this.#colours = palette;
    this.#ratio = resolution;
    this.#radius = radius * palette.markScale;
    fitCanvas(canvas, size, resolution);
  }

  /**
   * Paints the points with shading of radius `regionRadius`, and leaves the context in CSS pixels. During a gesture (`isMoving`),
   * the cached layer may just be scaled. Returns true in that case, to request another paint.
   */
  paint(points: MapPoints, fit: MapTransform, isMoving: boolean, regionRadius = 0): boolean {
    const { context } = this;
    if (context === null || this.width === 0) return false;
    const layer = this.#layerFor(points, fit, isMoving, regionRadius);
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
    if (layer === undefined) return false;
    // The upper left corner of the hidden canvas is outside the visible part by the size of the margin.
    const zoomRatio = fit.scaleX / layer.transform.scaleX;
    const x = fit.shiftX - (layer.transform.shiftX + OVERSCAN_RATIO * this.width) * zoomRatio;
    const y = fit.shiftY - (layer.transform.shiftY + OVERSCAN_RATIO * this.height) * zoomRatio;
    const { canvas } = layer;
    context.drawImage(canvas, x * this.#ratio, y * this.#ratio, canvas.width * zoomRatio, canvas.height * zoomRatio);
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    return !sameScale(layer.transform, fit);
  }

  #layerFor(points: MapPoints, fit: MapTransform, isMoving: boolean, regionRadius: number): Layer | undefined {
    const layer = this.#layer ?? this.#newLayer();
    if (layer === undefined) return undefined;
    this.#layer = layer;
    const isStale = layer.key !== points.key;
    const isStretched = !sameScale(layer.transform, fit);
    const isPannedOut =
      Math.abs(layer.transform.shiftX - fit.shiftX) > OVERSCAN_RATIO * this.width ||
      Math.abs(layer.transform.shiftY - fit.shiftY) > OVERSCAN_RATIO * this.height;
    const mayWait =
      isMoving &&
      performance.now() - layer.paintedAt < Math.max(REPAINT_DELAY.min, REPAINT_DELAY.costFactor * layer.paintMs);
    if (isStale || (isStretched ? !mayWait : isPannedOut)) this.#paintLayer(layer, points, fit, regionRadius);
    return layer;
  }

  #newLayer(): Layer | undefined {
    const canvas = document.createElement("canvas");
    canvas.width = Math.ceil(this.#canvas.width * (1 + 2 * OVERSCAN_RATIO));
    canvas.height = Math.ceil(this.#canvas.height * (1 + 2 * OVERSCAN_RATIO));
    const context = canvas.getContext("2d");
    const transform = { scaleX: 1, scaleY: 1, shiftX: 0, shiftY: 0 };
    return context === null ? undefined : { canvas, context, key: "", transform, paintedAt: 0, paintMs: 0 };
  }

  #paintLayer(layer: Layer, points: MapPoints, fit: MapTransform, regionRadius: number): void {
    const startedAt = performance.now();
    const { coordinates, itemStates, size, key, fillOf, paintNormalItems } = points;
    const { context, canvas } = layer;
    const [left, top] = [OVERSCAN_RATIO * this.width, OVERSCAN_RATIO * this.height];
    const [layerWidth, layerHeight] = [canvas.width / this.#ratio, canvas.height / this.#ratio];
    const pointsByState = new Map<number, number[]>();
    const colouredPoints: [x: number, y: number, fill: string][] = [];
    const regionPoints: number[] = [];
    const heldItems: BasePointLayer["items"][number][] = [];
    const margin = Math.max(9, regionRadius);
    for (let position = 0; position < size; position += 1) {
      const code = itemStates[position] ?? 0;
      if (code === 0) continue;
      const x = (coordinates[2 * position] ?? 0) * fit.scaleX + fit.shiftX + left;
      const y = (coordinates[2 * position + 1] ?? 0) * fit.scaleY + fit.shiftY + top;
      if (x < -margin || y < -margin || x > layerWidth + margin || y > layerHeight + margin) continue;
      regionPoints.push(x, y);
      if (paintNormalItems !== undefined) heldItems.push({ x, y, position });
      const fill = code === HELD_CODE ? fillOf?.(position) : undefined;
      if (fill !== undefined) {
        colouredPoints.push([x, y, fill]);
        continue;
      }
      const statePoints = pointsByState.get(code);
      if (statePoints === undefined) pointsByState.set(code, [x, y]);
      else statePoints.push(x, y);
    }
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    context.clearRect(0, 0, layerWidth, layerHeight);
    const radius = this.#pointRadius(regionRadius);
    if (paintNormalItems !== undefined)
      paintNormalItems({ context, colours: this.#colours, items: heldItems, regionRadius, radius });
    else if (regionRadius > 0) this.#paintIslands(context, regionPoints, regionRadius);
    this.#paintColoured(context, colouredPoints);
    for (const itemState of STATES_WITH_ICONS) {
      const statePoints = pointsByState.get(REPLICA_ITEM_STATES.indexOf(itemState));
      if (statePoints === undefined) continue;
      if (itemState !== "held") this.#paintSigns(context, itemState, statePoints);
      else if (paintNormalItems === undefined) this.#paintNormalItems(context, statePoints, radius);
    }
    layer.key = key;
    layer.transform = fit;
    layer.paintedAt = performance.now();
    layer.paintMs = layer.paintedAt - startedAt;
  }

  /**
   * Merges the shading into outlined areas: first all discs in the outline colour, then slightly smaller ones in the
   * fill.
   */
  #paintIslands(context: CanvasRenderingContext2D, points: readonly number[], regionRadius: number): void {
    const { line: outlineColour, panel: groundColour } = this.#colours;
    for (const [colour, radius] of [
      [outlineColour, regionRadius],
      [groundColour, regionRadius - 1.25],
    ] as const) {
      const disc = this.#createSprite(radius + 1, (stamp) => {
        stamp.fillStyle = colour;
        stamp.arc(0, 0, radius, 0, 2 * Math.PI);
        stamp.fill();
      });
      this.#stamp(context, points, disc);
    }
  }

  /** Renders a sprite centred on the origin. */
  #createSprite(regionRadius: number, draw: (stamp: CanvasRenderingContext2D) => void): HTMLCanvasElement {
    const canvas = document.createElement("canvas");
    const side = Math.ceil(2 * regionRadius * this.#ratio);
    canvas.width = side;
    canvas.height = side;
    const context = canvas.getContext("2d");
    context?.setTransform(this.#ratio, 0, 0, this.#ratio, side / 2, side / 2);
    if (context !== null) draw(context);
    return canvas;
  }

  #stamp(context: CanvasRenderingContext2D, points: readonly number[], stamp: HTMLCanvasElement): void {
    const side = stamp.width / this.#ratio;
    for (let index = 0; index + 1 < points.length; index += 2) {
      context.drawImage(stamp, (points[index] ?? 0) - side / 2, (points[index + 1] ?? 0) - side / 2, side, side);
    }
  }

  /** Points shrink with the shading radius, so that they stay distinguishable. */
  #pointRadius(regionRadius: number): number {
    return regionRadius === 0 ? this.#radius * 0.5 : Math.min(this.#radius * 0.5, Math.max(1.2, regionRadius * 0.22));
  }

  #paintNormalItems(context: CanvasRenderingContext2D, points: readonly number[], radius: number): void {
    context.fillStyle = this.#colours.lineStrong;
    context.beginPath();
    const usesSquares = points.length > 2 * SQUARE_POINTS_THRESHOLD;
    const halfSide = Math.max(0.75, radius * 0.6);
    for (let index = 0; index + 1 < points.length; index += 2) {
      const [x, y] = [points[index] ?? 0, points[index + 1] ?? 0];
      if (usesSquares) context.rect(x - halfSide, y - halfSide, 2 * halfSide, 2 * halfSide);
      else {
        context.moveTo(x + radius, y);
        context.arc(x, y, radius, 0, 2 * Math.PI);
      }
    }
    context.fill();
  }

  #paintColoured(context: CanvasRenderingContext2D, points: readonly (readonly [number, number, string])[]): void {
    context.strokeStyle = this.#colours.lineStrong;
    context.lineWidth = 1;
    for (const [x, y, fill] of points) {
      context.fillStyle = fill;
      context.beginPath();
      context.arc(x, y, this.#radius * 0.8, 0, 2 * Math.PI);
      context.fill();
      context.stroke();
    }
  }

  #paintSigns(context: CanvasRenderingContext2D, itemState: ReplicaItemState, points: readonly number[]): void {
    const draw = (stamp: CanvasRenderingContext2D) => paintStateIcon(stamp, itemState, this.#radius, this.#colours);
    const sprite = this.#stateSprites.get(itemState) ?? this.#createSprite(this.#radius * 1.3 + 2, draw);
    this.#stateSprites.set(itemState, sprite);
    this.#stamp(context, points, sprite);
  }
}
