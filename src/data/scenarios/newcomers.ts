/** The replicas that the actions of a scenario add, as far as the file alone tells. */
import { MAX_REPLICAS } from "../../base/ids.ts";
import type { ActionFile, ActionOf } from "./actionSchema.ts";
import { durationOf } from "./duration.ts";
import { firstWrong, type Path, problemAt, type ScenarioProblem } from "./problem.ts";
import type { ScenarioStep } from "./words.ts";

/** The members of a run at some point of its file. Only the run knows when an order is carried out, or refused. */
export interface Headcount {
  /** Largest number of replicas that the run may have had. */
  readonly given: number;
  /** True once the voters may have changed. */
  readonly mayHaveChanged: boolean;
}

/** The headcount after a command. */
export function headcountAfter(before: Headcount, step: ScenarioStep): Headcount {
  const command = step.kind === "aimed" ? step.verb : step;
  switch (command.kind) {
    case "addReplica":
    case "replaceReplica":
      return { given: Math.min(before.given + 1, MAX_REPLICAS), mayHaveChanged: true };
    case "removeReplica":
    case "forceNewCluster":
      return { ...before, mayHaveChanged: true };
    case "changeMembers":
      return { given: highestOf(before.given, command.voters), mayHaveChanged: true };
    default:
      return before;
  }
}

function highestOf(given: number, numbers: readonly number[]): number {
  return numbers.reduce((highest, number) => Math.max(highest, number), given);
}

function numbersOf(names: readonly string[]): readonly number[] {
  return names.map((name) => Number(name.slice(1)));
}

/** The instant at which an action is first due. That of a lesson's button has none, and comes after all others. */
function firstAt({ at, every }: ActionFile): number {
  const first = at ?? every;
  return first === undefined ? Number.POSITIVE_INFINITY : durationOf(first);
}

/** The highest numbers that replicas can have in the run of a file. */
export interface HighestReplica {
  readonly ever: number;
  /** The highest number at the instant of an action. */
  at(action: ActionFile): number;
  /** The highest number right before an action that adds replicas. */
  before(action: ActionFile): number;
}

/** The highest numbers in a run that begins with `first` replicas. */
export function highestReplica(first: number, actions: readonly ActionFile[]): HighestReplica {
  const adding = actions.filter((one) => ["addReplica", "replaceReplica", "setMembers"].includes(one.do));
  const steps: { readonly at: number; readonly given: number }[] = [];
  const before = new Map<ActionFile, number>();
  let ever = first;
  for (const one of adding.toSorted((a, b) => firstAt(a) - firstAt(b))) {
    before.set(one, ever);
    const times = one.every === undefined ? 1 : (one.times ?? MAX_REPLICAS);
    const given = Math.min(
      MAX_REPLICAS,
      highestOf(ever, one.do === "setMembers" ? numbersOf(one.voters) : [ever + times]),
    );
    if (given > ever) steps.push({ at: firstAt(one), given });
    ever = given;
  }
  return {
    ever,
    at: (action) => steps.findLast(({ at }) => at <= firstAt(action))?.given ?? first,
    before: (action) => before.get(action) ?? ever,
  };
}

/** The problem of new voters in a run that has had `given` replicas: one is named twice, or a number is left out. */
export function setMembersProblem(
  path: Path,
  { voters }: ActionOf<"setMembers">,
  given: number,
): ScenarioProblem | undefined {
  const numbers = numbersOf(voters);
  const most = Math.min(MAX_REPLICAS, given + new Set(numbers.filter((number) => number > given)).size);
  return firstWrong(voters, (name, at) => {
    if (voters.indexOf(name) < at) return problemAt([...path, "voters", at], "is named twice", name);
    const message = `must be one of the replicas r1 to r${most}: new ones get the next numbers, up to r${MAX_REPLICAS}`;
    return (numbers[at] ?? 0) > most ? problemAt([...path, "voters", at], message, name) : undefined;
  });
}
