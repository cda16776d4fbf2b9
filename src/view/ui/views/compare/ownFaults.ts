/** Finds the faults that the open run already has, so that a comparison can repeat them or say that there are none. */

import { formatCount, formatList } from "../../../../base/formatText.ts";
import { formatClock } from "../../../../base/formatTime.ts";
import { groupBy } from "../../../../base/groupBy.ts";
import { type Micros, maxTime } from "../../../../base/units.ts";
import type { Command, SelectorCommand, TimedCommand } from "../../../../model/protocol/commands.ts";
import type { ComparedSpan, ComparisonRequest } from "../../../../model/protocol/comparison.ts";
import { isRepair } from "../../../../model/protocol/faults/faultTable.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { FAULT_DISPLAY } from "../../../store/faults/faultDisplay.ts";

type CommandKind = (Command | SelectorCommand)["kind"];

/** Includes every membership change, so that the cluster still has its first members before the first fault. */
const FAULT_NAMES: Readonly<Partial<Record<CommandKind, string>>> = {
  ...Object.fromEntries(Object.entries(FAULT_DISPLAY).map(([kind, { noun }]) => [kind, noun])),
  setLink: "a changed link",
  setGameDay: "random faults",
  restartAll: "a rolling restart",
  addReplica: "an added replica",
  changeMembers: "a membership change",
  deleteCategory: "a bulk delete",
  restoreBackup: "a restore",
};

const ACTION_NAMES: typeof FAULT_NAMES = { ...FAULT_NAMES, backup: "a backup", restart: "a restart", write: "a write" };

function kindOf(command: Command | SelectorCommand): CommandKind {
  return command.kind === "aimed" ? command.verb.kind : command.kind;
}

/** For example "a crash". */
export function nameAction(command: Command | SelectorCommand): string {
  return ACTION_NAMES[kindOf(command)] ?? "an action";
}

const MAX_NAMED_FAULTS = 3;

function endsFault({ command, ends }: TimedCommand): boolean {
  const verb = command.kind === "aimed" ? command.verb : command;
  return ends !== undefined || (verb.kind === "setGameDay" ? verb.plan === undefined : isRepair(verb));
}

function listFaults({ commands }: RunInputs): readonly { readonly at: Micros; readonly name: string }[] {
  return commands.flatMap((entry) => {
    const { at, command } = entry;
    const name = FAULT_NAMES[kindOf(command)];
    return name === undefined || endsFault(entry) ? [] : [{ at, name }];
  });
}

/** The time from the run's first fault to its last fault or repair, or undefined if it has no fault. */
export function findFaultPeriod(inputs: RunInputs): ComparedSpan | undefined {
  const faults = listFaults(inputs);
  const [first, last] = [faults[0], faults.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  return { from: first.at, to: maxTime(last.at, inputs.commands.findLast(endsFault)?.at ?? last.at) };
}

/** True if a compared run has a fault before the comparison ends. An earlier fault counts, since it may still last. */
export function includesFault(request: ComparisonRequest): boolean {
  const runs = request.kind === "runs" ? request.runs : [request];
  return runs.some(({ inputs }) => listFaults(inputs).some(({ at }) => at <= request.to));
}

/** Names the faults within the span, and says if the comparison ends before others. */
export function describeOwnFaults(inputs: RunInputs, { from, to }: ComparedSpan): readonly string[] {
  const faults = listFaults(inputs);
  // Both directions of a link, or several replicas, can fail at one instant.
  const groups = groupBy(
    faults.filter(({ at }) => at >= from && at <= to),
    ({ at, name }) => `${name} at ${formatClock(at)}`,
  );
  const faultTexts = groups
    .slice(0, MAX_NAMED_FAULTS)
    .map(({ 0: { at, name }, length }) => `${name}${length === 1 ? "" : ` (×${length})`} at ${formatClock(at)}`);
  const moreText = groups.length > faultTexts.length ? [`${formatCount(groups.length - faultTexts.length)} more`] : [];
  return [
    ...(groups.length === 0
      ? []
      : [`Each cluster repeats your run, with ${formatList([...faultTexts, ...moreText])}.`]),
    ...(faults.some(({ at }) => at > to) ? ["Your run has faults after this period, which are not compared."] : []),
  ];
}
