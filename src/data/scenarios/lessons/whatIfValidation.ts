/** Validates a lesson's what-if block (`drag`) for every combination of its values. */
import { type ActionFile, actionCodec as actionForm } from "../actions/actionSchema.ts";
import {
  findFirstProblem,
  type JsonPath,
  problemAt,
  problemFromZodIssues,
  type ScenarioProblem,
  VALUE_PLACEHOLDER,
} from "../validation/scenarioProblem.ts";
import type { AskFile } from "./sceneSchema.ts";
import { listCombinations, MAX_WHAT_IF_COMBINATIONS, substituteWhatIfValues } from "./whatIfCombinations.ts";

type Problem = ScenarioProblem | undefined;
type WhatIfFile = NonNullable<AskFile["drag"]>;

/** Options that link one action to another. They could clash with the lesson's own script. */
const LINKING_OPTIONS = ["for", "label", "script", "leftOut", "was"] as const;

function numberProblem(path: JsonPath, { values, start, with: others = {} }: WhatIfFile["numbers"][number]): Problem {
  if (values.some((value, at) => value <= (values[at - 1] ?? Number.NEGATIVE_INFINITY)))
    return problemAt([...path, "values"], "must be in ascending order", values);
  if (!values.includes(start)) return problemAt([...path, "start"], 'must be one of "values"', start);
  const [name] = Object.entries(others).find(([, all]) => all.length !== values.length) ?? [];
  if (name === undefined) return undefined;
  return problemAt([...path, "with", name], `must have ${values.length} entries, one for each of "values"`);
}

/** The problem of a sentence that does not have each of `names` in braces exactly once. */
function namesProblem(
  path: JsonPath,
  text: string,
  named: readonly { readonly name: string }[],
  list: string,
): Problem {
  const [said, names] = [[...text.matchAll(/\{([^{}]*)\}/g)].map(([, name]) => name), named.map(({ name }) => name)];
  const unknown = said.find((name) => !names.some((known) => known === name));
  if (unknown !== undefined)
    return problemAt(
      path,
      `{${unknown}} is not defined. Add it to "${list}", or remove it from ${VALUE_PLACEHOLDER}.`,
      text,
    );
  const odd = names.find((name, at) => said.filter((one) => one === name).length !== 1 || names.indexOf(name) < at);
  if (odd === undefined) return undefined;
  return problemAt(path, `{${odd}} must appear exactly once in ${VALUE_PLACEHOLDER} and once in "${list}".`, text);
}

/** The problem of a number that changes no action. */
function unusedProblem(
  path: JsonPath,
  { name, with: others }: WhatIfFile["numbers"][number],
  drag: WhatIfFile,
): Problem {
  const actions = JSON.stringify(drag.do);
  const isUsed = [name, ...Object.keys(others ?? {})].some((one) => actions.includes(`{${one}}`));
  return isUsed
    ? undefined
    : problemAt(
        [...path, "name"],
        `${VALUE_PLACEHOLDER} is never used. Put it in braces in an action under "do".`,
        name,
      );
}

function filledProblem(
  check: (path: JsonPath, action: ActionFile) => Problem,
  path: JsonPath,
  filled: unknown,
): Problem {
  const read = actionForm.check.safeParse(filled);
  if (!read.success) {
    const problem = problemFromZodIssues(filled, read.error.issues);
    return { ...problem, path: [...path, ...problem.path] };
  }
  if (read.data.at === undefined) return problemAt([...path, "at"], "is missing");
  const key = LINKING_OPTIONS.find((name) => Object.hasOwn(read.data, name));
  return key === undefined
    ? check(path, read.data)
    : problemAt([...path, key], "is not allowed in the actions of a drag. Remove it.");
}

/** Returns the first problem. `check` validates a single action. */
export function validateWhatIf(
  check: (path: JsonPath, action: ActionFile) => Problem,
  path: JsonPath,
  drag: WhatIfFile,
): Problem {
  const { numbers, results } = drag;
  const count = numbers.reduce((product, { values }) => product * values.length, 1);
  if (count > MAX_WHAT_IF_COMBINATIONS)
    return problemAt(
      [...path, "numbers"],
      `the values form ${count} combinations, but the limit is ${MAX_WHAT_IF_COMBINATIONS}. Remove some values.`,
    );
  return (
    findFirstProblem(numbers, (number, at) => numberProblem([...path, "numbers", at], number)) ??
    namesProblem([...path, "say"], drag.say, numbers, "numbers") ??
    namesProblem([...path, "after"], drag.after, results, "results") ??
    findFirstProblem(listCombinations(numbers), (choice) =>
      findFirstProblem(substituteWhatIfValues(drag.do, numbers, choice), (one, at) =>
        filledProblem(check, [...path, "do", at], one),
      ),
    ) ??
    findFirstProblem(numbers, (number, at) => unusedProblem([...path, "numbers", at], number, drag))
  );
}
