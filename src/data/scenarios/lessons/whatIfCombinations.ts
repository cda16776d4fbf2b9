/** Enumerates the combinations of a lesson's what-if values, and substitutes them into actions. */
import type { FileActions, WhatIfParameter } from "../../../model/protocol/lessons/lessonScenes.ts";

/** For each what-if parameter, an index into its values. */
export type WhatIfCombination = readonly number[];

/** Every combination is a separate run, and all are computed while the user reads. */
export const MAX_WHAT_IF_COMBINATIONS = 30;

type ParameterValues = Pick<WhatIfParameter, "name" | "values" | "with">;

export function listCombinations(numbers: readonly Pick<WhatIfParameter, "values">[]): readonly WhatIfCombination[] {
  return numbers.reduce<readonly WhatIfCombination[]>(
    (choices, { values }) => choices.flatMap((choice) => values.map((_, index) => [...choice, index])),
    [[]],
  );
}

/** The combination that matches the unmodified run. */
export function initialCombination(numbers: readonly WhatIfParameter[]): WhatIfCombination {
  return numbers.map(({ values, start }) => values.indexOf(start));
}

/** Replaces `{name}` placeholders. A string that is only a placeholder takes the value's own type. */
export function substituteWhatIfValues(
  actions: FileActions,
  numbers: readonly ParameterValues[],
  choice: WhatIfCombination,
): FileActions {
  const valueByPlaceholder = new Map<string, unknown>(
    numbers.flatMap(({ name, values, with: linkedValues }, index) =>
      Object.entries({ ...linkedValues, [name]: values }).map(
        ([placeholder, valueList]) => [`{${placeholder}}`, valueList[choice[index] ?? 0]] as const,
      ),
    ),
  );
  const substitute = (_key: string, value: unknown): unknown =>
    typeof value === "string"
      ? (valueByPlaceholder.get(value) ??
        value.replaceAll(/\{[^{}]*\}/g, (braces) => String(valueByPlaceholder.get(braces) ?? braces)))
      : value;
  return JSON.parse(JSON.stringify(actions), substitute);
}
