/** Works out, without running a scenario, which replicas its actions may add. */
import { MAX_REPLICAS } from "../../../base/ids.ts";
import { parseDuration } from "../../formats/duration.ts";
import { findFirstProblem, type JsonPath, problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import type { ActionFile, FileActionOf } from "./actionSchema.ts";
import type { ScenarioStep } from "./requestActions.ts";

/** An upper bound, because membership requests complete or fail only at run time. */
export interface MembershipBound {
  /** Maximum number of replicas that the run may have had. */
  readonly given: number;
  /** True once the voters may have changed. */
  readonly mayHaveChanged: boolean;
}

export function membershipBoundAfter(before: MembershipBound, step: ScenarioStep): MembershipBound {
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

/** When the action first runs. Lesson button actions have no time and sort last. */
function firstAt({ at, every }: ActionFile): number {
  const first = at ?? every;
  return first === undefined ? Number.POSITIVE_INFINITY : parseDuration(first);
}

/** The highest numbers that replicas can have in the run of a file. */
export interface HighestReplica {
  readonly ever: number;
  /** The highest replica number when the action runs. */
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

/** The problem of new voters in a run that has had `given` replicas: one is named twice, or a number is omitted. */
export function setMembersProblem(
  path: JsonPath,
  { voters }: FileActionOf<"setMembers">,
  given: number,
): ScenarioProblem | undefined {
  const numbers = numbersOf(voters);
  const most = Math.min(MAX_REPLICAS, given + new Set(numbers.filter((number) => number > given)).size);
  return findFirstProblem(voters, (name, at) => {
    if (voters.indexOf(name) < at)
      return problemAt([...path, "voters", at], `${name} is listed twice. List each voter only once.`, name);
    const message = `must be one of the replicas r1 to r${most}, not "${name}". New replicas are numbered consecutively, up to r${MAX_REPLICAS}.`;
    return (numbers[at] ?? 0) > most ? problemAt([...path, "voters", at], message, name) : undefined;
  });
}
