/** The words for the controller's condition and its members, which the stories, figures and dialogs share. */

import { type Address, isReplica, type ReplicaId, slotOf } from "../../../base/ids.ts";
import type { ControllerGroupView, MemberView } from "../../../model/protocol/controller/controller.ts";
import type { ControllerCondition } from "../../../model/protocol/controller/controllerMembers.ts";
import { countUnitedMembers } from "../../../model/protocol/controller/controllerPrediction.ts";
import type { Frame } from "../../../model/protocol/frame.ts";
import { machineName } from "../../../model/protocol/shards/shards.ts";
import { displayName } from "../../names/shownNames.ts";

export const CONDITION_LABELS: Readonly<Record<ControllerCondition, string>> = {
  up: "running",
  down: "down",
  paused: "paused",
  electing: "election",
  noMajority: "no majority",
};

export type ControllerFault = Exclude<ControllerCondition, "up"> | "isolated";

/** Continues a sentence whose subject is the controller. */
export function describeControllerFault(fault: ControllerFault): string {
  if (fault === "noMajority") return "has lost its majority";
  return fault === "electing" ? "is holding an election" : `is ${fault}`;
}

export function explainLostMajority(group: ControllerGroupView): string {
  const unitedCount = countUnitedMembers(group);
  if (unitedCount === 0) return "No member of the controller can vote.";
  // Members that reach no data machine may be separated from each other without the view showing it.
  if (unitedCount >= group.majoritySize) return "No member of the controller reaches a majority.";
  return `${unitedCount} of ${group.members.length} controller members is not a majority.`;
}

/** A member on a data machine has that machine's name, and any other member its number. */
export function labelMember(address: Address, isSharded: boolean): string {
  if (!isReplica(address)) return displayName(address).replace("controller", "#");
  return isSharded ? machineName(address) : displayName(address);
}

/** The "successor" will lead once the election ends. A member that is "away" has stopped or is cut off from it. */
export type MemberRole = "leading" | "successor" | "voting" | "away";

export function roleOfMember(
  { members, leader, election }: ControllerGroupView,
  { address, status }: MemberView,
): MemberRole {
  const seat = members.find((member) => member.address === (leader ?? election?.successor));
  if (status !== "up" || (isReplica(address) && seat?.reachableMachines.includes(address) === false)) return "away";
  return address === leader ? "leading" : address === election?.successor ? "successor" : "voting";
}

/** Undefined if no member runs on this machine. */
export function findMemberRole(
  group: ControllerGroupView | undefined,
  machine: Address | undefined,
): MemberRole | undefined {
  const member = group?.members.find(({ address }) => address === machine);
  return group && member && roleOfMember(group, member);
}

/** The role of the member that shares a machine with this replica. With shards, the replica is in the shown shard. */
export function findMemberRoleBeside(frame: Frame, id: ReplicaId): MemberRole | undefined {
  const { sharded } = frame;
  return findMemberRole(
    findGroup(frame),
    sharded ? sharded.shards[sharded.selectedShard]?.replicas[slotOf(id)]?.machine : id,
  );
}

export type RoleLabels = Readonly<Record<MemberRole, string>>;

export const MEMBER_ROLE_LABELS: RoleLabels = {
  leading: "leads the controller",
  successor: "will lead the controller",
  voting: "controller member",
  away: "unavailable member",
};

const METADATA_ROLE_LABELS: RoleLabels = {
  leading: "leads the metadata",
  successor: "will lead the metadata",
  voting: "metadata voter",
  away: "unavailable voter",
};

type GroupOwner = Pick<Frame, "controller" | "metadata">;

/** The members of the controller, or the voters of the metadata. A cluster has at most one of the two. */
export function findGroup({ controller, metadata }: GroupOwner = {}): ControllerGroupView | undefined {
  return (controller ?? metadata)?.group;
}

export function getRoleLabels({ metadata }: GroupOwner = {}): RoleLabels {
  return metadata ? METADATA_ROLE_LABELS : MEMBER_ROLE_LABELS;
}

/** For example "members r1 (leading), r2 (down), #3". */
export function describeMembers({ members, leader }: ControllerGroupView, isSharded: boolean): string {
  const names = members.map(({ address, status }) => {
    const state = address === leader ? "leading" : status;
    return `${labelMember(address, isSharded)}${state === "up" ? "" : ` (${state})`}`;
  });
  return `members ${names.join(", ")}`;
}
