/** The sides of a partition: as groups, as suggestions, and what each side can still do. */
import { type Address, isClient, majorityOf, nameOf } from "../../../base/ids.ts";
import { type ClusterConfig, type ClusterKind, kindOfCluster, type Region } from "../../../model/protocol/config.ts";
import { requiredCopies } from "../../../model/protocol/inForce.ts";
import { currentLeader, leadersOf } from "../../store/clusterShape.ts";
import { plural } from "../../store/format.ts";
import { votersAmong } from "../../store/roster.ts";
import type { ClientSummary, ReplicaSummary } from "../../store/runFacts.ts";
import { namesOf, stageNames } from "../../words/wording.ts";
import { peerAbility } from "./peerSides.ts";

const SIDES = ["A", "B", "C", "D", "E", "F", "G", "H", "I"] as const;
export type Side = (typeof SIDES)[number];

export type Sides = ReadonlyMap<Address, Side>;

/** The sides that a person can choose: those in use and one more, but at least three if there are three replicas. */
export function offeredSides(sides: Sides, replicaCount: number): readonly Side[] {
  const last = SIDES.findLastIndex((side) => [...sides.values()].includes(side));
  const wanted = Math.max(last + 2, Math.min(3, replicaCount), 2);
  return SIDES.slice(0, Math.min(wanted, Math.max(2, replicaCount)));
}

export interface Participants {
  readonly replicas: readonly ReplicaSummary[];
  readonly clients: readonly ClientSummary[];
}

/** The ids of all replicas and clients. */
export function addressesOf({ replicas, clients }: Participants): readonly Address[] {
  return [...replicas.map(({ replicaId }) => replicaId), ...clients.map(({ clientId }) => clientId)];
}

/** The replicas and clients on each side. Empty sides are left out. */
export function groupsOf(sides: Sides): readonly (readonly Address[])[] {
  return SIDES.map((side) => [...sides].filter(([, chosen]) => chosen === side).map(([address]) => address)).filter(
    (group) => group.length > 0,
  );
}

export function isSameSides(one: Sides, other: Sides): boolean {
  return one.size === other.size && [...one].every(([address, side]) => other.get(address) === side);
}

/** The sides for the groups of a partition. Replicas and clients in no group are on the first free side. */
export function sidesOf(groups: readonly (readonly Address[])[], members: Participants): Sides {
  const rest = SIDES[Math.min(groups.length, SIDES.length - 1)] ?? "A";
  return new Map(
    addressesOf(members).map((address): [Address, Side] => {
      const at = groups.findIndex((group) => group.includes(address));
      return [address, at < 0 ? rest : (SIDES[at] ?? rest)];
    }),
  );
}

/** The sides `next`, with each shop that stood on the side of its server in `before` on that server's new side. */
export function withShopsAlong(before: Sides, next: Sides, { clients }: Participants): Sides {
  const moved = clients.flatMap(({ clientId, home }): (readonly [Address, Side])[] => {
    const side = next.get(home);
    const follows = side !== before.get(home) && before.get(clientId) === before.get(home);
    return side !== undefined && follows ? [[clientId, side]] : [];
  });
  return new Map([...next, ...moved]);
}

/** Two sides: A with all replicas and clients for which `inA` returns true, and B with the rest. */
function parted(members: Participants, inA: (address: Address) => boolean): Sides {
  return new Map(addressesOf(members).map((address): [Address, Side] => [address, inA(address) ? "A" : "B"]));
}

export interface Preset {
  readonly name: string;
  readonly sides: Sides;
}

/**
 * Suggested partitions, around the leader or else around a running voter. Clients are on the side of the replica beside
 * them, unless the name says otherwise.
 */
export function presetsFor(members: Participants): readonly Preset[] {
  const leading = currentLeader(members.replicas);
  const isUnled = leading === undefined;
  const leader = (leading ?? votersAmong(members.replicas).find(({ alive }) => alive) ?? members.replicas[0])
    ?.replicaId;
  const one = isUnled && leader !== undefined ? nameOf(leader) : "Leader";
  const voters = votersAmong(members.replicas).map(({ replicaId }) => replicaId);
  const total = voters.length;
  const half = new Set<Address>(voters.slice(0, Math.ceil(total / 2)));
  const inMinority = new Set<Address>(minorityWith(leader, members));
  const isLeader = (address: Address) => address === leader;
  const homeOf = (address: Address) => members.clients.find(({ clientId }) => clientId === address)?.home ?? address;
  const besideHome = (isIn: (address: Address) => boolean) => parted(members, (address) => isIn(homeOf(address)));
  const minority = {
    name: isUnled ? "A minority" : "Leader in the minority",
    sides: besideHome((address) => inMinority.has(address)),
  };
  return [
    { name: `${one} alone`, sides: parted(members, isLeader) },
    { name: `${one} and its shops`, sides: besideHome(isLeader) },
    ...(total > 3 ? [minority] : []),
    { name: "Halves", sides: besideHome((address) => half.has(address)) },
    ...(total > 2 ? [{ name: "Everyone alone", sides: scattered(members) }] : []),
  ];
}

function scattered({ replicas, clients }: Participants): Sides {
  const sideOf = (address: Address): Side => SIDES[replicas.findIndex(({ replicaId }) => replicaId === address)] ?? "A";
  return new Map([
    ...replicas.map(({ replicaId }): [Address, Side] => [replicaId, sideOf(replicaId)]),
    ...clients.map(({ clientId, home }): [Address, Side] => [clientId, sideOf(home)]),
  ]);
}

/** Suggested partitions: each region on its own side, or, with too few sides, one region against all others. */
export function regionPresets(members: Participants, regions: readonly Region[]): readonly Preset[] {
  const groups = regions.map(({ replicas }) => [
    ...replicas,
    ...members.clients.filter(({ home }) => replicas.includes(home)).map(({ clientId }) => clientId),
  ]);
  const isWhole = members.replicas.every(({ replicaId }) =>
    regions.some(({ replicas }) => replicas.includes(replicaId)),
  );
  const sides = groups.length + (isWhole ? 0 : 1);
  if (sides < 2) return [];
  if (sides <= SIDES.length) return [{ name: "By region", sides: sidesOf(groups, members) }];
  return regions.map(({ name }, at) => ({
    name: `${name} alone`,
    sides: parted(members, (address) => groups[at]?.includes(address) ?? false),
  }));
}

/** The largest minority of the replicas that contains `leader`. */
function minorityWith(leader: Address | undefined, members: Participants): readonly Address[] {
  const replicas = votersAmong(members.replicas);
  const others = replicas.map(({ replicaId }) => replicaId).filter((replicaId) => replicaId !== leader);
  const size = majorityOf(replicas.length) - 1;
  return leader === undefined ? [] : [leader, ...others].slice(0, size);
}

/**
 * A sentence on what one side of a partition can still do, such as "r1 and shop 1 can neither elect a leader nor save:
 * 1 of 3." Servers that are down or have no vote do not count.
 */
export function outlook(
  group: readonly Address[],
  config: ClusterConfig,
  summaries: readonly ReplicaSummary[],
): string {
  const who = stageNames(group);
  const onSide = summaries.filter(({ replicaId }) => group.includes(replicaId));
  const voters = votersAmong(onSide);
  const running = voters.filter(({ alive }) => alive);
  if (!onSide.some(({ alive }) => alive)) return `${who}: no running server, so no answers at all.`;
  if (running.length === 0) return `${who}: no running server with a vote, so nothing is saved.`;
  const down = voters.filter(({ alive }) => !alive);
  const share = `${running.length} of ${config.replicaCount}${down.length === 0 ? "" : `, ${namesOf(down)} down`}`;
  return `${who} ${ABILITIES[kindOfCluster(config)](config, running, group.some(isClient))}: ${share}.`;
}

const ABILITIES: Readonly<Record<ClusterKind, typeof ledAbility>> = { led: ledAbility, leaderless: peerAbility };

/** The things that a side with these `running` voters can do in a cluster with a leader, as words after its name. */
function ledAbility(config: ClusterConfig, running: readonly ReplicaSummary[], hasShop: boolean): string {
  const canElect = running.length >= majorityOf(config.replicaCount);
  const copies = requiredCopies(config);
  const canAcknowledge = running.length >= copies;
  if (canElect && canAcknowledge) return "can elect a leader and save";
  if (canElect) return `can elect a leader, but a change needs ${plural(copies, "copy", "copies")}`;
  if (!canAcknowledge) return "can neither elect a leader nor save";
  const [leader] = leadersOf(running);
  if (leader === undefined) return "cannot elect a leader, and nobody leads there to save";
  const saves = hasShop ? " and still says “saved”" : ", without a shop";
  return `cannot elect a leader, but ${nameOf(leader.replicaId)} leads there${saves}`;
}
