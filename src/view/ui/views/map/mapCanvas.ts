/** Paints a map's points to an oversized offscreen canvas, so that panning only needs to copy it. */
import { REPLICA_ITEM_STATES, type ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import type { MapTransform } from "../../../layout/search/mapLayout.ts";
import { type CanvasSurface, fitCanvas } from "../../drawing/figures/canvasSurface.ts";
import type { Palette } from "../../drawing/figures/palette.ts";
import { paintStateIcon, STATES_WITH_ICONS } from "./itemStateIcons.ts";
import type { BasePointLayer, MapPoints } from "./mapModel.ts";

const HELD = REPLICA_ITEM_STATES.indexOf("held");
/** Number of normal points from which they are squares, because discs take five times as long to draw. */
const SQUARE_POINTS_THRESHOLD = 2_500;
/** Size of the additional margin of the hidden canvas on every side, as a share of the visible size. */
const OVERSCAN_RATIO = 0.3;
/**
 * While zooming, the offscreen canvas is scaled rather than repainted for `least` milliseconds or `share` times the
 * last paint's duration, whichever is longer.
 */
const REPAINT_DELAY = { least: 120, share: 4 };

/** Limit of canvas pixels for each CSS pixel of a map, whose hidden canvas is large. */
export const MAP_RESOLUTION = 2;

interface Layer {
  readonly canvas: HTMLCanvasElement;
  readonly context: CanvasRenderingContext2D;
  key: string;
  fit: MapTransform;
  paintedAt: number;
  took: number;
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
  readonly #signs = new Map<ReplicaItemState, HTMLCanvasElement>();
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
    this.#radius = radius * palette.grow;
    fitCanvas(canvas, size, resolution);
  }

  /**
   * Paints the points with shading of radius `reach`, and leaves the context in CSS pixels. During a gesture (`moves`),
   * the cached layer may just be scaled. Returns true in that case, to request another paint.
   */
  paint(points: MapPoints, fit: MapTransform, moves: boolean, reach = 0): boolean {
    const { context } = this;
    if (context === null || this.width === 0) return false;
    const layer = this.#layerFor(points, fit, moves, reach);
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
    if (layer === undefined) return false;
    // The upper left corner of the hidden canvas is outside the visible part by the size of the margin.
    const stretch = fit.scaleX / layer.fit.scaleX;
    const x = fit.shiftX - (layer.fit.shiftX + OVERSCAN_RATIO * this.width) * stretch;
    const y = fit.shiftY - (layer.fit.shiftY + OVERSCAN_RATIO * this.height) * stretch;
    const { canvas } = layer;
    context.drawImage(canvas, x * this.#ratio, y * this.#ratio, canvas.width * stretch, canvas.height * stretch);
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    return !sameScale(layer.fit, fit);
  }

  #layerFor(points: MapPoints, fit: MapTransform, moves: boolean, reach: number): Layer | undefined {
    const layer = this.#layer ?? this.#newLayer();
    if (layer === undefined) return undefined;
    this.#layer = layer;
    const isOld = layer.key !== points.key;
    const isStretched = !sameScale(layer.fit, fit);
    const isFar =
      Math.abs(layer.fit.shiftX - fit.shiftX) > OVERSCAN_RATIO * this.width ||
      Math.abs(layer.fit.shiftY - fit.shiftY) > OVERSCAN_RATIO * this.height;
    const mayWait =
      moves && performance.now() - layer.paintedAt < Math.max(REPAINT_DELAY.least, REPAINT_DELAY.share * layer.took);
    if (isOld || (isStretched ? !mayWait : isFar)) this.#paintLayer(layer, points, fit, reach);
    return layer;
  }

  #newLayer(): Layer | undefined {
    const canvas = document.createElement("canvas");
    canvas.width = Math.ceil(this.#canvas.width * (1 + 2 * OVERSCAN_RATIO));
    canvas.height = Math.ceil(this.#canvas.height * (1 + 2 * OVERSCAN_RATIO));
    const context = canvas.getContext("2d");
    const fit = { scaleX: 1, scaleY: 1, shiftX: 0, shiftY: 0 };
    return context === null ? undefined : { canvas, context, key: "", fit, paintedAt: 0, took: 0 };
  }

  #paintLayer(layer: Layer, points: MapPoints, fit: MapTransform, reach: number): void {
    const begun = performance.now();
    const { places, standings, size, key, fillOf, paintHeld } = points;
    const { context, canvas } = layer;
    const [left, top] = [OVERSCAN_RATIO * this.width, OVERSCAN_RATIO * this.height];
    const [wide, high] = [canvas.width / this.#ratio, canvas.height / this.#ratio];
    const byStanding = new Map<number, number[]>();
    const coloured: [x: number, y: number, fill: string][] = [];
    const ground: number[] = [];
    const held: BasePointLayer["items"][number][] = [];
    const seen = Math.max(9, reach);
    for (let position = 0; position < size; position += 1) {
      const standing = standings[position] ?? 0;
      if (standing === 0) continue;
      const x = (places[2 * position] ?? 0) * fit.scaleX + fit.shiftX + left;
      const y = (places[2 * position + 1] ?? 0) * fit.scaleY + fit.shiftY + top;
      if (x < -seen || y < -seen || x > wide + seen || y > high + seen) continue;
      ground.push(x, y);
      if (paintHeld !== undefined) held.push({ x, y, position });
      const fill = standing === HELD ? fillOf?.(position) : undefined;
      if (fill !== undefined) {
        coloured.push([x, y, fill]);
        continue;
      }
      const known = byStanding.get(standing);
      if (known === undefined) byStanding.set(standing, [x, y]);
      else known.push(x, y);
    }
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    context.clearRect(0, 0, wide, high);
    const radius = this.#pointRadius(reach);
    if (paintHeld !== undefined) paintHeld({ context, colours: this.#colours, items: held, reach, radius });
    else if (reach > 0) this.#paintIslands(context, ground, reach);
    this.#paintColoured(context, coloured);
    for (const holding of STATES_WITH_ICONS) {
      const found = byStanding.get(REPLICA_ITEM_STATES.indexOf(holding));
      if (found === undefined) continue;
      if (holding !== "held") this.#paintSigns(context, holding, found);
      else if (paintHeld === undefined) this.#paintHeld(context, found, radius);
    }
    layer.key = key;
    layer.fit = fit;
    layer.paintedAt = performance.now();
    layer.took = layer.paintedAt - begun;
  }

  /**
   * Merges the shading into outlined areas: first all discs in the outline colour, then slightly smaller ones in the
   * fill.
   */
  #paintIslands(context: CanvasRenderingContext2D, points: readonly number[], reach: number): void {
    const { line: shore, panel: ground } = this.#colours;
    for (const [colour, radius] of [
      [shore, reach],
      [ground, reach - 1.25],
    ] as const) {
      const disc = this.#stampOf(radius + 1, (stamp) => {
        stamp.fillStyle = colour;
        stamp.arc(0, 0, radius, 0, 2 * Math.PI);
        stamp.fill();
      });
      this.#stamp(context, points, disc);
    }
  }

  /** Renders a sprite centred on the origin. */
  #stampOf(reach: number, draw: (stamp: CanvasRenderingContext2D) => void): HTMLCanvasElement {
    const canvas = document.createElement("canvas");
    const side = Math.ceil(2 * reach * this.#ratio);
    canvas.width = side;
    canvas.height = side;
    const context = canvas.getContext("2d");
    context?.setTransform(this.#ratio, 0, 0, this.#ratio, side / 2, side / 2);
    if (context !== null) draw(context);
    return canvas;
  }

  #stamp(context: CanvasRenderingContext2D, points: readonly number[], stamp: HTMLCanvasElement): void {
    const side = stamp.width / this.#ratio;
    for (let at = 0; at + 1 < points.length; at += 2) {
      context.drawImage(stamp, (points[at] ?? 0) - side / 2, (points[at + 1] ?? 0) - side / 2, side, side);
    }
  }

  /** Points shrink with the shading radius, so that they stay distinguishable. */
  #pointRadius(reach: number): number {
    return reach === 0 ? this.#radius * 0.5 : Math.min(this.#radius * 0.5, Math.max(1.2, reach * 0.22));
  }

  #paintHeld(context: CanvasRenderingContext2D, points: readonly number[], radius: number): void {
    context.fillStyle = this.#colours.lineStrong;
    context.beginPath();
    const isMany = points.length > 2 * SQUARE_POINTS_THRESHOLD;
    const half = Math.max(0.75, radius * 0.6);
    for (let at = 0; at + 1 < points.length; at += 2) {
      const [x, y] = [points[at] ?? 0, points[at + 1] ?? 0];
      if (isMany) context.rect(x - half, y - half, 2 * half, 2 * half);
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

  #paintSigns(context: CanvasRenderingContext2D, holding: ReplicaItemState, points: readonly number[]): void {
    const draw = (stamp: CanvasRenderingContext2D) => paintStateIcon(stamp, holding, this.#radius, this.#colours);
    const sign = this.#signs.get(holding) ?? this.#stampOf(this.#radius * 1.3 + 2, draw);
    this.#signs.set(holding, sign);
    this.#stamp(context, points, sign);
  }
}
