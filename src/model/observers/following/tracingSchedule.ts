/**
 * Decides from a run's inputs when an item has to be traced without a gap. At other times its trace is dormant: it has
 * no steps, and restarts from the cluster's state in every period. A replay may therefore skip dormant periods.
 */
import { type Micros, micros, NEVER, seconds, ZERO } from "../../../base/units.ts";
import type { TimedCommand } from "../../protocol/commands.ts";

const PERIOD = seconds(30);
/** The first period is longer, so that the versions in a short run all have their own numbers. */
const FIRST_PERIOD = seconds(90);

/** The commands that can copy or lose a write that all replicas already have. */
const DATA_COMMANDS: ReadonlySet<TimedCommand["command"]["kind"]> = new Set([
  "retry",
  "wipe",
  "corrupt",
  "restoreBackup",
  "addReplica",
  "replaceReplica",
  "changeMembers",
  "forceNewCluster",
] as const);

export function findPeriodStart(at: Micros): Micros {
  return at < FIRST_PERIOD ? ZERO : micros(at - (at % PERIOD));
}

function isOperationOn(id: string, { command }: TimedCommand): boolean {
  if (command.kind === "write") return command.draft.id === id;
  return command.kind === "read" ? command.id === id : command.kind === "deleteCategory";
}

/** The times of the commands that wake the item's trace, in order. */
export function listWakeTimes(id: string, commands: readonly TimedCommand[]): readonly Micros[] {
  const firstAt = commands.find((timedCommand) => isOperationOn(id, timedCommand))?.at ?? NEVER;
  return commands.flatMap((timedCommand) => {
    const { at, command } = timedCommand;
    const { kind } = command.kind === "aimed" ? command.verb : command;
    return at >= firstAt && (DATA_COMMANDS.has(kind) || isOperationOn(id, timedCommand)) ? at : [];
  });
}
