/**
 * The state of a what-if question: the values that the user can drag within its sentence, and the result of the preview
 * run for each combination.
 */
import type { Micros } from "../../../base/units.ts";
import type { ChronicleSpan } from "../../../model/protocol/events/chronicle.ts";
import type { WhatIfQuestion } from "../../../model/protocol/lessons/lessonScenes.ts";

/** For each what-if parameter, the index of its selected value. */
export type WhatIfChoice = readonly number[];

/** When a preview run ended, and what was measured. */
export interface WhatIfOutcome {
  readonly at: Micros;
  readonly values: readonly number[];
  /** The time range of the message diagram, if the preview shows one. */
  readonly span?: ChronicleSpan | undefined;
}

export interface WhatIfState {
  /** Unique until the page is reloaded. */
  readonly id: number;
  readonly drag: WhatIfQuestion;
  /** The values of the original run. */
  readonly start: WhatIfChoice;
  /** The values that the question names until the user changes one. Defaults to `start`. */
  readonly suggested?: WhatIfChoice | undefined;
  readonly chosen: WhatIfChoice;
  /**
   * The selection before the current gesture. Undefined until the user changes a value, which means that no preview is
   * shown.
   */
  readonly before: WhatIfChoice | undefined;
  /** The index of the parameter that the keyboard controls. */
  readonly marked: number;
  /** The outcomes of the runs that are computed, by {@link previewKey}. */
  readonly outcomes: Readonly<Record<string, WhatIfOutcome>>;
}

interface WhatIfSlice {
  readonly dragging?: WhatIfState | undefined;
  readonly preview?: string | undefined;
}

/** The key under which the session caches a preview run. */
export function previewKey({ id }: Pick<WhatIfState, "id">, choice: WhatIfChoice): string {
  return `${id}:${choice.join()}`;
}

/** Returns the what-if state only if the user has changed a value. */
export function selectActiveWhatIf({ dragging }: Pick<WhatIfSlice, "dragging">): WhatIfState | undefined {
  return dragging?.before === undefined ? undefined : dragging;
}

/** Undefined until the user has changed a value and its preview has been computed. */
export function getSelectedOutcome(dragging: WhatIfState | undefined): WhatIfOutcome | undefined {
  return dragging?.before && dragging.outcomes[previewKey(dragging, dragging.chosen)];
}

/** True while the preview for the selected values is still being computed. */
export function isPreviewPending({ dragging }: Pick<WhatIfSlice, "dragging">): boolean {
  return dragging?.before !== undefined && getSelectedOutcome(dragging) === undefined;
}

/** The time range of the visible preview's message diagram, if it has one. */
export function selectPreviewSpan({ dragging, preview }: WhatIfSlice): ChronicleSpan | undefined {
  return preview === undefined ? undefined : dragging?.outcomes[preview]?.span;
}

/** The write latency in milliseconds before the current gesture. Undefined if it is not measured or has not changed. */
export function getPreviousWriteLatency(dragging: WhatIfState | undefined): number | undefined {
  if (dragging?.before === undefined) return undefined;
  const at = dragging.drag.results.findIndex(({ measure }) => measure.of === "writeTime");
  const was = dragging.outcomes[previewKey(dragging, dragging.before)]?.values[at] ?? Number.NaN;
  return Math.abs(Math.round(was) - Math.round(getSelectedOutcome(dragging)?.values[at] ?? was)) > 0 ? was : undefined;
}

/** Selects the value at index `place`, clamped to its range, for the parameter at index `number`. */
export function setWhatIfValue(
  dragging: WhatIfState,
  number: number,
  place: number,
  isSameGesture = false,
): WhatIfState {
  const { drag, chosen, before, start } = dragging;
  const within = Math.max(0, Math.min((drag.numbers[number]?.values.length ?? 1) - 1, place));
  if (within === chosen[number]) return dragging;
  return {
    ...dragging,
    chosen: chosen.with(number, within),
    before: before === undefined ? start : isSameGesture ? before : chosen,
    marked: number,
  };
}

/** Previews the values that the question names, next to the original run's. */
export function answerWhatIf(dragging: WhatIfState): WhatIfState {
  return { ...dragging, before: dragging.start };
}

/** Restores the question's first values, which closes the preview. */
export function resetWhatIf(dragging: WhatIfState): WhatIfState {
  return { ...dragging, chosen: dragging.suggested ?? dragging.start, before: undefined };
}

/** Keys that decrease or increase the focused parameter, or focus the next parameter. */
export const WHAT_IF_SHORTCUTS = { "<": "less", ">": "more", n: "otherNumber" } as const;
export type WhatIfKeyAction = (typeof WHAT_IF_SHORTCUTS)[keyof typeof WHAT_IF_SHORTCUTS];

export function applyWhatIfKey(dragging: WhatIfState, press: WhatIfKeyAction): WhatIfState {
  const { marked, chosen } = dragging;
  if (press === "otherNumber") return { ...dragging, marked: (marked + 1) % chosen.length };
  return setWhatIfValue(dragging, marked, (chosen[marked] ?? 0) + (press === "more" ? 1 : -1));
}
