/** Enumerates the combinations of a lesson's what-if values, and substitutes them into actions. */
import type { FileActions, WhatIfParameter } from "../../../model/protocol/lessons/lessonScenes.ts";

/** For each what-if parameter, an index into its values. */
export type WhatIfCombination = readonly number[];

/** Every combination is a separate run, and all are computed while the user reads. */
export const MAX_WHAT_IF_COMBINATIONS = 30;

type Valued = Pick<WhatIfParameter, "name" | "values" | "with">;

export function listCombinations(numbers: readonly Pick<WhatIfParameter, "values">[]): readonly WhatIfCombination[] {
  return numbers.reduce<readonly WhatIfCombination[]>(
    (choices, { values }) => choices.flatMap((choice) => values.map((_, place) => [...choice, place])),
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
  numbers: readonly Valued[],
  choice: WhatIfCombination,
): FileActions {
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
