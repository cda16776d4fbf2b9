/** The logic of the partition form: assignments to sides, and presets. */

import { plural } from "../../../../base/formatText.ts";
import { type Address, CONTROLLER, isReplica, type ReplicaId } from "../../../../base/ids.ts";
import type { Region } from "../../../../model/protocol/config/config.ts";
import type { ControllerFrame } from "../../../../model/protocol/controller/controller.ts";
import { listOwnMembers } from "../../../../model/protocol/controller/controllerMembers.ts";
import { countVotesToElect } from "../../../../model/protocol/replication/quorumSizes.ts";
import { displayName } from "../../../names/shownNames.ts";
import { currentLeader, isClientInRegion } from "../../../store/clusterSelectors.ts";
import { filterVoters, holdsItems } from "../../../store/membership/membershipView.ts";
import type { ClientSummary, ReplicaSummary } from "../../../store/runState.ts";

const SIDES = ["A", "B", "C", "D", "E", "F", "G", "H", "I"] as const;
export type Side = (typeof SIDES)[number];

export type Sides = ReadonlyMap<Address, Side>;

/** Returns the sides in use plus one more. At least three are offered if there are three replicas. */
export function getAvailableSides(sides: Sides, replicaCount: number): readonly Side[] {
  const last = SIDES.findLastIndex((side) => [...sides.values()].includes(side));
  const sideCount = Math.max(last + 2, Math.min(3, replicaCount), 2);
  return SIDES.slice(0, Math.min(sideCount, Math.max(2, replicaCount)));
}

export interface Participants {
  readonly replicas: readonly ReplicaSummary[];
  readonly clients: readonly ClientSummary[];
  readonly controller?: Pick<ControllerFrame, "status" | "group"> | undefined;
  readonly metadataLeader?: Address | undefined;
}

/** What a partition can place of the controller. A member on a data machine goes with that machine. */
export function listControllerParts(controller: Participants["controller"]): readonly Address[] {
  if (controller === undefined) return [];
  return controller.group === undefined ? [CONTROLLER] : listOwnMembers(controller.group).map(({ address }) => address);
}

export function listParticipantAddresses({ replicas, clients, controller }: Participants): readonly Address[] {
  return [
    ...replicas.map(({ replicaId }) => replicaId),
    ...listControllerParts(controller),
    ...clients.map(({ clientId }) => clientId),
  ];
}

/** The replicas and clients on each side. Empty sides are omitted. */
export function sidesToGroups(sides: Sides): readonly (readonly Address[])[] {
  return SIDES.map((side) => [...sides].filter(([, assigned]) => assigned === side).map(([address]) => address)).filter(
    (group) => group.length > 0,
  );
}

export function isSameSides(a: Sides, b: Sides): boolean {
  return a.size === b.size && [...a].every(([address, side]) => b.get(address) === side);
}

/** The sides for the groups of a partition. Replicas and clients in no group are on the first free side. */
export function groupsToSides(groups: readonly (readonly Address[])[], members: Participants): Sides {
  const rest = SIDES[Math.min(groups.length, SIDES.length - 1)] ?? "A";
  return new Map(
    listParticipantAddresses(members).map((address): [Address, Side] => {
      // A frame's groups do not list the members, so each joins a machine that it reaches.
      const hostReplica = members.controller?.group?.members.find(
        (member) => member.address === address && !isReplica(address),
      )?.reachableMachines[0];
      const index = groups.findIndex((group) =>
        group.includes(groups.flat().includes(address) ? address : (hostReplica ?? address)),
      );
      return [address, index < 0 ? rest : (SIDES[index] ?? rest)];
    }),
  );
}

/** When a replica changes sides, moves the local clients that were on its side along with it. */
export function moveClientsWithReplicas(previous: Sides, next: Sides, { clients }: Participants): Sides {
  const movedClients = clients.flatMap(({ clientId, homeReplica }): (readonly [Address, Side])[] => {
    const side = next.get(homeReplica);
    const followsHome = side !== previous.get(homeReplica) && previous.get(clientId) === previous.get(homeReplica);
    return side !== undefined && followsHome ? [[clientId, side]] : [];
  });
  return new Map([...next, ...movedClients]);
}

/** Two sides: A with all replicas and clients for which `isOnSideA` returns true, and B with the rest. */
function splitInTwo(members: Participants, isOnSideA: (address: Address) => boolean): Sides {
  return new Map(
    listParticipantAddresses(members).map((address): [Address, Side] => [address, isOnSideA(address) ? "A" : "B"]),
  );
}

/** Drops whoever has left the cluster. A new client joins its replica's side, and anyone else the largest side. */
export function fitSidesToMembers(sides: Sides, members: Participants): Sides {
  const countReplicasOn = (side: Side): number =>
    members.replicas.filter(({ replicaId }) => sides.get(replicaId) === side).length;
  const [largest = "A"] = SIDES.toSorted((a, b) => countReplicasOn(b) - countReplicasOn(a));
  return new Map(
    listParticipantAddresses(members).map((address): [Address, Side] => {
      const homeId = members.clients.find(({ clientId }) => clientId === address)?.homeReplica;
      return [address, sides.get(address) ?? sides.get(homeId ?? address) ?? largest];
    }),
  );
}

export const DEFAULT_PRESET_ID = "withClients";
export const STAND_INS_PRESET_ID = "withStandIns";

export interface PartitionPreset {
  /** Stays the same when an election changes the name. */
  readonly id: string;
  readonly name: string;
  readonly sides: Sides;
}

/**
 * Suggested partitions, around the leader or else around a running voter. Clients are on the side of the replica beside
 * them, unless the name says otherwise.
 */
export function buildPartitionPresets(members: Participants): readonly PartitionPreset[] {
  const leaderReplica = currentLeader(members.replicas);
  const hasNoLeader = leaderReplica === undefined;
  const leader = (leaderReplica ?? filterVoters(members.replicas).find(({ alive }) => alive) ?? members.replicas[0])
    ?.replicaId;
  const leaderName = hasNoLeader && leader !== undefined ? displayName(leader) : "Leader";
  const total = filterVoters(members.replicas).length;
  const isLeader = (address: Address) => address === leader;
  const homeOf = (address: Address) =>
    members.clients.find(({ clientId }) => clientId === address)?.homeReplica ?? address;
  const splitByHome = (isOnSideA: (address: Address) => boolean) =>
    splitInTwo(members, (address) => isOnSideA(homeOf(address)));
  // With an odd number of voters, this would repeat "Halves".
  const minority = {
    id: "minority",
    name: hasNoLeader ? "A minority" : "Leader in the minority",
    sides: separateLeader(members, leader, total - countVotesToElect(total)),
  };
  const isSeparate =
    members.controller !== undefined && !members.controller.group?.members.some(({ address }) => isReplica(address));
  const isController = (address: Address) => listControllerParts(members.controller).includes(address);
  const controllerPresets = [
    {
      id: "withController",
      name: `${leaderName} and the controller`,
      sides: splitByHome((address) => isLeader(address) || isController(address)),
    },
    { id: "controller", name: "Controller alone", sides: splitInTwo(members, isController) },
  ];
  const standIns = members.replicas.filter((node) => !holdsItems(node));
  const withStandIns = splitByHome(
    (address) => isLeader(address) || standIns.some(({ replicaId }) => replicaId === address),
  );
  return [
    ...(standIns.length > 0
      ? [
          {
            id: STAND_INS_PRESET_ID,
            name: `${leaderName} with ${plural(standIns.length, "stand-in")}`,
            sides: withStandIns,
          },
        ]
      : []),
    { id: "alone", name: `${leaderName} alone`, sides: splitInTwo(members, isLeader) },
    { id: DEFAULT_PRESET_ID, name: `${leaderName} and its clients`, sides: splitByHome(isLeader) },
    ...(isSeparate ? controllerPresets : total > 3 && total % 2 === 0 ? [minority] : []),
    ...(members.controller && total <= 2
      ? []
      : [{ id: "halves", name: "Halves", sides: separateLeader(members, leader, Math.max(1, Math.floor(total / 2))) }]),
    ...(total > 2 ? [{ id: "all", name: "Isolate every replica", sides: isolateAll(members) }] : []),
  ];
}

function isolateAll({ replicas, clients, controller }: Participants): Sides {
  const sideOf = (address: Address): Side => SIDES[replicas.findIndex(({ replicaId }) => replicaId === address)] ?? "A";
  return new Map([
    ...replicas.map(({ replicaId }): [Address, Side] => [replicaId, sideOf(replicaId)]),
    ...listControllerParts(controller).map((part): [Address, Side] => [part, SIDES[replicas.length] ?? "I"]),
    ...clients.map(({ clientId, homeReplica }): [Address, Side] => [clientId, sideOf(homeReplica)]),
  ]);
}

/** Suggested partitions: each region on its own side, or, with too few sides, one region against all others. */
export function buildRegionPresets(
  members: Participants,
  regions: readonly Region[],
  controllerRegion?: string,
): readonly PartitionPreset[] {
  const groups = regions.map((region): Address[] => [
    ...region.replicas,
    ...members.clients.filter((client) => isClientInRegion(client, region)).map(({ clientId }) => clientId),
  ]);
  // A controller without a region joins the last one. On a side of its own, it could not help any region.
  for (const part of listControllerParts(members.controller)) {
    const region = members.controller?.group?.members.find(({ address }) => address === part)?.zone ?? controllerRegion;
    groups.at(regions.findIndex(({ name }) => name === region))?.push(part);
  }
  const areAllInRegions = members.replicas.every(({ replicaId }) =>
    regions.some(({ replicas }) => replicas.includes(replicaId)),
  );
  const sides = groups.length + (areAllInRegions ? 0 : 1);
  if (sides < 2) return [];
  if (sides <= SIDES.length) return [{ id: "regions", name: "By region", sides: groupsToSides(groups, members) }];
  return regions.map(({ name }, index) => ({
    id: `region ${name}`,
    name: `${name} alone`,
    sides: splitInTwo(members, (address) => groups[index]?.includes(address) ?? false),
  }));
}

/**
 * Puts `size` voters on side A, starting with `leader`, and exactly one client. The modes differ only if a client still
 * writes to the leader, and their results are comparable only if every leader gets the same number of clients.
 */
function separateLeader(members: Participants, leader: ReplicaId | undefined, size: number): Sides {
  const { clients } = members;
  const voters = filterVoters(members.replicas).map(({ replicaId }) => replicaId);
  const leaderIndex = leader === undefined ? 0 : voters.indexOf(leader);
  // Neighbours on the stage's ring, which one partition line can separate from the rest.
  const arcs = Array.from({ length: size }, (_, offset) =>
    voters.filter((_, slot) => (slot - leaderIndex + offset + voters.length) % voters.length < size),
  );
  const listLocal = (arc: readonly ReplicaId[]): readonly ClientSummary[] =>
    clients.filter(({ homeReplica }) => arc.includes(homeReplica));
  const countMovedClients = (arc: readonly ReplicaId[]): number => Math.abs(listLocal(arc).length - 1);
  const [side = []] = arcs.sort((a, b) => countMovedClients(a) - countMovedClients(b));
  const client = clients.find(({ homeReplica }) => homeReplica === leader) ?? listLocal(side)[0] ?? clients[0];
  return splitInTwo(members, (address) => address === client?.clientId || side.some((id) => id === address));
}
