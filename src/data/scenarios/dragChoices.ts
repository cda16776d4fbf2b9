/** The choices of values that the numbers of a drag have, and the actions of each. */
import type { FileActions, NumberToDrag } from "../../model/protocol/scene.ts";

/** One value for each number, as its place in the number's values. */
export type DragValues = readonly number[];

/** Largest number of choices of one drag. Each is a run, and all are computed while a person reads. */
export const MOST_DRAG_CHOICES = 30;

type Valued = Pick<NumberToDrag, "name" | "values" | "with">;

export function allChoices(numbers: readonly Pick<NumberToDrag, "values">[]): readonly DragValues[] {
  return numbers.reduce<readonly DragValues[]>(
    (choices, { values }) => choices.flatMap((choice) => values.map((_, place) => [...choice, place])),
    [[]],
  );
}

/** The values that the run has by itself. */
export function startingChoice(numbers: readonly NumberToDrag[]): DragValues {
  return numbers.map(({ values, start }) => values.indexOf(start));
}

/** `actions` with the values of `choice`. A text that is only a name in braces becomes the value itself. */
export function filledActions(actions: FileActions, numbers: readonly Valued[], choice: DragValues): FileActions {
  const named = new Map<string, unknown>(
    numbers.flatMap(({ name, values, with: others }, at) =>
      Object.entries({ ...others, [name]: values }).map(([own, all]) => [`{${own}}`, all[choice[at] ?? 0]] as const),
    ),
  );
  const filled = (_key: string, value: unknown): unknown =>
    typeof value === "string"
      ? (named.get(value) ?? value.replaceAll(/\{[^{}]*\}/g, (braces) => String(named.get(braces) ?? braces)))
      : value;
  return JSON.parse(JSON.stringify(actions), filled);
}
