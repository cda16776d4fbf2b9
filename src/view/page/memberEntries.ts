/** Menu entries that change the members of a group. Each says what the change would cost. */
import { majorityOf, type ReplicaId, replicaId } from "../../base/ids.ts";
import { seconds } from "../../base/units.ts";
import { kindOfCluster } from "../../model/protocol/config.ts";
import { names } from "../store/format.ts";
import { orderWords } from "../store/memberWords.ts";
import { crowdProblem, hasVote, votersAmong } from "../store/roster.ts";
import type { ReplicaSummary, ViewState } from "../store/viewStore.ts";
import { costOf, type Regrouping, restartCost } from "../words/memberCost.ts";
import type { Step } from "../words/shape.ts";
import { callingOff, changingMembers, givingAtRealSpeed, goingOnAlone, removing, replacing } from "../words/steps.ts";
import { attempt } from "./attempt.ts";
import type { AppServices } from "./services.ts";
import { giveAtSpeed } from "./steps.ts";

/** An entry for a menu or a dialog. `note` is its cost. */
export interface MemberEntry {
  readonly id: string;
  readonly name: string;
  readonly note: string | undefined;
  readonly perform: (services: AppServices) => Promise<void>;
}

/** The facts from which these entries are made. */
export type MemberFacts = Pick<ViewState, "config" | "cuts" | "group" | "replicas" | "store">;

/** These facts alone, so that a component renders again only when one of them changes. */
export function memberFactsOf({ config, cuts, group, replicas, store }: ViewState): MemberFacts {
  return { config, cuts, group, replicas, store };
}

/** An entry with the effect of a story's button, except that a paused run stays paused. */
function entryOf(id: string, { label, action }: Step, note?: string): MemberEntry {
  return {
    id,
    name: label,
    note,
    perform: async (services) => {
      if (action.kind === "give") await attempt(services, () => giveAtSpeed(services, action));
    },
  };
}

/** An entry for a change of the voters, with its cost, or with the reason why the page has no room for it. */
function changeEntry(facts: MemberFacts, id: string, step: Step, change: Regrouping): MemberEntry {
  const { config, replicas } = facts;
  const crowded = step.action.kind === "give" ? crowdProblem(replicas, step.action.commands[0]) : undefined;
  return entryOf(id, step, crowded ?? (config && costOf(config.cluster, facts, change)));
}

/** Entries that replace or remove a replica, take back the order about it, or make it the whole group. */
export function memberEntries(replica: ReplicaSummary, facts: MemberFacts): readonly MemberEntry[] {
  const { config, group, replicas, store } = facts;
  if (config === undefined || store !== undefined) return [];
  const { replicaId: id, alive, role } = replica;
  const voters = votersAmong(replicas);
  const isAlone = alive && hasVote(replica) && voters.filter((one) => one.alive).length < majorityOf(voters.length);
  const forcing =
    isAlone && kindOfCluster(config.cluster) === "led"
      ? [entryOf("alone", goingOnAlone(id), "What only the others had is lost.")]
      : [];
  const order = group?.orders.find((one) => one.kind === "members" && [...one.joining, ...one.leaving].includes(id));
  if (order !== undefined) {
    const isFinal = order.kind === "members" && order.leaving.includes(id) && !hasVote(replica);
    return isFinal
      ? []
      : [...forcing, entryOf("callOff", callingOff(order.number), `Ends the order to ${orderWords(order)}.`)];
  }
  if (!hasVote(replica)) return [];
  const replace = changeEntry(facts, "replace", replacing(id), { joining: 1, leaving: [id] });
  const changes = group?.orders.filter((one) => one.kind === "members") ?? [];
  const planned = [...voters.map((one) => one.replicaId), ...changes.flatMap(({ joining }) => joining)];
  const isLast = planned.every((other) => other === id || changes.some(({ leaving }) => leaving.includes(other)));
  if (isLast) return [replace];
  const remove = changeEntry(facts, "remove", removing(id), { joining: 0, leaving: [id] });
  if (!alive || role !== "leader") return [...forcing, replace, remove];
  const handing = changingMembers("Hand over, then remove", { kind: "removeReplica", replicaId: id, handOver: true });
  return [
    ...forcing,
    replace,
    entryOf("handOverRemove", handing, remove.note),
    { ...remove, note: `${remove.note} Saving stops for an election.` },
  ];
}

/** A restart of all servers or machines, each down for a second, with every precaution. */
export const RESTART_ALL = {
  kind: "restartAll",
  lasts: seconds(1),
  caughtUp: true,
  leaderLast: true,
  handOver: true,
} as const;

/** Entries for the whole group: one more server, and a restart of all. */
export function groupEntries(facts: MemberFacts): readonly MemberEntry[] {
  const { config, store } = facts;
  if (config === undefined || store !== undefined) return [];
  const restarting = givingAtRealSpeed("Restart all, one after another", RESTART_ALL);
  return [
    changeEntry(facts, "add", changingMembers("Add a server", { kind: "addReplica" }), { joining: 1, leaving: [] }),
    entryOf("restartAll", restarting, restartCost(config.cluster, facts)),
  ];
}

/**
 * The entry that changes the number of voters in the open run. `given` is the number of replicas that the run has had.
 * Those that are down leave first, then the newest, and a leader last.
 */
export function resizeEntry(facts: MemberFacts, count: number, given: number): MemberEntry | undefined {
  const voters = votersAmong(facts.replicas);
  if (facts.store !== undefined || count === voters.length || (facts.group?.orders.length ?? 0) > 0) return undefined;
  const rank = ({ alive, role }: ReplicaSummary) => (!alive ? 2 : role === "leader" ? 0 : 1);
  const inTurn = voters.toSorted((a, b) => rank(a) - rank(b) || a.replicaId - b.replicaId).map((one) => one.replicaId);
  const fresh = Array.from({ length: Math.max(0, count - voters.length) }, (_, at) => replicaId(given + at + 1));
  const rising = (ids: readonly ReplicaId[]) => ids.toSorted((a, b) => a - b);
  const leaving = rising(inTurn.slice(count));
  const step = changingMembers("From now on", {
    kind: "changeMembers",
    voters: rising([...inTurn.slice(0, count), ...fresh]),
  });
  const entry = changeEntry(facts, "resize", step, { joining: fresh.length, leaving });
  const [who, verb] = fresh.length > 0 ? [fresh, "join"] : [leaving, "leave"];
  return {
    ...entry,
    note: `${names(who)} ${verb}${who.length === 1 ? "s" : ""} while this run goes on. ${entry.note}`,
  };
}
