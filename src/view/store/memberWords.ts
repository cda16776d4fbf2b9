/** Changes of members in plain words, for the feed and for screen readers. */
import { nameOf } from "../../base/ids.ts";
import type { Command } from "../../model/protocol/commands.ts";
import type { ReplicaEvent, WorldEvent } from "../../model/protocol/events.ts";
import { type Members, type MembershipChange, MOST_ROUNDS, type Order } from "../../model/protocol/members.ts";
import { duration, names } from "./format.ts";

type MemberFact = Extract<
  ReplicaEvent,
  { kind: `members${string}` | `change${string}` | "roundEnded" | "removalHeard" }
>;

type OperatorCommand = Extract<
  Command,
  { kind: "addReplica" | "changeMembers" | "restartAll" | "cancelOrder" | "setMembership" }
>;

const WAYS: Readonly<Record<MembershipChange, string>> = {
  single: "one at a time",
  joint: "by joint consensus",
  atOnce: "all at once",
};

/** The members in words: "r1, r2 and r3 vote; r4 learns". */
export function membersWords({ voters, learners, outgoing }: Members): string {
  const vote = voters.length === 1 ? "votes" : "vote";
  const before = outgoing === undefined ? "" : `, and a majority of ${names(outgoing)} has to agree too`;
  const learn = learners.length === 0 ? "" : `; ${names(learners)} ${learners.length === 1 ? "learns" : "learn"}`;
  return `${names(voters)} ${vote}${before}${learn}`;
}

function roundWords({ learner, number, took, caughtUp }: Extract<MemberFact, { kind: "roundEnded" }>): string {
  const who = nameOf(learner);
  if (caughtUp) return `${who} has caught up: round ${number} took ${duration(took)}`;
  return number < MOST_ROUNDS
    ? `${who} still catches up: round ${number} took ${duration(took)}`
    : `${who} has not caught up in ${number} rounds: its line is too slow for all that is written`;
}

/** A fact of the replica `who` about members, as one sentence without a full stop. */
export function memberSentence(who: string, fact: MemberFact): string {
  switch (fact.kind) {
    case "membersWritten":
      return `${who} wrote a change of members as entry ${fact.configuration.logIndex}: ${membersWords(fact.configuration.members)}`;
    case "membersCommitted":
      return `${who} knows entry ${fact.configuration.logIndex} to be committed: ${membersWords(fact.configuration.members)}`;
    case "membersUndone":
      return `${who} took back the change of members in entry ${fact.undone.logIndex}`;
    case "roundEnded":
      return roundWords(fact);
    case "changeDone":
      return `${who} has carried out order ${fact.order}`;
    case "changeRefused":
      return `${who} refused order ${fact.order}: of ${fact.voters} voters ${fact.needed} would have to answer, and only ${fact.answering} ${fact.answering === 1 ? "does" : "do"}`;
    case "removalHeard":
      return `${who} heard that it is removed, and ends`;
  }
}

/** The aim of an order, in words that follow "to". */
export function orderWords(order: Order): string {
  if (order.kind === "restarts") return "restart all replicas";
  const { joining, leaving } = order;
  const [add, remove] = [`add ${names(joining)}`, `remove ${names(leaving)}`];
  return leaving.length === 0 ? add : joining.length === 0 ? remove : `${add}, and ${remove}`;
}

const ENDINGS = { done: "is carried out", refused: "is refused", takenBack: "is taken back" } as const;

/** The end of an order, as one sentence without a full stop. */
export function orderEndSentence({ order, how }: Extract<WorldEvent, { kind: "orderEnded" }>): string {
  return `The order to ${orderWords(order)} ${ENDINGS[how]}`;
}

/** The end of an order in a word or two, for the time axis. */
export function orderLabel({ order, how }: Extract<WorldEvent, { kind: "orderEnded" }>): string {
  if (how !== "done") return how === "refused" ? "refused" : "called off";
  if (order.kind === "restarts") return "all restarted";
  return [...order.joining.map((id) => `+${nameOf(id)}`), ...order.leaving.map((id) => `−${nameOf(id)}`)].join(" ");
}

/** A command to the operator that names no single replica, as one sentence without a full stop. */
export function orderSentence(command: OperatorCommand): string {
  switch (command.kind) {
    case "addReplica":
      return command.voter ? "You ordered a new voter, which does not learn first" : "You ordered a new replica";
    case "changeMembers":
      return `You ordered that ${names(command.voters)} ${command.voters.length === 1 ? "is the voter" : "are the voters"}`;
    case "restartAll":
      return `You ordered that all replicas restart, ${command.byZone ? "zone by zone" : "one after another"}, each for ${duration(command.lasts)}`;
    case "cancelOrder":
      return "You took an order back";
    case "setMembership":
      return `Voters now change ${WAYS[command.membershipChange]}, and a change counts once it is ${command.changeCounts}`;
  }
}

/** A command that the operator gives for an order, as one sentence without a full stop. */
export function operatorSentence(command: Command): string | undefined {
  if (command.kind === "crash") return `The operator stopped ${nameOf(command.replicaId)} for its restart`;
  if (command.kind === "restart") return `The operator started ${nameOf(command.replicaId)} again`;
  if (command.kind === "replaceReplica")
    return `The store gave ${nameOf(command.replicaId)} up, and ordered a new copy`;
  if (command.kind === "removeReplica") return `The store ordered that ${nameOf(command.replicaId)} leaves`;
  if (command.kind === "cancelOrder") return "The store called its new copy off";
  if (command.kind !== "transfer") return undefined;
  return `The operator asked the leader to hand over to ${nameOf(command.replicaId)}`;
}
