/**
 * Tracks numbered faults until a later command ends them. Each fault ends separately, on the replica or controller that it
 * hit. While faults of one kind overlap on a target, the newest applies.
 */

import { type Address, CONTROLLER, controllerMemberId } from "../../base/ids.ts";
import { hasDisconnection, type Network } from "../network/network.ts";
import type { Command, ReplicaSelectorCommand, SelectorCommand } from "../protocol/commands.ts";
import { FAULTS, hasEffect, isControllerCommand, type ReplicaCommand } from "../protocol/faults/faultTable.ts";
import { problem, type ResolvedCommand } from "./valueChecks.ts";
import type { ActiveFault } from "./world.ts";

/** The part of a run, or of a sharded cluster, that has faults. */
interface FaultState {
  readonly network: Network;
  activeFaults: readonly ActiveFault[];
}

type Fault = ActiveFault["fault"];

function hasTarget(command: Command | SelectorCommand): command is Fault {
  return "replicaId" in command || isControllerCommand(command);
}

function targetOf(fault: Fault): Address {
  if ("replicaId" in fault) return fault.replicaId;
  return fault.member === undefined ? CONTROLLER : controllerMemberId(fault.member);
}

/** True if `command` ends the fault regardless of its id. A command of the same kind only covers the fault. */
function isEndedBy({ fault }: ActiveFault, command: Fault): boolean {
  const { repair, alsoEndedBy = [] } = FAULTS[fault.kind];
  if (command.kind === fault.kind || targetOf(command) !== targetOf(fault)) return false;
  return command.kind === repair?.kind || alsoEndedBy.includes(command.kind);
}

function isSameFault({ fault: activeFault }: ActiveFault, fault: Fault): boolean {
  return activeFault.kind === fault.kind && targetOf(activeFault) === targetOf(fault);
}

/** Records a command that was executed. Without a number it replaces all faults of its kind on its target. */
export function recordFault(state: Pick<FaultState, "activeFaults">, fault: Command, number: number | undefined): void {
  if (!hasTarget(fault)) return;
  const otherFaults = state.activeFaults.filter(
    (active) => !isEndedBy(active, fault) && !(number === undefined && isSameFault(active, fault)),
  );
  // The network tracks its own disconnections.
  const isTracked = FAULTS[fault.kind].repair !== undefined && !hasEffect(fault, "disconnect");
  state.activeFaults = isTracked ? [...otherFaults, { fault, number }] : otherFaults;
}

/** Records a fault that extends an existing fault, such as a crash of a replica that is already down. */
export function recordRedundantFault(
  state: Pick<FaultState, "activeFaults">,
  fault: Command,
  number: number | undefined,
): void {
  if (!hasTarget(fault)) return;
  const isActive = state.activeFaults.some((active) => isSameFault(active, fault));
  if (isActive && number !== undefined) state.activeFaults = [...state.activeFaults, { fault, number }];
}

/** Records a crash in place of a rolling restart's planned stop, so that the replica starts when the crash ends. */
export function replacePlannedStop(
  state: Pick<FaultState, "activeFaults">,
  crash: ReplicaCommand,
  number: number | undefined,
): void {
  state.activeFaults = [
    ...state.activeFaults.filter((active) => !isSameFault(active, crash)),
    { fault: crash, number },
  ];
}

const ALREADY_ENDED: ResolvedCommand = {
  problem: problem("ends", "That fault has already ended, or never began."),
};

function aimAtTarget(requested: Fault | ReplicaSelectorCommand, fault: Fault): ResolvedCommand {
  if (requested.kind !== "aimed" && !("replicaId" in requested)) return { command: requested };
  if (!("replicaId" in fault)) return ALREADY_ENDED;
  return { command: { ...(requested.kind === "aimed" ? requested.verb : requested), replicaId: fault.replicaId } };
}

/**
 * Finds the command that ends the fault or partition `number` now. `requested` is the same command without a resolved
 * target.
 */
export function resolveFaultEnd(
  state: FaultState,
  number: number,
  requested: Command | SelectorCommand,
): ResolvedCommand {
  if (requested.kind === "heal" || requested.kind === "restore") {
    return hasDisconnection(state.network, number) ? { command: requested } : ALREADY_ENDED;
  }
  const index = state.activeFaults.findIndex((active) => active.number === number);
  const endedFault = state.activeFaults[index];
  if (endedFault === undefined || !(requested.kind === "aimed" || hasTarget(requested))) return ALREADY_ENDED;
  state.activeFaults = state.activeFaults.toSpliced(index, 1);
  const { kind } = endedFault.fault;
  const remainingIndex = state.activeFaults.findLastIndex((active) => isSameFault(active, endedFault.fault));
  const remainingFault = state.activeFaults[remainingIndex];
  if (remainingFault === undefined) return aimAtTarget(requested, endedFault.fault);
  const hasValues = FAULTS[kind].repair?.kind === kind;
  if (hasValues && remainingIndex < index) return { command: remainingFault.fault };
  return { problem: problem("ends", "Another fault of the same kind is still active there.") };
}
