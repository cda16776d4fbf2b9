/** Measures the run for each combination of what-if values, and formats its question and result. */
import type { Micros } from "../../../base/units.ts";
import type {
  Scene,
  SceneTime,
  WhatIfParameter,
  WhatIfQuestion,
} from "../../../model/protocol/lessons/lessonScenes.ts";
import { formatMeasureValue } from "./lessonAnswers.ts";
import type { WhatIfCombination } from "./whatIfCombinations.ts";

/**
 * Returns two scenes that measure the results between `from` and `until`. The values arrive in the second scene's
 * `provided`.
 */
export function measuringScenes({ results }: WhatIfQuestion, from: Micros, until: SceneTime): readonly Scene[] {
  const both = { say: "", speed: 1, notes: "" };
  const is = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };
  return [
    { ...both, at: from },
    { ...both, at: until, provided: results.map(({ name, measure }) => ({ name, measure, is })) },
  ];
}

/** Formats the value at index `place`, with its unit. */
export function formatWhatIfValue({ values, unit }: WhatIfParameter, place: number | undefined): string {
  return `${values[place ?? 0]} ${unit}`.trim();
}

/** Splits the question into literal text and the indices of its parameters. */
export function splitWhatIfQuestion({ say, numbers }: WhatIfQuestion): readonly (string | number)[] {
  return say.split(/(\{[^{}]*\})/).map((piece) => {
    const place = numbers.findIndex(({ name }) => `{${name}}` === piece);
    return place < 0 ? piece : place;
  });
}

export function formatWhatIfQuestion(drag: WhatIfQuestion, choice: WhatIfCombination): string {
  const said = drag.numbers.map((number, at) => formatWhatIfValue(number, choice[at]));
  return splitWhatIfQuestion(drag)
    .map((piece) => (typeof piece === "string" ? piece : said[piece]))
    .join("");
}

function describeResults({ results }: WhatIfQuestion, values: readonly number[]): readonly string[] {
  return results.map(({ measure, words }, at) => {
    const value = values[at] ?? Number.NaN;
    return words?.[Math.min(Math.round(value), words.length - 1)] ?? formatMeasureValue(measure, value);
  });
}

/** A result that differs from `before` is shown with its previous value, as in "3 (was 5)". */
export function formatWhatIfResult(
  drag: WhatIfQuestion,
  values: readonly number[],
  before?: readonly number[],
): string {
  const [now, was] = [describeResults(drag, values), describeResults(drag, before ?? values)];
  return drag.after.replaceAll(/\{([^{}]*)\}/g, (braces, name) => {
    const at = drag.results.findIndex((result) => result.name === name);
    return now[at] === was[at] ? (now[at] ?? braces) : `${now[at]} (was ${was[at]})`;
  });
}
