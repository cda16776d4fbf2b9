/** The controller's menu: kill, restart, pause, resume, isolate or disconnect it. */
import { CONTROLLER, type ReplicaId } from "../../../base/ids.ts";
import type { ControllerStatus } from "../../../model/protocol/controller.ts";
import { isShardOverview } from "../../store/shardSelection.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { commandMenuEntry, healMenuEntries, linkEntry, type MenuGroup, submenuEntries } from "./menuEntry.ts";

const KILL = commandMenuEntry("kill", "Kill", { kind: "crashController" });

const PROCESS_ENTRIES: Readonly<Record<ControllerStatus, MenuGroup>> = {
  up: [KILL, commandMenuEntry("pause", "Pause", { kind: "pauseController" })],
  paused: [commandMenuEntry("resume", "Resume", { kind: "resumeController" }), KILL],
  down: [commandMenuEntry("restart", "Restart", { kind: "restartController" })],
};

/** `replicas` are those whose link to the controller can be disconnected. */
export function buildControllerMenu(
  status: ControllerStatus,
  state: ViewState,
  replicas: readonly ReplicaId[],
): readonly MenuGroup[] {
  // A partition replaces the previous one, so repeat its groups. One shard's groups do not list every machine.
  const current = state.sharded && !isShardOverview(state) ? [] : (state.sharded ?? state).groups;
  const others = current.map((group) => group.filter((member) => member !== CONTROLLER));
  const groups = [[CONTROLLER], ...others.filter((group) => group.length > 0)];
  return [
    [
      ...PROCESS_ENTRIES[status],
      commandMenuEntry("isolate", "Isolate", { kind: "partition", groups }),
      ...healMenuEntries(state).flat(),
    ],
    submenuEntries(
      "network",
      "Network",
      replicas.map((id) => linkEntry(CONTROLLER, id, state)),
    ),
  ].filter((group) => group.length > 0);
}
