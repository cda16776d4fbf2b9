/** Checks whether the keys of a drag fit together, with each choice of its values. */
import { type ActionFile, action as actionForm } from "./actionSchema.ts";
import { allChoices, filledActions, MOST_DRAG_CHOICES } from "./dragChoices.ts";
import { firstProblem, firstWrong, type Path, problemAt, type ScenarioProblem, VALUE } from "./problem.ts";
import type { AskFile } from "./sceneSchema.ts";

type Problem = ScenarioProblem | undefined;
type DragFile = NonNullable<AskFile["drag"]>;

/** Keys that tie an action to a later one, which the lesson's own script would mix up with its own. */
const TYING = ["for", "label", "script", "leftOut", "was"] as const;

function numberProblem(path: Path, { values, start, with: others = {} }: DragFile["numbers"][number]): Problem {
  if (values.some((value, at) => value <= (values[at - 1] ?? Number.NEGATIVE_INFINITY)))
    return problemAt([...path, "values"], "must rise from each value to the next", values);
  if (!values.includes(start)) return problemAt([...path, "start"], 'must be one of "values"', start);
  const [name] = Object.entries(others).find(([, all]) => all.length !== values.length) ?? [];
  if (name === undefined) return undefined;
  return problemAt([...path, "with", name], `must have ${values.length} entries, one for each of "values"`);
}

/** The problem of a sentence that does not have each of `names` in braces exactly once. */
function namesProblem(path: Path, text: string, named: readonly { readonly name: string }[], list: string): Problem {
  const [said, names] = [[...text.matchAll(/\{([^{}]*)\}/g)].map(([, name]) => name), named.map(({ name }) => name)];
  const unknown = said.find((name) => !names.some((known) => known === name));
  if (unknown !== undefined) return problemAt(path, `names {${unknown}}, which is not in "${list}": ${VALUE}`, text);
  const odd = names.find((name, at) => said.filter((one) => one === name).length !== 1 || names.indexOf(name) < at);
  if (odd === undefined) return undefined;
  return problemAt(path, `must name {${odd}} once, and "${list}" must have it once: ${VALUE}`, text);
}

/** The problem of a number that changes no action. */
function unusedProblem(path: Path, { name, with: others }: DragFile["numbers"][number], drag: DragFile): Problem {
  const actions = JSON.stringify(drag.do);
  const isUsed = [name, ...Object.keys(others ?? {})].some((one) => actions.includes(`{${one}}`));
  return isUsed ? undefined : problemAt([...path, "name"], `must stand in "do", in braces: ${VALUE}`, name);
}

function filledProblem(check: (path: Path, action: ActionFile) => Problem, path: Path, filled: unknown): Problem {
  const read = actionForm.check.safeParse(filled);
  if (!read.success) {
    const problem = firstProblem(filled, read.error.issues);
    return { ...problem, path: [...path, ...problem.path] };
  }
  if (read.data.at === undefined) return problemAt([...path, "at"], "is missing");
  const key = TYING.find((name) => Object.hasOwn(read.data, name));
  return key === undefined ? check(path, read.data) : problemAt([...path, key], "has no place in a drag");
}

/** The first contradiction in a drag. `check` finds the problem of one action. */
export function dragProblem(check: (path: Path, action: ActionFile) => Problem, path: Path, drag: DragFile): Problem {
  const { numbers, results } = drag;
  const count = numbers.reduce((product, { values }) => product * values.length, 1);
  if (count > MOST_DRAG_CHOICES)
    return problemAt([...path, "numbers"], `must make at most ${MOST_DRAG_CHOICES} runs together, and make ${count}`);
  return (
    firstWrong(numbers, (number, at) => numberProblem([...path, "numbers", at], number)) ??
    namesProblem([...path, "say"], drag.say, numbers, "numbers") ??
    namesProblem([...path, "after"], drag.after, results, "results") ??
    firstWrong(allChoices(numbers), (choice) =>
      firstWrong(filledActions(drag.do, numbers, choice), (one, at) => filledProblem(check, [...path, "do", at], one)),
    ) ??
    firstWrong(numbers, (number, at) => unusedProblem([...path, "numbers", at], number, drag))
  );
}
