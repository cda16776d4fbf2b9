/** The runs of a drag: one for each choice of values, and the words for their results. */
import type { Micros } from "../../base/units.ts";
import type { Drag, FileActions, NumberToDrag, Scene, SceneDrag, SceneTime } from "../../model/protocol/scene.ts";
import type { RunInputs } from "../../model/protocol/session.ts";
import { valueWords } from "./answers.ts";
import { commandsOfDrag, withMoreScript } from "./buttons.ts";
import { type DragValues, filledActions } from "./dragChoices.ts";

/** The lesson's run with the values of `choice`. Its script ends at `end`. */
export function draggedInputs(inputs: RunInputs, drag: SceneDrag, choice: DragValues, end: Micros): RunInputs {
  const actions: FileActions = filledActions(drag.actions, drag.numbers, choice);
  const commands = inputs.commands.filter(({ at }) => drag.without?.includes(at) !== true);
  return withMoreScript({ ...inputs, commands }, commandsOfDrag(actions, inputs.config, end));
}

/** Two scenes, whose second is planned at the outcome, with the results since `from` as its `provided`. */
export function measuringScenes({ results }: Drag, from: Micros, until: SceneTime): readonly Scene[] {
  const both = { say: "", speed: 1, notes: "" };
  const is = { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY };
  return [
    { ...both, at: from },
    { ...both, at: until, provided: results.map(({ name, measure }) => ({ name, measure, is })) },
  ];
}

/** The value of a number at the place `place`, with its unit. */
export function numberWords({ values, unit }: NumberToDrag, place: number | undefined): string {
  return `${values[place ?? 0]} ${unit}`.trim();
}

/** The question of a drag in pieces: texts, and between them the places of its numbers. */
export function piecesOfQuestion({ say, numbers }: Drag): readonly (string | number)[] {
  return say.split(/(\{[^{}]*\})/).map((piece) => {
    const place = numbers.findIndex(({ name }) => `{${name}}` === piece);
    return place < 0 ? piece : place;
  });
}

/** The question of a drag with the values of `choice`. */
export function questionWords(drag: Drag, choice: DragValues): string {
  const said = drag.numbers.map((number, at) => numberWords(number, choice[at]));
  return piecesOfQuestion(drag)
    .map((piece) => (typeof piece === "string" ? piece : said[piece]))
    .join("");
}

function resultsInWords({ results }: Drag, values: readonly number[]): readonly string[] {
  return results.map(({ measure, words }, at) => {
    const value = values[at] ?? Number.NaN;
    return words?.[Math.min(Math.round(value), words.length - 1)] ?? valueWords(measure, value);
  });
}

/** The answer of a drag with the results `values`. Each result that differs from `before` has the former beside it. */
export function resultSentence(drag: Drag, values: readonly number[], before?: readonly number[]): string {
  const [now, was] = [resultsInWords(drag, values), resultsInWords(drag, before ?? values)];
  return drag.after.replaceAll(/\{([^{}]*)\}/g, (braces, name) => {
    const at = drag.results.findIndex((result) => result.name === name);
    return now[at] === was[at] ? (now[at] ?? braces) : `${now[at]} (was ${was[at]})`;
  });
}
