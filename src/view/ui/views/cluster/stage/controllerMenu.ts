/** The controller's menu: kill, restart, pause, resume, isolate or disconnect it. */

import { CONTROLLER, type ReplicaId } from "../../../../../base/ids.ts";
import type { ControllerFrame, ControllerStatus } from "../../../../../model/protocol/controller/controller.ts";
import { listOwnMembers } from "../../../../../model/protocol/controller/controllerMembers.ts";
import { type ControllerCommand, FAULTS } from "../../../../../model/protocol/faults/faultTable.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import {
  commandMenuEntry,
  createCommandAction,
  healMenuEntries,
  linkEntry,
  type MenuGroup,
  submenuEntries,
} from "./menuEntry.ts";

type ControllerState = Pick<ControllerFrame, "status" | "group">;

/** The entries for the whole controller, or for the member with this number. */
function processEntries(status: ControllerStatus, member?: number): MenuGroup {
  const entry = (id: string, name: string, command: ControllerCommand): MenuGroup =>
    FAULTS[command.kind].from.includes(status)
      ? [commandMenuEntry(`${id}${member ?? ""}`, name, member === undefined ? command : { ...command, member })]
      : [];
  const entries: Record<ControllerCommand["kind"], MenuGroup> = {
    restartController: entry("restart", "Restart", { kind: "restartController" }),
    resumeController: entry("resume", "Resume", { kind: "resumeController" }),
    crashController: entry("kill", "Kill", { kind: "crashController" }),
    pauseController: entry("pause", "Pause", { kind: "pauseController" }),
  };
  return Object.values(entries).flat();
}

/** A member on a data machine fails with that machine, so it has no entries here. */
function memberEntries({ status, group }: ControllerState): MenuGroup {
  const ownMemberEntries = listOwnMembers(group).flatMap(({ number, ownStatus }) =>
    submenuEntries(`member${number}`, `Member #${number}`, processEntries(ownStatus, number)),
  );
  const canRebuild = status === "up" && group?.members.some((member) => member.status === "wiped");
  const rebuild = commandMenuEntry("rebuild", "Rebuild", { kind: "restartController" });
  return canRebuild
    ? [...ownMemberEntries, { ...rebuild, note: "Gives wiped members their votes back." }]
    : ownMemberEntries;
}

/** `replicas` are those whose link to the controller can be disconnected. */
export function buildControllerMenu(
  controller: ControllerState,
  state: ViewState,
  replicas: readonly ReplicaId[],
): readonly MenuGroup[] {
  // A partition replaces the previous one, so repeat its groups. With shards, these are groups of machines.
  const current = (state.sharded ?? state).groups;
  const otherGroups = current.map((group) => group.filter((member) => member !== CONTROLLER));
  const groups = [[CONTROLLER], ...otherGroups.filter((group) => group.length > 0)];
  return [
    [
      ...processEntries(controller.status),
      {
        id: "isolate",
        name: "Isolate",
        perform: createCommandAction([{ kind: "partition", groups }], { namesMachines: true }),
      },
      ...healMenuEntries(state).flat(),
    ],
    memberEntries(controller),
    submenuEntries(
      "network",
      "Network",
      replicas.map((id) => linkEntry(CONTROLLER, id, state)),
    ),
  ].filter((group) => group.length > 0);
}
