/** The numbers of a sentence that a person drags, and the outcomes of their runs. */
import type { Micros } from "../../base/units.ts";
import type { ChronicleSpan } from "../../model/protocol/chronicle.ts";
import type { Drag } from "../../model/protocol/scene.ts";

/** One value for each number of a drag, as its place in the number's values. */
export type DragChoice = readonly number[];

/** The end of the run of one choice: its instant, and the value of each result. */
export interface DragOutcome {
  readonly at: Micros;
  readonly values: readonly number[];
  /** The part of the run whose messages are its picture, if they are. */
  readonly span?: ChronicleSpan | undefined;
}

export interface Dragging {
  /** A number that no other drag of this page has had. */
  readonly id: number;
  readonly drag: Drag;
  /** The values that the run has by itself. */
  readonly start: DragChoice;
  readonly chosen: DragChoice;
  /** The choice before the present gesture. Undefined until a number was moved: the picture is then the run's own. */
  readonly before: DragChoice | undefined;
  /** The place of the number that the keys change. */
  readonly marked: number;
  /** The outcomes of the runs that are computed, by {@link previewKey}. */
  readonly outcomes: Readonly<Record<string, DragOutcome>>;
}

interface DragState {
  readonly dragging?: Dragging | undefined;
  readonly preview?: string | undefined;
}

/** The key under which the session keeps the run of a choice. */
export function previewKey({ id }: Pick<Dragging, "id">, choice: DragChoice): string {
  return `${id}:${choice.join()}`;
}

/** The drag of which a person has moved a number; undefined while the page shows the run's own numbers. */
export function movedDrag({ dragging }: Pick<DragState, "dragging">): Dragging | undefined {
  return dragging?.before === undefined ? undefined : dragging;
}

/** The outcome of the chosen values; undefined until it is computed, and until a number was moved. */
export function chosenOutcome(dragging: Dragging | undefined): DragOutcome | undefined {
  return dragging?.before && dragging.outcomes[previewKey(dragging, dragging.chosen)];
}

/** True while a number has a value whose run is not computed yet. */
export function isBehindNumber({ dragging }: Pick<DragState, "dragging">): boolean {
  return dragging?.before !== undefined && chosenOutcome(dragging) === undefined;
}

/** The part of the shown preview whose messages are its picture; undefined if it has another picture. */
export function spanOfPreview({ dragging, preview }: DragState): ChronicleSpan | undefined {
  return preview === undefined ? undefined : dragging?.outcomes[preview]?.span;
}

/** Milliseconds that a write took before the present gesture; undefined if that is no result, or has not changed. */
export function formerWriteTime(dragging: Dragging | undefined): number | undefined {
  if (dragging?.before === undefined) return undefined;
  const at = dragging.drag.results.findIndex(({ measure }) => measure.of === "writeTime");
  const was = dragging.outcomes[previewKey(dragging, dragging.before)]?.values[at] ?? Number.NaN;
  return Math.abs(Math.round(was) - Math.round(chosenOutcome(dragging)?.values[at] ?? was)) > 0 ? was : undefined;
}

/** The drag with its number `number` at `place`, or at the nearer end. `goesOn`: the same gesture has moved it before. */
export function withPlaceOf(dragging: Dragging, number: number, place: number, goesOn = false): Dragging {
  const { drag, chosen, before } = dragging;
  const within = Math.max(0, Math.min((drag.numbers[number]?.values.length ?? 1) - 1, place));
  if (within === chosen[number]) return dragging;
  return {
    ...dragging,
    chosen: chosen.with(number, within),
    before: goesOn ? (before ?? chosen) : chosen,
    marked: number,
  };
}

/** The drag with the run's own numbers and picture. */
export function putBack(dragging: Dragging): Dragging {
  return { ...dragging, chosen: dragging.start, before: undefined };
}

/** The keys of a drag: they make the marked number smaller or larger, or mark the next one. */
export const DRAG_KEYS = { "<": "less", ">": "more", n: "otherNumber" } as const;
export type DragPress = (typeof DRAG_KEYS)[keyof typeof DRAG_KEYS];

/** The drag after one of its keys. */
export function afterDragPress(dragging: Dragging, press: DragPress): Dragging {
  const { marked, chosen } = dragging;
  if (press === "otherNumber") return { ...dragging, marked: (marked + 1) % chosen.length };
  return withPlaceOf(dragging, marked, (chosen[marked] ?? 0) + (press === "more" ? 1 : -1));
}
