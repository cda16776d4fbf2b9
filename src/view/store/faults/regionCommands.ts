/** The commands that kill, isolate and restore a region. Each list is empty if there is nothing to do. */
import { type Address, CONTROLLER } from "../../../base/ids.ts";
import { type Command, createKillCommand } from "../../../model/protocol/commands.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import { listOwnMembers } from "../../../model/protocol/controller/controllerMembers.ts";
import { isClientInRegion, isConnected } from "../clusterSelectors.ts";
import type { ReplicaSummary, RunState } from "../runState.ts";

type RegionState = Pick<RunState, "replicas" | "clients" | "disconnectedLinks" | "config"> &
  Partial<Pick<RunState, "controller" | "groups">>;

/** The current members inside and outside a region. */
export function splitByRegion(
  { replicas }: Pick<RunState, "replicas">,
  region: Region,
): Readonly<Record<"inside" | "outside", readonly ReplicaSummary[]>> {
  const members = replicas.filter(({ membership }) => membership !== "left");
  const inside = members.filter(({ replicaId }) => region.replicas.includes(replicaId));
  return { inside, outside: members.filter((replica) => !inside.includes(replica)) };
}

export function isRegionIsolated(state: Pick<RunState, "replicas" | "disconnectedLinks">, region: Region): boolean {
  const { inside, outside } = splitByRegion(state, region);
  const isIsolated = ({ replicaId }: ReplicaSummary) =>
    !inside.some((replica) => isConnected(state.disconnectedLinks, replica.replicaId, replicaId));
  return inside.length > 0 && outside.length > 0 && outside.every(isIsolated);
}

interface ControllerMachine {
  readonly address: Address;
  readonly isDown: boolean;
  readonly target: { readonly member?: number };
}

export function listControllerMachines(
  { controller, config }: RegionState,
  { name }: Region,
): readonly ControllerMachine[] {
  const home = config?.cluster.controller?.region;
  if (controller !== undefined && controller.group === undefined)
    return home === name ? [{ address: CONTROLLER, isDown: controller.status === "down", target: {} }] : [];
  return listOwnMembers(controller?.group)
    .filter(({ zone }) => (zone ?? home) === name)
    .map(({ address, ownStatus, number }) => ({ address, isDown: ownStatus === "down", target: { member: number } }));
}

export function listKillCommands(state: RegionState, region: Region): readonly Command[] {
  return [
    ...splitByRegion(state, region).inside.flatMap(({ alive, replicaId }) =>
      alive ? createKillCommand(replicaId) : [],
    ),
    ...listControllerMachines(state, region)
      .filter(({ isDown }) => !isDown)
      .map(({ target }): Command => ({ kind: "crashController", ...target })),
  ];
}

/** A partition replaces the previous one, so the new one repeats its groups. */
export function listIsolateCommands(state: RegionState, region: Region): readonly Command[] {
  const { inside, outside } = splitByRegion(state, region);
  if (outside.length === 0 || isRegionIsolated(state, region)) return [];
  const addresses: readonly Address[] = [
    ...inside.map(({ replicaId }) => replicaId),
    ...state.clients.filter((client) => isClientInRegion(client, region)).map(({ clientId }) => clientId),
    ...listControllerMachines(state, region).map(({ address }) => address),
  ];
  const otherGroups = (state.groups ?? []).map((group) => group.filter((address) => !addresses.includes(address)));
  return [{ kind: "partition", groups: [...otherGroups.filter(({ length }) => length > 0), addresses] }];
}

/** Other sides of a partition stay cut off, as long as the region has some replica to rejoin. */
function listReconnectCommands(state: RegionState, region: Region): readonly Command[] {
  const { disconnectedLinks, groups = [] } = state;
  const { inside, outside } = splitByRegion(state, region);
  const otherGroups = groups.filter((group) => !region.replicas.some((id) => group.includes(id)));
  const keptGroups = outside.every(({ replicaId }) => otherGroups.flat().includes(replicaId))
    ? otherGroups.slice(1)
    : otherGroups;
  const joined = [...inside, ...outside].filter(({ replicaId }) => !keptGroups.flat().includes(replicaId));
  if (
    inside.every((replica) =>
      joined.every(({ replicaId }) => isConnected(disconnectedLinks, replica.replicaId, replicaId)),
    )
  )
    return [];
  return [{ kind: "heal" }, ...(keptGroups.length > 0 ? [{ kind: "partition", groups: keptGroups } as const] : [])];
}

export function listRestoreCommands(state: RegionState, region: Region): readonly Command[] {
  return [
    ...listReconnectCommands(state, region),
    ...listControllerMachines(state, region)
      .filter(({ isDown }) => isDown)
      .map(({ target }): Command => ({ kind: "restartController", ...target })),
    ...splitByRegion(state, region)
      .inside.filter(({ alive, conditions }) => !alive || conditions.paused)
      .map(({ alive, replicaId }): Command => ({ kind: alive ? "resume" : "restart", replicaId })),
  ];
}
