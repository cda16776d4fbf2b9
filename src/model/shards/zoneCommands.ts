/**
 * Resolves commands that come from an action on a zone. A joining machine picks its zone during the run, so a scenario
 * lists every machine that might be in the zone, and the run decides when the command is due.
 */
import type { Address } from "../../base/ids.ts";
import { hasDisconnection } from "../network/network.ts";
import type { NextCommand, ZoneCondition } from "../protocol/commands.ts";
import type { MachineId } from "../protocol/shards/shards.ts";
import { type MachinesState, machineOf } from "./machines.ts";

function listMachines({ config }: MachinesState, zone: string): readonly MachineId[] {
  return config.shards.zones?.find(({ name }) => name === zone)?.machines ?? [];
}

function isMet(state: MachinesState, { machine, zone }: ZoneCondition): boolean {
  const zoneMachines = listMachines(state, zone);
  const current = zoneMachines.filter((id) => machineOf(state, id) !== undefined);
  // A command for an empty zone goes ahead, so that it is reported as ignored instead of vanishing.
  return (current.length > 0 ? current : zoneMachines).includes(machine);
}

/** The command to run for the zones as they are now, or undefined if its machine is not in the zone. */
export function resolveZoneCommand(
  state: MachinesState,
  { command, ifInZone, ends }: NextCommand,
): NextCommand["command"] | undefined {
  if (ifInZone === undefined) return command;
  if (ends !== undefined) {
    return hasDisconnection(state.network, ends) || state.activeFaults.some(({ number }) => number === ends)
      ? command
      : undefined;
  }
  const metConditions = ifInZone.filter((condition) => isMet(state, condition));
  if (command.kind !== "partition") return metConditions.length === ifInZone.length ? command : undefined;
  const ungroupedConditions = metConditions.filter(
    ({ machine }) => !command.groups.some((group) => group.includes(machine)),
  );
  const findJoiners = (group: readonly Address[]): readonly MachineId[] =>
    ungroupedConditions
      .filter(({ zone }) => group.some((member) => member === listMachines(state, zone)[0]))
      .map(({ machine }) => machine);
  return { ...command, groups: command.groups.map((group) => [...group, ...findJoiners(group)]) };
}
