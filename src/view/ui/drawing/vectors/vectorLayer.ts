/** Draws each replica's items in its box, where the embedding map has them. */
import { deepEqual } from "../../../../base/equality.ts";
import { plural } from "../../../../base/formatText.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import {
  ITEM_MARKS,
  type ItemPoints,
  type QueryPoints,
  type ReplicaPoints,
} from "../../../../model/protocol/replication/itemPoints.ts";
import { CSS_PALETTE } from "../figures/palette.ts";
import type { VectorField, VectorLayer, VectorView } from "../figures/vectorFeature.ts";
import { FieldPainter } from "./fieldPainter.ts";
import { createMarkShapes, MARK_LABELS, type MarkLegendEntry } from "./markShapes.ts";
import { PointFeed } from "./pointFeed.ts";

const HELD = ITEM_MARKS.indexOf("held");
const STALE = ITEM_MARKS.indexOf("stale");

function isSameView(a: VectorView | undefined, b: VectorView): boolean {
  return a?.palette === b.palette && a.resolution === b.resolution && deepEqual(a.size, b.size);
}

export class StageVectors implements VectorLayer {
  readonly #feed: PointFeed;
  readonly #painters = new WeakMap<HTMLCanvasElement, FieldPainter>();
  #fields: readonly VectorField[] = [];
  /** The first view with the current size, resolution and palette. */
  #view: VectorView | undefined;
  #isPlaying = false;
  #reducesMotion = false;
  /** The values from which the cached pictures were painted. */
  #paintedInputs: readonly unknown[] = [];
  #animationFrame = 0;

  /** The layer stops asking and painting when `signal` aborts. */
  constructor(query: QueryPoints, signal: AbortSignal) {
    this.#feed = new PointFeed(query, (points, continuesPrevious) => this.#onAnswer(points, continuesPrevious), signal);
    signal.addEventListener("abort", () => cancelAnimationFrame(this.#animationFrame));
  }

  draw(frame: Frame, fields: readonly VectorField[], view: VectorView): void {
    this.#fields = fields;
    this.#isPlaying = frame.isPlaying;
    this.#reducesMotion = view.reducesMotion;
    if (!isSameView(this.#view, view)) this.#view = view;
    if (fields.length > 0) this.#feed.follow(frame, view.hidesLosses);
    this.#updatePictures();
    this.#paint();
  }

  describe(replicaId: ReplicaId): string {
    const counts = this.#currentReplicas.find((replica) => replica.replicaId === replicaId)?.counts;
    if (counts === undefined) return "";
    // The page counts lost writes, and a different number of items would seem to contradict it.
    const phrases = [
      counts.stale > 0 && plural(counts.stale, MARK_LABELS.stale),
      counts.missing > 0 && plural(counts.missing, MARK_LABELS.missing),
      counts.atRisk > 0 && "items at risk",
      counts.lost > 0 && "lost items",
    ];
    return phrases.filter(Boolean).join(", ");
  }

  listLegendEntries(): readonly MarkLegendEntry[] {
    const shapes = createMarkShapes(CSS_PALETTE);
    const replicas = this.#fields.length > 0 ? this.#currentReplicas : [];
    return ITEM_MARKS.toReversed().flatMap((mark) => {
      if (mark === "none" || !replicas.some(({ counts }) => counts[mark] > 0)) return [];
      const isSample = mark === "held" && this.#feed.points?.isSampled === true;
      return [{ name: isSample ? "a sample of the vectors" : MARK_LABELS[mark], shapes: shapes[mark] }];
    });
  }

  get #currentReplicas(): readonly ReplicaPoints[] {
    return (this.#feed.areMarksCurrent && this.#feed.points?.replicas) || [];
  }

  #getPainter(canvas: HTMLCanvasElement): FieldPainter {
    const painter = this.#painters.get(canvas) ?? new FieldPainter(canvas);
    this.#painters.set(canvas, painter);
    return painter;
  }

  #onAnswer({ replicas }: ItemPoints, continuesPrevious: boolean): void {
    this.#updatePictures();
    const showsPulses = continuesPrevious && this.#feed.areMarksCurrent && !this.#reducesMotion;
    for (const { replicaId, canvas } of showsPulses ? this.#fields : []) {
      const applied = replicas.find((replica) => replica.replicaId === replicaId)?.applied ?? [];
      this.#getPainter(canvas).startPulses(this.#feed.model, applied, performance.now());
    }
    if (!this.#isPlaying) this.#paint();
  }

  #updatePictures(): void {
    const view = this.#view;
    const { model, points, areMarksCurrent } = this.#feed;
    const inputs = [
      view,
      points,
      areMarksCurrent,
      ...this.#fields.flatMap(({ canvas, replicaId }) => [canvas, replicaId]),
    ];
    if (view === undefined || inputs.every((input, index) => input === this.#paintedInputs[index])) return;
    this.#paintedInputs = inputs;
    for (const { replicaId, canvas } of this.#fields) {
      const marks = points?.replicas.find((replica) => replica.replicaId === replicaId)?.marks ?? new Uint8Array();
      // Outdated marks go at once. The dots stay until the answer, so that the boxes do not flash.
      const shownMarks = areMarksCurrent ? marks : marks.map((code) => (code === HELD || code === STALE ? HELD : 0));
      this.#getPainter(canvas).showItems(model, shownMarks, view);
    }
  }

  /** During playback, key frames move the pulses. A paused run may have no further frames. */
  #paint(): void {
    const realNow = performance.now();
    const pulsingFields = this.#fields.filter(({ canvas }) => this.#getPainter(canvas).paint(realNow));
    cancelAnimationFrame(this.#animationFrame);
    if (pulsingFields.length > 0 && !this.#isPlaying) this.#animationFrame = requestAnimationFrame(() => this.#paint());
  }
}
