/** Builds the action menus for machines and zones. A fault on a machine affects every replica that it hosts. */

import { type Command, createKillCommand } from "../../../../../model/protocol/commands.ts";
import { listOwnMembers } from "../../../../../model/protocol/controller/controllerMembers.ts";
import type { ShardedClusterFrame } from "../../../../../model/protocol/frame.ts";
import type { MachineId } from "../../../../../model/protocol/shards/shards.ts";
import { dispatchCommand } from "../../../../controllers/dispatchCommand.ts";
import { intention } from "../../../../controllers/intentions/intention.ts";
import { createRollingRestart } from "../../../../controllers/membership/membershipMenu.ts";
import { performStoryAction } from "../../../../controllers/storyActions.ts";
import { describeControllerFault } from "../../../../store/controller/controllerStatusText.ts";
import { getCompareBlockedReason } from "../../../../store/lessons/lessonProgress.ts";
import { isVotingMember } from "../../../../store/membership/membershipView.ts";
import type { HypotheticalChange } from "../../../../store/selection/selectionState.ts";
import { summarizeController } from "../../../../store/shards/shardedController.ts";
import {
  findPartitionSides,
  getMachinesInZone,
  getRunningMachinesInZone,
  type MachineSummary,
  summarizeMachines,
} from "../../../../store/shards/shardedSelectors.ts";
import type { AppServices } from "../../../shared/hooks/appContext.ts";
import { commandMenuEntry, createCommandAction, type MenuEntry, type MenuGroup } from "../stage/menuEntry.ts";
import { clockEntries, diskEntries, pauseEntries, slowEntries } from "../stage/replicaMenu.ts";

/**
 * Returns an action that opens a what-if preview, or closes it if given undefined. A lesson blocks previews that would
 * give away an answer.
 */
export function createWhatIfAction(previewedChange: HypotheticalChange | undefined): (services: AppServices) => void {
  return ({ store }) => {
    const blockReason = getCompareBlockedReason(store.getState());
    if (blockReason === undefined) store.getState().previewChange(previewedChange);
    else store.getState().notify(blockReason);
  };
}

/** True if stopping these machines alone would leave some shard unable to accept writes. */
function wouldLoseQuorum({ shards }: ShardedClusterFrame, batch: readonly MachineId[]): boolean {
  return shards.some(({ replicas, quorumHealth: { voterCount, requiredVoters } }) => {
    const stopped = replicas.filter((copy) => isVotingMember(copy) && batch.some((id) => id === copy.machine));
    return voterCount - stopped.length < requiredVoters;
  });
}

/** Warns if a rolling restart would block writes or may have to wait. By default, each batch is one machine. */
export function rollingRestartWarning(
  sharded: ShardedClusterFrame,
  batches = sharded.machines.map(({ id }): readonly MachineId[] => [id]),
): string | undefined {
  if (sharded.restarts !== undefined) return undefined;
  const controller = summarizeController(sharded);
  if (controller?.fault !== undefined)
    return `The controller ${describeControllerFault(controller.fault)}. The restart may have to wait for it.`;
  if (batches.some((batch) => wouldLoseQuorum(sharded, batch)))
    return "Some shards will stop accepting writes during a restart.";
  const isolated = findPartitionSides(sharded).slice(1).flat();
  const isAway = ({ id, isUp, isPaused }: MachineSummary) => !isUp || isPaused || isolated.includes(id);
  const isRisky = summarizeMachines(sharded).some((machine) => machine.shards.length > 0 && isAway(machine));
  return isRisky ? "A machine is unavailable. The restart may have to wait for it." : undefined;
}

function planRestart({ store }: AppServices): ReturnType<typeof createRollingRestart> {
  return createRollingRestart(store.getState().config?.cluster ?? {});
}

interface MenuContext {
  /** True if the network is partitioned. */
  readonly isHealable: boolean;
  /** True if the other machines can take over this machine's replicas. */
  readonly canLeave: boolean;
  /** The warning for a restart of all machines, if there is one. */
  readonly warning: string | undefined;
}

export function buildMachineMenu(
  { id, isUp, isPaused, shards }: MachineSummary,
  { isHealable, canLeave, warning }: MenuContext,
): readonly MenuGroup[] {
  const faultEntries = (entry: string, name: string, kind: "crash" | "restart" | "resume" | "isolate"): MenuEntry => {
    return { id: entry, name, perform: createCommandAction([{ kind, replicaId: id }]) };
  };
  const pauseEntry: MenuEntry = isPaused
    ? faultEntries("resume", "Resume", "resume")
    : { id: "pause", name: "Pause", choices: pauseEntries(id) };
  // Corruption affects a single replica, so it is offered only in the single-shard view.
  const disk = diskEntries(id).filter((entry) => entry.id !== "corrupt");
  const leaveEntry: MenuEntry = {
    id: "leaves",
    name: "What if it leaves?",
    perform: createWhatIfAction({ kind: "leaves", machine: id }),
  };
  return [
    [
      isUp ? commandMenuEntry("kill", "Kill", createKillCommand(id)) : faultEntries("restart", "Restart", "restart"),
      faultEntries("isolate", "Isolate", "isolate"),
      ...(isHealable
        ? [{ id: "heal", name: "Heal the network", key: "H", perform: createCommandAction([{ kind: "heal" }]) }]
        : []),
    ],
    [
      {
        id: "process",
        name: "Process",
        choices: [
          ...(isUp ? [pauseEntry] : []),
          { id: "slow", name: "Speed", choices: slowEntries(id) },
          ...(isUp ? [faultEntries("power", "Power off", "crash")] : []),
        ],
      },
      { id: "disk", name: "Disk", choices: disk },
      { id: "clock", name: "Clock", choices: clockEntries(id) },
    ],
    [
      {
        id: "restartAll",
        name: "Rolling restart",
        note: warning,
        perform: intention((turn) => dispatchCommand(turn, planRestart(turn))),
      },
      ...((isUp || shards.length === 0) && canLeave ? [leaveEntry] : []),
    ],
  ];
}

/** Each entry is a single undo step, however many machines it affects. */
export function buildZoneMenu(sharded: ShardedClusterFrame, zone: string): readonly MenuGroup[] {
  const entry = (id: string, name: string, [first, ...rest]: readonly Command[]): readonly MenuEntry[] =>
    first === undefined
      ? []
      : [
          {
            id,
            name,
            perform: (services) => performStoryAction(services, { kind: "sendCommands", commands: [first, ...rest] }),
          },
        ];
  const machineIds = getMachinesInZone(sharded, zone).map(({ id }) => id);
  const running = getRunningMachinesInZone(sharded, zone);
  const members = listOwnMembers(summarizeController(sharded)?.group).filter((member) => member.zone === zone);
  const kills: Command[] = running.map((replicaId) => ({ kind: "crash", replicaId }));
  const restarts: Command[] = machineIds
    .filter((id) => !running.includes(id))
    .map((replicaId) => ({ kind: "restart", replicaId }));
  for (const { ownStatus, number: member } of members) {
    if (ownStatus === "down") restarts.push({ kind: "restartController", member });
    else kills.push({ kind: "crashController", member });
  }
  const zones = (sharded.config.zones ?? []).map(({ name }) => getMachinesInZone(sharded, name).map(({ id }) => id));
  const groups = [
    [
      ...entry("kill", "Power off its machines", kills),
      ...entry("restart", "Restart its machines", restarts),
      ...entry("isolate", "Isolate", [
        { kind: "partition", groups: [[...machineIds, ...members.map(({ address }) => address)]] },
      ]),
      ...entry("heal", "Heal the network", sharded.disconnectedLinks.length === 0 ? [] : [{ kind: "heal" }]),
    ],
    [
      {
        id: "restartAll",
        name: "Rolling restart by zone",
        note: rollingRestartWarning(sharded, zones),
        perform: (services: AppServices) =>
          performStoryAction(services, {
            kind: "sendCommands",
            commands: [{ ...planRestart(services), byZone: true }],
          }),
      },
    ],
    running.length === 0
      ? []
      : [{ id: "dark", name: "What if it fails?", perform: createWhatIfAction({ kind: "dark", zone }) }],
  ];
  return groups.filter(({ length }) => length > 0);
}
