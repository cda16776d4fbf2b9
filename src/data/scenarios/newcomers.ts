/** The replicas that the actions of a scenario add, as far as the file alone tells. */
import { MAX_REPLICAS, type ReplicaId } from "../../base/ids.ts";
import type { ActionFile } from "./actionSchema.ts";
import { durationOf } from "./duration.ts";
import type { ScenarioStep } from "./words.ts";

/** Number of replicas that a run has had, and of its voters if every order so far is carried out. */
export interface Headcount {
  readonly given: number;
  readonly voters: number;
}

/** The headcount after a command. */
export function headcountAfter({ given, voters }: Headcount, step: ScenarioStep): Headcount {
  const command = step.kind === "aimed" ? step.verb : step;
  const more = Math.min(given + 1, MAX_REPLICAS);
  switch (command.kind) {
    case "addReplica":
      return { given: more, voters: Math.min(voters + 1, MAX_REPLICAS) };
    case "replaceReplica":
      return { given: more, voters };
    case "removeReplica":
      return { given, voters: Math.max(1, voters - 1) };
    case "forceNewCluster":
      return { given, voters: 1 };
    case "changeMembers":
      return { given: highestOf(given, command.voters), voters: new Set(command.voters).size };
    default:
      return { given, voters };
  }
}

function highestOf(given: number, ids: readonly (ReplicaId | number)[]): number {
  return ids.reduce<number>((highest, id) => Math.max(highest, id), given);
}

function firstAt({ at, every }: ActionFile): number {
  return durationOf(at ?? every ?? "0s");
}

/** Returns a function for the highest number that a replica can have when an action is due; without one, ever. */
export function highestReplica(first: number, actions: readonly ActionFile[]): (action?: ActionFile) => number {
  const adding = actions.filter((one) => ["addReplica", "replaceReplica", "setMembers"].includes(one.do));
  const inOrder = adding.toSorted((a, b) => firstAt(a) - firstAt(b));
  const steps: { readonly at: number; readonly given: number }[] = [];
  for (const one of inOrder) {
    const before = steps.at(-1)?.given ?? first;
    const times = one.every === undefined ? 1 : (one.times ?? MAX_REPLICAS);
    const numbers = one.do === "setMembers" ? one.voters.map((name) => Number(name.slice(1))) : [before + times];
    const given = Math.min(MAX_REPLICAS, highestOf(before, numbers));
    if (given > before) steps.push({ at: firstAt(one), given });
  }
  return (action) => steps.findLast(({ at }) => action === undefined || at <= firstAt(action))?.given ?? first;
}
