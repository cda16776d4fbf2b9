/** What the compact cluster shows of each replica, machine and controller. Nothing here changes with every write. */

import { type Address, CONTROLLER } from "../../../../../base/ids.ts";
import type { ControllerFrame } from "../../../../../model/protocol/controller/controller.ts";
import { conditionOf } from "../../../../../model/protocol/controller/controllerMembers.ts";
import { getInSyncStatus } from "../../../../../model/protocol/controller/inSyncStatus.ts";
import type { Frame, ShardedClusterFrame, ShardFrame } from "../../../../../model/protocol/frame.ts";
import type { ReplicaFrame } from "../../../../../model/protocol/replication/replicaFrame.ts";
import { machineName, shardName } from "../../../../../model/protocol/shards/shards.ts";
import { displayName } from "../../../../names/shownNames.ts";
import {
  CONDITION_LABELS,
  findGroup,
  findMemberRole,
  findMemberRoleBeside,
  getRoleLabels,
  MEMBER_ROLE_LABELS,
  type MemberRole,
  type RoleLabels,
} from "../../../../store/controller/controllerStatusText.ts";
import { filterVoters, isVotingMember } from "../../../../store/membership/membershipView.ts";
import { REBUILDING_LABEL } from "../../../../store/search/indexState.ts";
import { type MachineSummary, summarizeMachines } from "../../../../store/shards/shardedSelectors.ts";
import { findUnsettledHue } from "../../../drawing/figures/leaderlessViewModel.ts";
import { listMachineFaults, type MachineFault } from "../../../drawing/figures/machineFaults.ts";
import { shapeOfRole } from "../../../drawing/figures/replicaViewModel.ts";
import { stageHues } from "../../../drawing/figures/termHues.ts";

export interface MemberFault {
  /** A kind that the stage has no icon for is omitted. */
  readonly kind?: MachineFault["kind"];
  readonly label: string;
}

export interface ClusterMember {
  readonly id: Address;
  readonly kind: "replica" | "machine" | "controller";
  readonly name: string;
  readonly shape: ReturnType<typeof shapeOfRole>;
  /** Undefined for the neutral colour. */
  readonly hue?: number | undefined;
  readonly role: string;
  readonly isStandIn?: boolean;
  readonly term?: number | undefined;
  /** Set if a member of the controller, or a voter of the metadata, runs on this machine. */
  readonly controllerRole?: MemberRole | undefined;
  readonly roleLabels?: RoleLabels;
  /** The most important first. */
  readonly faults: readonly MemberFault[];
}

const PAUSED: MemberFault = { kind: "paused", label: "paused" };

function describeRole(replica: ReplicaFrame, { replicas }: Frame): string {
  const { alive, membership, status } = replica;
  if (!alive) return "down";
  if (status.role === "leader") {
    const isSucceeded = replicas.some(
      (peer) => peer.alive && peer.status.role === "leader" && peer.status.currentTerm > status.currentTerm,
    );
    return isSucceeded ? "old leader" : "leader";
  }
  if (membership === "removed") return "removed";
  if (membership === "standIn") return "stand-in";
  if (!isVotingMember(replica)) return membership === "learner" && status.role !== "peer" ? "learner" : "joining";
  if (status.role === "peer") return "replica";
  return status.role === "preCandidate" ? "pre-candidate" : status.role;
}

/** As on the stage, a replica has the colour of a write that others still lack, unless that would only flicker. */
function findLeaderlessHue(
  { leaderless }: ReplicaFrame,
  { recentWrites = [], replicas, disconnectedLinks, isPlaying, config }: Frame,
): number | undefined {
  const voters = filterVoters(replicas);
  const isLasting =
    !isPlaying ||
    disconnectedLinks.length > 0 ||
    voters.some(({ alive, status }) => !alive || status.conditions.paused);
  return isLasting && leaderless !== undefined ? findUnsettledHue(leaderless, recentWrites, config.cluster) : undefined;
}

function summarizeReplica(replica: ReplicaFrame, frame: Frame): ClusterMember {
  const { replicaId: id, alive, status, membership } = replica;
  const term = status.role === "peer" ? undefined : status.currentTerm;
  const hue = term === undefined ? findLeaderlessHue(replica, frame) : stageHues(frame)(term);
  const { controller, config } = frame;
  const isFollowing = controller !== undefined && status.role !== "leader" && isVotingMember(replica);
  const inSync = isFollowing ? getInSyncStatus(id, controller.assignment, config.cluster) : undefined;
  // The logs have the same short word for a replica that takes no entries.
  const faults = listMachineFaults(replica).map(({ kind, label }) => ({
    kind,
    label: kind === "refuses" ? "stalled" : label,
  }));
  return {
    id,
    kind: "replica",
    name: displayName(id),
    shape: shapeOfRole(replica),
    hue: membership === "learner" || membership === "newcomer" ? undefined : hue,
    role: describeRole(replica, frame),
    isStandIn: membership === "standIn",
    controllerRole: findMemberRoleBeside(frame, id),
    roleLabels: getRoleLabels(frame),
    term: alive ? term : undefined,
    faults: alive
      ? [
          ...faults,
          ...(status.conditions.lacksMetadata
            ? [{ label: status.conditions.isStarting ? "starting" : "no writes" }]
            : []),
          ...(status.takeover ? [{ label: "taking over" }] : []),
          ...(status.indexRebuild ? [{ label: REBUILDING_LABEL }] : []),
          ...(inSync === "not in sync" ? [{ label: inSync }] : []),
        ]
      : [],
  };
}

function describeMachineRole({ isUp, isLeaving, shards, ledShards }: MachineSummary): string {
  if (!isUp) return "down";
  if (isLeaving) return "leaving";
  if (ledShards.length === 0) return shards.length === 0 ? "empty" : "up";
  return `leads ${ledShards.length > 1 ? `×${ledShards.length}` : ledShards.map(shardName).join()}`;
}

function summarizeMachine(machine: MachineSummary, shard: ShardFrame | undefined): ClusterMember {
  const { id, isUp, isPaused, slowFactor, ledShards } = machine;
  const slow: readonly MemberFault[] = slowFactor > 1 ? [{ kind: "slow", label: `slow ×${slowFactor}` }] : [];
  const shape = ledShards.length > 0 ? "leader" : "follower";
  return {
    id,
    kind: "machine",
    name: machineName(id),
    shape: isUp ? shape : "dead",
    role: describeMachineRole(machine),
    controllerRole: findMemberRole(findGroup(shard), id),
    roleLabels: getRoleLabels(shard),
    faults: isUp ? [...(isPaused ? [PAUSED] : []), ...slow] : [],
  };
}

function listController(controller: ControllerFrame | undefined): readonly ClusterMember[] {
  if (controller === undefined) return [];
  const status = conditionOf(controller);
  const isVacant = status === "electing" || status === "noMajority";
  return [
    {
      id: CONTROLLER,
      kind: "controller",
      name: "controller",
      shape: status === "down" || status === "noMajority" ? "dead" : "follower",
      role: status === "up" || status === "down" ? status : "",
      faults: status === "paused" ? [PAUSED] : isVacant ? [{ label: CONDITION_LABELS[status] }] : [],
    },
  ];
}

export function listReplicaMembers(frame: Frame): readonly ClusterMember[] {
  const present = frame.replicas.filter(({ membership }) => membership !== "left");
  return [...present.map((replica) => summarizeReplica(replica, frame)), ...listController(frame.controller)];
}

export function listMachineMembers(sharded: ShardedClusterFrame): readonly ClusterMember[] {
  const controller = sharded.shards[0]?.controller;
  return [
    ...summarizeMachines(sharded).map((machine) => summarizeMachine(machine, sharded.shards[0])),
    ...listController(controller),
  ];
}

/** For example "r1, leader, term 2, paused". */
export function describeMember({
  name,
  role,
  term,
  faults,
  controllerRole,
  roleLabels = MEMBER_ROLE_LABELS,
}: ClusterMember): string {
  return [
    name,
    role,
    term === undefined ? "" : `term ${term}`,
    ...faults.map(({ label }) => label),
    controllerRole ? roleLabels[controllerRole] : "",
  ]
    .filter((part) => part !== "")
    .join(", ");
}
