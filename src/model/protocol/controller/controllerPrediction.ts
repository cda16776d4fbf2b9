/** Predicts from a frame where the controller would run after a fault or repair, for previews and suggestions. */

import { type Address, CONTROLLER, isReplica, type ReplicaId, replicaId } from "../../../base/ids.ts";
import type { MetadataFrame } from "../leaderless/metadata.ts";
import type { ControllerFrame, ControllerGroupView, MemberView } from "./controller.ts";

/** A view lists only the links to data machines, so two members without one are together if they reach the same machines. */
function areTogether(a: MemberView, b: MemberView): boolean {
  if (isReplica(b.address)) return a.reachableMachines.includes(b.address);
  return isReplica(a.address)
    ? b.reachableMachines.includes(a.address)
    : `${a.reachableMachines}` === `${b.reachableMachines}`;
}

function countVotes(members: readonly MemberView[], candidate: MemberView): number {
  return candidate.status === "up" ? members.filter((a) => a.status === "up" && areTogether(candidate, a)).length : 0;
}

/** The most running members that any member reaches, counting itself. */
export function countUnitedMembers({ members }: ControllerGroupView): number {
  return Math.max(...members.map((member) => countVotes(members, member)));
}

/** A fault or repair that has not happened. */
export interface HypotheticalChange {
  readonly stopped?: readonly Address[];
  /** The members that have their own machines in this zone stop too. */
  readonly zone?: string | undefined;
  /** A machine, a member or the whole controller, which runs again. */
  readonly restartedAddress?: Address;
  /** The partition that replaces all cuts. Whoever it does not name is on a further side, so `[]` heals the network. */
  readonly groups?: readonly (readonly Address[])[];
}

function predictStatus(
  { address, status, ownStatus, ...member }: MemberView,
  { stopped, zone, restartedAddress }: HypotheticalChange,
  isUp: boolean,
): MemberView["status"] {
  if (stopped?.includes(address) || (zone !== undefined && zone === member.zone)) return "down";
  return restartedAddress === CONTROLLER ? ownStatus : restartedAddress === address && isUp ? "up" : status;
}

type Placement = Pick<ControllerFrame, "status" | "group" | "connected" | "connectedAfterElection" | "majority">;

/**
 * The controller after a change, once any election has ended: it is on the side that has a majority of its members.
 * `machines` has the machine of each replica, by slot. Without `groups`, a separate controller keeps its connections.
 */
export function predictController<Placed extends Placement>(
  controller: Placed,
  machines: readonly (ReplicaId | undefined)[],
  change: HypotheticalChange,
): Placed {
  const { group, connected, connectedAfterElection = connected } = controller;
  const { groups } = change;
  const status = change.restartedAddress === CONTROLLER ? "up" : controller.status;
  const findSide = (address: Address) => groups?.find((side) => side.includes(address));
  const sideOf = (address: Address) => findSide(address) ?? (isReplica(address) ? undefined : findSide(CONTROLLER));
  const listReplicasOn = (isReached: (machine: ReplicaId) => boolean): readonly ReplicaId[] =>
    machines.flatMap((machine, slot) => (machine !== undefined && isReached(machine) ? replicaId(slot + 1) : []));
  if (group === undefined) {
    if (groups === undefined) return { ...controller, status };
    return {
      ...controller,
      status,
      connected: listReplicasOn((id) => status === "up" && sideOf(id) === sideOf(CONTROLLER)),
    };
  }
  const allAddresses = [...machines, ...group.members.map(({ address }) => address)].flatMap((address) =>
    address !== undefined && isReplica(address) ? address : [],
  );
  const members = group.members.map(
    (member): MemberView => ({
      ...member,
      status: predictStatus(member, change, status === "up"),
      reachableMachines:
        groups === undefined
          ? member.reachableMachines
          : allAddresses.filter((id) => sideOf(id) === sideOf(member.address)),
    }),
  );
  const candidates = members.filter((member) => countVotes(members, member) >= group.majoritySize);
  const currentLeader = candidates.find(({ address }) => address === (group.leader ?? group.election?.successor));
  const leader = currentLeader ?? candidates[0];
  return {
    ...controller,
    status,
    group: { members, majoritySize: group.majoritySize, leader: leader?.address },
    connected:
      currentLeader && groups === undefined
        ? connectedAfterElection
        : listReplicasOn((id) => leader?.reachableMachines.includes(id) === true),
    connectedAfterElection: undefined,
    majority: undefined,
  };
}

/**
 * The metadata just after a change. If the change calls for an election, only `connectedAfterElection` has replicas.
 * `unreachable` is filled even without `excludeAfter`.
 */
export function predictMetadata(
  metadata: MetadataFrame,
  machines: readonly (ReplicaId | undefined)[],
  change: HypotheticalChange,
): MetadataFrame {
  const { group, connected } = predictController({ ...metadata, status: "up" }, machines, change);
  const running: readonly Address[] =
    metadata.group.running ?? group.members.flatMap(({ address, ownStatus }) => (ownStatus === "up" ? address : []));
  const isUp = (machine: ReplicaId | undefined): boolean =>
    machine !== undefined &&
    (running.includes(machine) || machine === change.restartedAddress) &&
    !change.stopped?.includes(machine);
  const absentReplicas = machines.flatMap((machine, slot) =>
    isUp(machine) && connected.includes(replicaId(slot + 1)) ? [] : replicaId(slot + 1),
  );
  const keepsLeader = group.leader === metadata.group.leader;
  return {
    group: { ...group, ...(metadata.group.running && { running: metadata.group.running }) },
    connected: keepsLeader ? connected : [],
    connectedAfterElection: keepsLeader ? undefined : connected,
    excluded: metadata.excluded.filter((id) => absentReplicas.includes(id)),
    unreachable: absentReplicas,
    majority: { electorate: [], needed: 0 },
  };
}
