/** Validates a lesson's what-if block (`drag`) for every combination of its values. */
import { actionCodec as actionForm, type EncodedAction } from "../actions/actionSchema.ts";
import {
  findFirstProblem,
  type JsonPath,
  problemAt,
  problemFromZodIssues,
  type ScenarioProblem,
  VALUE_PLACEHOLDER,
} from "../validation/scenarioProblem.ts";
import type { QuestionFile } from "./sceneSchema.ts";
import { listCombinations, MAX_WHAT_IF_COMBINATIONS, substituteWhatIfValues } from "./whatIfCombinations.ts";

type Problem = ScenarioProblem | undefined;
type WhatIfFile = NonNullable<QuestionFile["drag"]>;

/** Options that link one action to another. They could clash with the lesson's own script. */
const LINKING_OPTIONS = ["for", "label", "script", "leftOut", "was"] as const;

function numberProblem(
  path: JsonPath,
  { values, start, with: linkedValues = {} }: WhatIfFile["numbers"][number],
): Problem {
  if (values.some((value, index) => value <= (values[index - 1] ?? Number.NEGATIVE_INFINITY)))
    return problemAt([...path, "values"], "must be in ascending order", values);
  if (!values.includes(start)) return problemAt([...path, "start"], 'must be one of "values"', start);
  const [name] = Object.entries(linkedValues).find(([, valueList]) => valueList.length !== values.length) ?? [];
  if (name === undefined) return undefined;
  return problemAt([...path, "with", name], `must have ${values.length} entries, one for each of "values"`);
}

/** The problem of a sentence that does not have each of `names` in braces exactly once. */
function namesProblem(
  path: JsonPath,
  text: string,
  definitions: readonly { readonly name: string }[],
  list: string,
): Problem {
  const [placeholders, names] = [
    [...text.matchAll(/\{([^{}]*)\}/g)].map(([, name]) => name),
    definitions.map(({ name }) => name),
  ];
  const unknown = placeholders.find((name) => !names.some((definedName) => definedName === name));
  if (unknown !== undefined)
    return problemAt(
      path,
      `{${unknown}} is not defined. Add it to "${list}", or remove it from ${VALUE_PLACEHOLDER}.`,
      text,
    );
  const misused = names.find(
    (name, index) =>
      placeholders.filter((placeholder) => placeholder === name).length !== 1 || names.indexOf(name) < index,
  );
  if (misused === undefined) return undefined;
  return problemAt(path, `{${misused}} must appear exactly once in ${VALUE_PLACEHOLDER} and once in "${list}".`, text);
}

/** The problem of a number that changes no action. */
function unusedProblem(
  path: JsonPath,
  { name, with: linkedValues }: WhatIfFile["numbers"][number],
  whatIf: WhatIfFile,
): Problem {
  const actions = JSON.stringify(whatIf.do);
  const isUsed = [name, ...Object.keys(linkedValues ?? {})].some((placeholder) => actions.includes(`{${placeholder}}`));
  return isUsed
    ? undefined
    : problemAt(
        [...path, "name"],
        `${VALUE_PLACEHOLDER} is never used. Put it in braces in an action under "do".`,
        name,
      );
}

function filledProblem(
  check: (path: JsonPath, action: EncodedAction) => Problem,
  path: JsonPath,
  substitutedAction: unknown,
): Problem {
  const parsed = actionForm.schema.safeParse(substitutedAction);
  if (!parsed.success) {
    const problem = problemFromZodIssues(substitutedAction, parsed.error.issues);
    return { ...problem, path: [...path, ...problem.path] };
  }
  if (parsed.data.at === undefined) return problemAt([...path, "at"], "is missing");
  const key = LINKING_OPTIONS.find((name) => Object.hasOwn(parsed.data, name));
  return key === undefined
    ? check(path, parsed.data)
    : problemAt([...path, key], "is not allowed in the actions of a drag. Remove it.");
}

/** Returns the first problem. `check` validates a single action. */
export function validateWhatIf(
  check: (path: JsonPath, action: EncodedAction) => Problem,
  path: JsonPath,
  whatIf: WhatIfFile,
): Problem {
  const { numbers, results } = whatIf;
  const count = numbers.reduce((product, { values }) => product * values.length, 1);
  if (count > MAX_WHAT_IF_COMBINATIONS)
    return problemAt(
      [...path, "numbers"],
      `the values form ${count} combinations, but the limit is ${MAX_WHAT_IF_COMBINATIONS}. Remove some values.`,
    );
  return (
    findFirstProblem(numbers, (parameter, index) => numberProblem([...path, "numbers", index], parameter)) ??
    namesProblem([...path, "say"], whatIf.say, numbers, "numbers") ??
    namesProblem([...path, "after"], whatIf.after, results, "results") ??
    findFirstProblem(listCombinations(numbers), (choice) =>
      findFirstProblem(substituteWhatIfValues(whatIf.do, numbers, choice), (substitutedAction, index) =>
        filledProblem(check, [...path, "do", index], substitutedAction),
      ),
    ) ??
    findFirstProblem(numbers, (parameter, index) => unusedProblem([...path, "numbers", index], parameter, whatIf))
  );
}
