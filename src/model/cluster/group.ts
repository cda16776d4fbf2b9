/** The members of a run's group as the world knows them, and the operator's orders. It follows the replicas' facts. */
import { type ReplicaId, slotOf } from "../../base/ids.ts";
import type { ClusterConfig } from "../protocol/config.ts";
import type { ReplicaEvent } from "../protocol/events.ts";
import { clusterOfSize } from "../protocol/inForce.ts";
import { compareVersions } from "../protocol/item.ts";
import {
  type Configuration,
  everyoneOf,
  firstMembers,
  type Members,
  type Membership,
  type Order,
  unionOf,
  votersOf,
} from "../protocol/members.ts";
import type { Group, Member, World } from "./world.ts";

/** The parts of a run that say who belongs to its group. */
export type Grouped = Readonly<Pick<World, "config" | "group">>;

/** The members by the last committed configuration. */
export function membersNow({ config, group }: Grouped): Members {
  return group?.committed?.members ?? firstMembers(config.cluster.replicaCount);
}

/** The settings with the N, W and R of the present voters. */
export function clusterNow(world: Grouped): ClusterConfig {
  const { config, group } = world;
  return group === undefined ? config.cluster : clusterOfSize(config.cluster, membersNow(world).voters.length);
}

/** True for a replica that has ended for good. */
export function hasLeft({ group }: Grouped, id: ReplicaId): boolean {
  return group?.left.includes(id) === true;
}

/** The newcomers that orders wait for. */
export function expectedBy(orders: readonly Order[]): readonly ReplicaId[] {
  return orders.flatMap((order) => (order.kind === "members" ? order.joining : []));
}

/** The replicas that orders remove. */
export function leavingBy(orders: readonly Order[]): readonly ReplicaId[] {
  return orders.flatMap((order) => (order.kind === "members" ? order.leaving : []));
}

/** The place of a replica in the group. */
export function membershipOf(world: Grouped, id: ReplicaId): Membership {
  const { group } = world;
  if (group === undefined) return "voter";
  if (group.left.includes(id)) return "left";
  const members = membersNow(world);
  if (votersOf(members).includes(id)) return "voter";
  if (everyoneOf(members).includes(id)) return "learner";
  return group.haveVoted.includes(id) ? "removed" : "newcomer";
}

/** The replica beside which a client stands whose own is `home`: that one, or the next voter once it has left. */
export function standsBeside(world: Grouped & Pick<World, "members">, home: ReplicaId): ReplicaId {
  const { alive } = world.members[slotOf(home)] ?? {};
  const membership = membershipOf(world, home);
  if (membership !== "left" && (membership !== "removed" || alive === true)) return home;
  const { voters } = membersNow(world);
  return voters.find((id) => id > home) ?? voters[0] ?? home;
}

/** Takes a configuration as the last committed one. */
export function noteCommittedMembers(group: Group, configuration: Configuration): void {
  group.committed = configuration;
  group.haveVoted = unionOf(group.haveVoted, configuration.members.voters);
}

/** The replicas that have not left. */
export function remainingIn(world: Grouped & Pick<World, "members">): readonly Member[] {
  const { group, members } = world;
  return group === undefined ? members : members.filter(({ id }) => !group.left.includes(id));
}

/** Follows a fact of a replica. Returns the orders that it ends. */
export function noteInGroup(group: Group, id: ReplicaId, fact: ReplicaEvent): readonly Order[] {
  const { committed } = group;
  switch (fact.kind) {
    case "membersCommitted":
      if (committed === undefined || compareVersions(fact.configuration, committed) > 0)
        noteCommittedMembers(group, fact.configuration);
      return [];
    case "membersUndone":
      // A committed configuration is undone only where two majorities have decided.
      if (committed !== undefined && compareVersions(fact.undone, committed) === 0)
        group.committed = fact.configuration;
      return [];
    case "removalHeard":
      if (!group.left.includes(id)) group.left = [...group.left, id];
      return [];
    case "changeDone":
      // A later leader can lack a committed configuration, if every disk that had it was wiped.
      if (committed !== undefined && fact.term > committed.term) group.committed = fact.configuration;
      return takeOrders(group, ({ number }) => number === fact.order);
    case "changeRefused": {
      const refused = group.orders.find(({ number }) => number === fact.order);
      return takeOrders(group, ({ partOf }) => partOf === refused?.partOf);
    }
    default:
      return [];
  }
}

/** Takes orders off the operator's list, and returns them. */
export function takeOrders(group: Group, isOver: (order: Order) => boolean): readonly Order[] {
  const over = group.orders.filter(isOver);
  group.orders = group.orders.filter((order) => !isOver(order));
  return over;
}
