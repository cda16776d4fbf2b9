/** Works out, without running a scenario, which replicas its actions may add. */
import { MAX_REPLICAS } from "../../../base/ids.ts";
import { parseDuration } from "../../formats/duration.ts";
import { findFirstProblem, type JsonPath, problemAt, type ScenarioProblem } from "../validation/scenarioProblem.ts";
import type { EncodedAction, FileActionOf } from "./actionSchema.ts";
import type { ScenarioStep } from "./requestActions.ts";

/** An upper bound, because membership requests complete or fail only at run time. */
export interface MembershipBound {
  readonly maxReplicas: number;
  /** True once the voters may have changed. */
  readonly mayHaveChanged: boolean;
}

export function membershipBoundAfter(previousBound: MembershipBound, step: ScenarioStep): MembershipBound {
  const command = step.kind === "aimed" ? step.verb : step;
  switch (command.kind) {
    case "addReplica":
    case "replaceReplica":
      return { maxReplicas: Math.min(previousBound.maxReplicas + 1, MAX_REPLICAS), mayHaveChanged: true };
    case "removeReplica":
    case "forceNewCluster":
      return { ...previousBound, mayHaveChanged: true };
    case "changeMembers":
      return { maxReplicas: highestOf(previousBound.maxReplicas, command.voters), mayHaveChanged: true };
    default:
      return previousBound;
  }
}

function highestOf(highestExisting: number, numbers: readonly number[]): number {
  return numbers.reduce((highest, number) => Math.max(highest, number), highestExisting);
}

function parseReplicaNumbers(names: readonly string[]): readonly number[] {
  return names.map((name) => Number(name.slice(1)));
}

/** When the action first runs. Lesson button actions have no time and sort last. */
function firstRunTime({ at, every }: EncodedAction): number {
  const firstTime = at ?? every;
  return firstTime === undefined ? Number.POSITIVE_INFINITY : parseDuration(firstTime);
}

export interface ReplicaBounds {
  readonly ever: number;
  /** The highest replica number when the action runs. */
  at(action: EncodedAction): number;
  /** The highest number right before an action that adds replicas. */
  before(action: EncodedAction): number;
}

/** The highest numbers in a run that begins with `initialCount` replicas. */
export function findReplicaBounds(initialCount: number, actions: readonly EncodedAction[]): ReplicaBounds {
  const addingActions = actions.filter((action) => ["addReplica", "replaceReplica", "setMembers"].includes(action.do));
  const increases: { readonly at: number; readonly maxReplicas: number }[] = [];
  const boundsByAction = new Map<EncodedAction, number>();
  let highestEver = initialCount;
  for (const action of addingActions.toSorted((a, b) => firstRunTime(a) - firstRunTime(b))) {
    boundsByAction.set(action, highestEver);
    const times = action.every === undefined ? 1 : (action.times ?? MAX_REPLICAS);
    const highestAfter = Math.min(
      MAX_REPLICAS,
      highestOf(highestEver, action.do === "setMembers" ? parseReplicaNumbers(action.voters) : [highestEver + times]),
    );
    if (highestAfter > highestEver) increases.push({ at: firstRunTime(action), maxReplicas: highestAfter });
    highestEver = highestAfter;
  }
  return {
    ever: highestEver,
    at: (action) => increases.findLast(({ at }) => at <= firstRunTime(action))?.maxReplicas ?? initialCount,
    before: (action) => boundsByAction.get(action) ?? highestEver,
  };
}

/** The problem of new voters in a run that has had `highestExisting` replicas: one is named twice, or a number is omitted. */
export function setMembersProblem(
  path: JsonPath,
  { voters }: FileActionOf<"setMembers">,
  highestExisting: number,
): ScenarioProblem | undefined {
  const numbers = parseReplicaNumbers(voters);
  const maxNumber = Math.min(
    MAX_REPLICAS,
    highestExisting + new Set(numbers.filter((number) => number > highestExisting)).size,
  );
  return findFirstProblem(voters, (name, index) => {
    if (voters.indexOf(name) < index)
      return problemAt([...path, "voters", index], `${name} is listed twice. List each voter only once.`, name);
    const message = `must be one of the replicas r1 to r${maxNumber}, not "${name}". New replicas are numbered consecutively, up to r${MAX_REPLICAS}.`;
    return (numbers[index] ?? 0) > maxNumber ? problemAt([...path, "voters", index], message, name) : undefined;
  });
}
