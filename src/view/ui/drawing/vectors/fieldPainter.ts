/** Paints the canvas of one replica: a cached picture of its items, and above it the pulses of applied writes. */
import { scaleLinear, scaleSqrt } from "d3";
import { deepEqual } from "../../../../base/equality.ts";
import { ITEM_MARKS } from "../../../../model/protocol/replication/itemPoints.ts";
import type { Point } from "../../../layout/geometry.ts";
import type { StageSize } from "../../../layout/stage/stageSizes.ts";
import { canvasPath, fitCanvas } from "../figures/canvasSurface.ts";
import type { VectorView } from "../figures/vectorFeature.ts";
import { type MapModel, REEMBEDDED_COLOUR } from "./mapModel.ts";
import { createMarkShapes, type DrawnMark, MARK_RADIUS } from "./markShapes.ts";

const PULSE_DURATION_MS = 700;
/** For each field. Further writes do not pulse. */
const MAX_PULSES = 5;

/** The radius of a mark by the area of its field, in stage units. */
const markRadius = scaleSqrt([66 * 26, 190 * 110], [2.4, 4.4]).clamp(true);
/** By a pulse's age. The radius is in the units of the marks' paths. */
const pulseRadius = scaleLinear([0, PULSE_DURATION_MS], [0.8 * MARK_RADIUS, 2.6 * MARK_RADIUS]);
const pulseOpacity = scaleLinear([0, PULSE_DURATION_MS / 3, PULSE_DURATION_MS], [1, 0.9, 0]);

interface DrawnItem extends Point {
  readonly mark: DrawnMark;
  readonly isReembedded: boolean;
}

type Projection = (position: number) => Point;

function radiusIn({ width, height }: StageSize): number {
  return markRadius(width * height);
}

function createProjection({ extent, coordinates }: MapModel, size: StageSize): Projection {
  const margin = 1.8 * radiusIn(size);
  const x = scaleLinear([extent.left, extent.right], [margin, size.width - margin]);
  const y = scaleLinear([extent.top, extent.bottom], [margin, size.height - margin]);
  return (position) => ({ x: x(coordinates[2 * position] ?? 0), y: y(coordinates[2 * position + 1] ?? 0) });
}

/** Makes `point` the origin, and the units of the marks' paths the context's units. */
function moveOrigin(context: CanvasRenderingContext2D, { x, y }: Point, { size, resolution }: VectorView): void {
  const scale = (resolution * radiusIn(size)) / MARK_RADIUS;
  context.setTransform(scale, 0, 0, scale, x * resolution, y * resolution);
}

function clearCanvas(canvas: HTMLCanvasElement, { size, resolution }: VectorView): CanvasRenderingContext2D | null {
  fitCanvas(canvas, size, resolution);
  const context = canvas.getContext("2d");
  context?.resetTransform();
  context?.clearRect(0, 0, canvas.width, canvas.height);
  return context;
}

export class FieldPainter {
  readonly #canvas: HTMLCanvasElement;
  readonly #picture = document.createElement("canvas");
  #items: readonly DrawnItem[] = [];
  #view: VectorView | undefined;
  #pulses: readonly (Point & { readonly startedAt: number })[] = [];
  #needsPaint = false;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
  }

  /** Repaints the cached picture if it has changed. Another `view` object counts as a change. */
  showItems(model: MapModel, marks: Uint8Array, view: VectorView): void {
    const project = createProjection(model, view.size);
    const items: DrawnItem[] = [];
    for (const [code, mark] of ITEM_MARKS.entries())
      for (let position = 0; mark !== "none" && position < marks.length; position += 1)
        if (marks[position] === code)
          items.push({ ...project(position), mark, isReembedded: model.reembedded.has(position) });
    if (view === this.#view && deepEqual(items, this.#items)) return;
    if (view !== this.#view || items.length === 0) this.#pulses = [];
    this.#items = items;
    this.#view = view;
    this.#needsPaint = true;
    const context = clearCanvas(this.#picture, view);
    if (context === null) return;
    context.lineJoin = "round";
    const shapes = createMarkShapes(view.palette);
    for (const item of items) {
      moveOrigin(context, item, view);
      for (const { d, fill, stroke, strokeWidth = 1 } of shapes[item.mark]) {
        if (fill !== undefined) {
          context.fillStyle = item.mark === "held" && item.isReembedded ? REEMBEDDED_COLOUR : fill;
          context.fill(canvasPath(d));
        }
        if (stroke === undefined) continue;
        context.strokeStyle = stroke;
        context.lineWidth = strokeWidth;
        context.stroke(canvasPath(d));
      }
    }
  }

  startPulses(model: MapModel, positions: readonly number[], startedAt: number): void {
    if (this.#view === undefined || positions.length === 0) return;
    const project = createProjection(model, this.#view.size);
    const pulses = positions.map((position) => ({ ...project(position), startedAt }));
    this.#pulses = [...this.#pulses, ...pulses].slice(0, MAX_PULSES);
  }

  /** Returns true while a pulse is under way. */
  paint(realNow: number): boolean {
    const view = this.#view;
    if (view === undefined || (!this.#needsPaint && this.#pulses.length === 0)) return false;
    this.#needsPaint = false;
    this.#pulses = this.#pulses.filter(({ startedAt }) => realNow - startedAt < PULSE_DURATION_MS);
    const context = clearCanvas(this.#canvas, view);
    if (context === null) return false;
    context.drawImage(this.#picture, 0, 0);
    context.fillStyle = view.palette.ink;
    context.strokeStyle = view.palette.ink;
    context.lineWidth = 2;
    for (const pulse of this.#pulses) {
      const age = realNow - pulse.startedAt;
      moveOrigin(context, pulse, view);
      context.globalAlpha = pulseOpacity(age);
      context.beginPath();
      context.arc(0, 0, 0.6 * MARK_RADIUS, 0, 2 * Math.PI);
      context.fill();
      context.beginPath();
      context.arc(0, 0, pulseRadius(age), 0, 2 * Math.PI);
      context.stroke();
    }
    context.globalAlpha = 1;
    return this.#pulses.length > 0;
  }
}
