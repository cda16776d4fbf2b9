/** Chooses the victims of the drill's faults in a running cluster. A member is a replica, or a machine with shards. */

import { assertDefined } from "../base/assert.ts";
import { clientIds, homeReplicaOf, nameOf, replicaIds, slotOf } from "../base/ids.ts";
import type { EncodedAction } from "../data/scenarios/actions/actionSchema.ts";
import { committedMembers } from "../model/cluster/membership.ts";
import type { Run } from "../model/cluster/run.ts";
import { liveLeader } from "../model/cluster/world.ts";
import { hasController } from "../model/protocol/config/clusterTraits.ts";
import { memberCount, type RunConfig } from "../model/protocol/config/config.ts";
import { firstAssignmentOf, usesRegionalQuorums } from "../model/protocol/config/effectiveConfig.ts";
import { listMemberMachines } from "../model/protocol/controller/controllerMembers.ts";
import { computePlacement } from "../model/protocol/shards/placement.ts";
import { machinesOfShard } from "../model/protocol/shards/placementTable.ts";
import { machineName } from "../model/protocol/shards/shards.ts";
import { ShardedRun } from "../model/shards/shardedRun.ts";
import { nameMember } from "./clusterSetup.ts";
import type { MemberRole } from "./drillTypes.ts";

function listMembers(config: RunConfig): readonly string[] {
  return replicaIds(memberCount(config)).map((id) => nameMember(config, id));
}

/** The names of the zones that have machines, or of the regions of an unsharded cluster. */
export function listZoneNames({ cluster, shards }: RunConfig): readonly string[] {
  if (shards === undefined) return cluster.regions.map(({ name }) => name);
  return (shards.zones ?? [])
    .filter(({ machines }) => machines.some((id) => id <= shards.machines))
    .map(({ name }) => name);
}

/** For each shard, or for the only cluster, its voters and their roles. Without a leader, all count as followers. */
export function listRoles(run: Run): readonly (readonly MemberRole[])[] {
  const table = run instanceof ShardedRun ? run.sharded.state.table : undefined;
  return run.clusters.map(({ state }, shard) => {
    const leader = liveLeader(state)?.id;
    const inSync = state.controller?.assignment.inSync ?? [];
    return committedMembers(state).voters.flatMap((id): readonly MemberRole[] => {
      const role = id === leader ? "leader" : inSync.includes(id) ? "inSync" : "follower";
      if (table === undefined) return [{ member: nameOf(id), role }];
      const machine = machinesOfShard(table, shard)[slotOf(id)];
      return machine === undefined ? [] : [{ member: machineName(machine), role }];
    });
  });
}

/** The roles at time 0 in a cluster with a controller, which keeps them until the first fault. */
export function listInitialRoles({ cluster, shards, seed }: RunConfig): Shards {
  const { leader, inSync, members } = firstAssignmentOf(cluster);
  const table = shards ? computePlacement({ ...shards, seed, replicaCount: cluster.replicaCount }) : [undefined];
  return table.map((machines) =>
    members.voters.map((id) => ({
      member:
        machines === undefined ? nameOf(id) : machineName(assertDefined(machines[slotOf(id)], "a replica's machine")),
      role: id === leader ? "leader" : inSync.includes(id) ? "inSync" : "follower",
    })),
  );
}

export interface Target {
  readonly member: string;
  /** The number of shards that the member leads; 0 or 1 in an unsharded cluster. */
  readonly ledShardCount: number;
}

export type Shards = ReturnType<typeof listRoles>;

function countShards(shards: Shards, name: string, ...roles: readonly MemberRole["role"][]): number {
  return shards.filter((voters) => voters.some(({ member, role }) => member === name && roles.includes(role))).length;
}

/** The member with the highest scores, of which the first score counts most. Ties go to the lowest number. */
function pickTarget(shards: Shards, members: readonly string[], score: (member: string) => readonly number[]): Target {
  const scoredMembers = members.map((member) => ({ member, scores: score(member) }));
  scoredMembers.sort(
    (a, b) =>
      b.scores.map((value, index) => value - (a.scores[index] ?? 0)).find((difference) => difference !== 0) ?? 0,
  );
  const { member } = assertDefined(scoredMembers[0], "a member to fail");
  return { member, ledShardCount: countShards(shards, member, "leader") };
}

/**
 * The member that leads the most shards. Without leaders, the member that holds the most. `preferredVictims` leaders
 * come first.
 */
export function findLeaderTarget(shards: Shards, config: RunConfig, preferredVictims: readonly string[] = []): Target {
  return pickTarget(shards, listMembers(config), (member) => {
    const ledShardCount = countShards(shards, member, "leader");
    return [
      Number(ledShardCount > 0 && preferredVictims.includes(member)),
      ledShardCount,
      ledShardCount > 0 ? 0 : countShards(shards, member, "inSync", "follower"),
    ];
  });
}

/** A member that follows `leader` and leads as little as possible itself, preferably one that writes wait for. */
export function findFollowerTarget(
  shards: Shards,
  config: RunConfig,
  leader: Target,
  preferredVictims: readonly string[] = [],
): Target {
  const roles = leader.ledShardCount > 0 ? (["leader"] as const) : (["inSync", "follower"] as const);
  const ledShards = shards.filter((voters) => countShards([voters], leader.member, ...roles) > 0);
  const otherMembers = listMembers(config).filter((member) => member !== leader.member);
  // A regional quorum suffers only from a second failure in the same region.
  const regions = usesRegionalQuorums(config.cluster) ? config.cluster.regions : [];
  const neighbours =
    regions.map(({ replicas }) => replicas.map(nameOf)).find((names) => names.includes(leader.member)) ?? [];
  return pickTarget(shards, otherMembers, (member) => {
    const follows = countShards(ledShards, member, "inSync", "follower");
    return [
      Number(preferredVictims.includes(member)),
      Math.sign(follows),
      Math.sign(countShards(ledShards, member, "inSync")),
      -countShards(shards, member, "leader"),
      follows,
      Number(neighbours.includes(member)),
    ];
  });
}

/** The options with which an action names a member. */
export function toTargetFields(
  { shards }: RunConfig,
  member: string,
): { readonly replica: string } | { readonly machine: string } {
  return shards === undefined ? { replica: member } : { machine: member };
}

/** The client that is located with `member`, or else the first client. */
export function findClientBeside(config: RunConfig, member: string): string {
  const clients = clientIds(config.workload.clients);
  const localClient = clients.find((id) => nameMember(config, homeReplicaOf(id, memberCount(config))) === member);
  return nameOf(localClient ?? assertDefined(clients[0], "a client"));
}

/** Separates `members` and `client` from all other members and clients, and from the controller. */
export function createIsolation(config: RunConfig, members: readonly string[], client: string): EncodedAction {
  const isolatedNames = [...members, client];
  const isSeparate = hasController(config.cluster) && listMemberMachines(config).length === 0;
  const leavesOnlyController = isSeparate && members.length === memberCount(config);
  return {
    do: "partition",
    groups: leavesOnlyController ? [isolatedNames, ["controller"]] : [isolatedNames],
    alone: true,
  };
}
