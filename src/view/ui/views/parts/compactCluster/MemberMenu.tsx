/** The menu that the stage or the shard grid has for the same replica, machine or controller. */
import type { ReactNode } from "react";
import { isReplica } from "../../../../../base/ids.ts";
import type { Frame } from "../../../../../model/protocol/frame.ts";
import { summarizeMachines } from "../../../../store/shards/shardedSelectors.ts";
import { isShardOverview } from "../../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../../store/viewStore.ts";
import { useServices, useViewState } from "../../../shared/hooks/appContext.ts";
import { buildMachineMenu, rollingRestartWarning } from "../../cluster/shards/machineMenus.ts";
import { buildControllerMenu } from "../../cluster/stage/controllerMenu.ts";
import type { MenuGroup } from "../../cluster/stage/menuEntry.ts";
import { buildReplicaMenu } from "../../cluster/stage/replicaMenu.ts";
import { MenuEntryList } from "../../cluster/stage/StageMenu.tsx";
import type { ClusterMember } from "./clusterMembers.ts";

function buildMenu({ id, kind }: ClusterMember, state: ViewState, frame: Frame | undefined): readonly MenuGroup[] {
  const { sharded, replicas } = state;
  if (!isReplica(id)) {
    const linkedIds = isShardOverview(state) ? [] : replicas.map(({ replicaId }) => replicaId);
    return frame?.controller === undefined ? [] : buildControllerMenu(frame.controller, state, linkedIds);
  }
  if (kind === "replica" || sharded === undefined) return buildReplicaMenu(id, state, frame);
  const machine = summarizeMachines(sharded).find((candidate) => candidate.id === id);
  // Only the shard grid can preview a machine's departure.
  const context = {
    isHealable: sharded.disconnectedLinks.length > 0,
    canLeave: false,
    warning: rollingRestartWarning(sharded),
  };
  return machine === undefined ? [] : buildMachineMenu(machine, context);
}

interface MemberMenuProps {
  readonly member: ClusterMember;
  readonly button: HTMLElement;
  readonly viaKeyboard: boolean;
  readonly onClose: () => void;
}

export default function MemberMenu({ member, button, viaKeyboard, onClose }: MemberMenuProps): ReactNode {
  const { store, frames } = useServices();
  // Any other change that affects the entries also changes `member`.
  useViewState(({ sharded, disconnectedLinks }) => (sharded?.disconnectedLinks ?? disconnectedLinks).length);
  return (
    <MenuEntryList
      name={member.kind === "controller" ? "the controller" : member.name}
      entries={buildMenu(member, store.getState(), frames.latest)}
      element={button}
      anchor={button}
      viaKeyboard={viaKeyboard}
      isOpen
      onClose={onClose}
    />
  );
}
