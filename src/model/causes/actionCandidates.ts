/** Lists the actions that may have caused an outcome, each with its repair, and removes them from a run's commands. */
import { deepEqual } from "../../base/equality.ts";
import type { ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ClusterState } from "../cluster/state.ts";
import type { Command, TimedCommand } from "../protocol/commands.ts";
import { linkQualityOverride, type RunConfig } from "../protocol/config/config.ts";
import { FAULTS, hasEffect, isControllerCommand } from "../protocol/faults/faultTable.ts";
import type { RunInputs } from "../protocol/session.ts";

export interface ExecutedCommand {
  /** The command with its target resolved. */
  readonly command: Command;
  /** The leader just before the command. */
  readonly leader?: ReplicaId | undefined;
}

export interface ActionCandidate extends ExecutedCommand {
  readonly index: number;
  readonly at: Micros;
  /** The index of the command that ends it. */
  repairIndex?: number;
  /** For a fault that is active when the episode begins: the command that ends it then. */
  readonly earlyRepair: Pick<TimedCommand, "command" | "ends"> | undefined;
}

/** Requests are what the cluster is there for. The settings are candidates only if they are weak (`weakSettings.ts`). */
const NO_ACTIONS: ReadonlySet<Command["kind"]> = new Set([
  ...(["write", "read", "search", "retry", "deleteCategory", "reembed", "setRates"] as const),
  ...(["setMode", "setQuorum", "setPolicy", "setRule", "setDegrade", "setLeaderless"] as const),
  ...(["setController", "setMembership"] as const),
]);

/** The command that undoes a lasting fault; undefined for any other command. */
function createRepair(command: Command, { network }: RunConfig): Command | undefined {
  if (command.kind === "setGameDay") return { ...command, plan: undefined };
  if (command.kind === "setNetwork") return { ...command, quality: network.quality };
  if (command.kind === "setLink")
    return { ...command, quality: linkQualityOverride(network, command.from, command.to) };
  if (command.kind === "cut") return { ...command, kind: "restore" };
  if (hasEffect(command, "disconnect")) return { kind: "heal" };
  if ("replicaId" in command) {
    const repair = FAULTS[command.kind].repair;
    return repair?.kind === "heal" ? repair : repair && { ...repair, replicaId: command.replicaId };
  }
  if (!isControllerCommand(command)) return undefined;
  const { repair } = FAULTS[command.kind];
  return repair && { ...command, ...repair };
}

function isRepair(command: Command, config: RunConfig): boolean {
  const repair = createRepair(command, config);
  if (repair !== undefined) return deepEqual(command, repair);
  return Object.values(FAULTS).some((fault) => fault.repair?.kind === command.kind);
}

/** A command from before the episode, for which the run no longer knows more than the last target of each label. */
function recallCommand({ command }: TimedCommand, { selectors }: ClusterState): ExecutedCommand | undefined {
  if (command.kind === "leftOut" || command.kind === "nextMessage") return undefined;
  if (command.kind !== "aimed") return { command };
  const replicaId = selectors.targetByLabel.get(command.label);
  return replicaId === undefined ? undefined : { command: { ...command.verb, replicaId } };
}

/** The faults that are active in `start`, the state in which the episode begins, and the actions up to `end`. */
export function listActionCandidates(
  { commands, config }: RunInputs,
  start: ClusterState,
  executed: ReadonlyMap<number, ExecutedCommand>,
  end: Micros,
): readonly ActionCandidate[] {
  const candidates = new Set<ActionCandidate>();
  const activeFaults = new Map<ActionCandidate, Command>();
  for (const [index, timed] of commands.entries()) {
    const isPast = index < start.commands.length;
    const action = executed.get(index) ?? (isPast ? recallCommand(timed, start) : undefined);
    if (timed.at >= end) break;
    if (timed.ends === undefined && (action === undefined || NO_ACTIONS.has(action.command.kind))) continue;
    const repair = action && createRepair(action.command, config);
    const isFault = action !== undefined && timed.ends === undefined && !isRepair(action.command, config);
    for (const [fault, itsRepair] of activeFaults) {
      const isReplaced = isPast && isFault && timed.starts === undefined && deepEqual(repair, itsRepair);
      const isEnded =
        timed.ends === undefined ? deepEqual(action?.command, itsRepair) : timed.ends === commands[fault.index]?.starts;
      if (!isEnded && !isReplaced) continue;
      activeFaults.delete(fault);
      if (isPast) candidates.delete(fault);
      else fault.repairIndex = index;
    }
    if (!isFault || (isPast && repair === undefined)) continue;
    const ending = timed.starts === undefined ? {} : { ends: timed.starts };
    const candidate = {
      ...action,
      index,
      at: timed.at,
      earlyRepair: isPast && repair ? { command: repair, ...ending } : undefined,
    };
    candidates.add(candidate);
    if (repair !== undefined) activeFaults.set(candidate, repair);
  }
  return [...candidates];
}

/** The commands after the first `pastCount`, without the `removed` ones among the `candidates`. They begin at `at`. */
export function removeActions(
  commands: readonly TimedCommand[],
  { at, pastCount }: { readonly at: Micros; readonly pastCount: number },
  candidates: readonly ActionCandidate[],
  removed: readonly ActionCandidate[],
  executed: ReadonlyMap<number, ExecutedCommand>,
): readonly TimedCommand[] {
  const omitted = new Set(removed.flatMap(({ index, repairIndex }) => [index, repairIndex]));
  // One heal can end several partitions.
  for (const candidate of candidates) if (!removed.includes(candidate)) omitted.delete(candidate.repairIndex);
  const omittedLabels = new Set<number>();
  const later = commands.flatMap((timed, index): TimedCommand | [] => {
    const { command } = timed;
    if (index < pastCount) return [];
    if (command.kind !== "aimed") return omitted.has(index) ? [] : timed;
    if (command.aim !== "same") omittedLabels[omitted.has(index) ? "add" : "delete"](command.label);
    if (omitted.has(index)) return [];
    // A command for "the same" replica keeps its target when the command that it refers to is gone.
    return omittedLabels.has(command.label) ? { ...timed, command: executed.get(index)?.command ?? command } : timed;
  });
  return [...removed.flatMap(({ earlyRepair }) => (earlyRepair ? { at, ...earlyRepair } : [])), ...later];
}
