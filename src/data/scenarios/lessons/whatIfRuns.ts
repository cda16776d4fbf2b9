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
 * Returns two scenes that measure the results between `from` and `endTime`. The values arrive in the second scene's
 * `provided`.
 */
export function measuringScenes({ results }: WhatIfQuestion, from: Micros, endTime: SceneTime): readonly Scene[] {
  const sceneDefaults = { say: "", speed: 1, notes: "" };
  const unbounded = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };
  return [
    { ...sceneDefaults, at: from },
    { ...sceneDefaults, at: endTime, provided: results.map(({ name, measure }) => ({ name, measure, is: unbounded })) },
  ];
}

export function formatWhatIfValue({ values, unit }: WhatIfParameter, valueIndex: number | undefined): string {
  return `${values[valueIndex ?? 0]} ${unit}`.trim();
}

/** Splits the question into literal text and the indices of its parameters. */
export function splitWhatIfQuestion({ say, numbers }: WhatIfQuestion): readonly (string | number)[] {
  return say.split(/(\{[^{}]*\})/).map((segment) => {
    const index = numbers.findIndex(({ name }) => `{${name}}` === segment);
    return index < 0 ? segment : index;
  });
}

export function formatWhatIfQuestion(whatIf: WhatIfQuestion, choice: WhatIfCombination): string {
  const valueTexts = whatIf.numbers.map((parameter, index) => formatWhatIfValue(parameter, choice[index]));
  return splitWhatIfQuestion(whatIf)
    .map((segment) => (typeof segment === "string" ? segment : valueTexts[segment]))
    .join("");
}

function describeResults({ results }: WhatIfQuestion, values: readonly number[]): readonly string[] {
  return results.map(({ measure, words }, index) => {
    const value = values[index] ?? Number.NaN;
    return words?.[Math.min(Math.round(value), words.length - 1)] ?? formatMeasureValue(measure, value);
  });
}

/** A result that differs from `previousValues` is shown with its previous value, as in "3 (was 5)". */
export function formatWhatIfResult(
  whatIf: WhatIfQuestion,
  values: readonly number[],
  previousValues?: readonly number[],
): string {
  const [currentTexts, previousTexts] = [
    describeResults(whatIf, values),
    describeResults(whatIf, previousValues ?? values),
  ];
  return whatIf.after.replaceAll(/\{([^{}]*)\}/g, (braces, name) => {
    const index = whatIf.results.findIndex((result) => result.name === name);
    return currentTexts[index] === previousTexts[index]
      ? (currentTexts[index] ?? braces)
      : `${currentTexts[index]} (was ${previousTexts[index]})`;
  });
}
