/** Describes membership changes for the event feed and screen readers. */

import { formatDuration } from "../../../base/formatTime.ts";
import type { Command } from "../../../model/protocol/commands.ts";
import type { ReplicaEvent, WorldEvent } from "../../../model/protocol/events/events.ts";
import {
  MAX_CATCH_UP_ROUNDS,
  type Members,
  type MembershipChange,
  type OperatorRequest,
} from "../../../model/protocol/membership/membership.ts";
import { displayName } from "../../names/shownNames.ts";
import { formatNames } from "../format.ts";

type MemberFact = Extract<
  ReplicaEvent,
  { kind: `members${string}` | `change${string}` | "roundEnded" | "removalHeard" }
>;

type OperatorCommand = Extract<
  Command,
  { kind: "addReplica" | "changeMembers" | "restartAll" | "cancelOrder" | "setMembership" }
>;

const CHANGE_STRATEGY_TEXT: Readonly<Record<MembershipChange, string>> = {
  single: "one at a time",
  joint: "by joint consensus",
  atOnce: "all at once",
};

/** The members in words: "r1, r2 and r3 vote; r4 learns". */
export function describeMembers({ voters, learners, outgoing }: Members, hasController = false): string {
  const [singular, several] = hasController ? ["is the only full member", "are full members"] : ["votes", "vote"];
  const vote = voters.length === 1 ? singular : several;
  const before = outgoing === undefined ? "" : `, and a majority of ${formatNames(outgoing)} must also agree`;
  const learn =
    learners.length === 0
      ? ""
      : `; ${formatNames(learners)} ${learners.length === 1 ? "is a learner" : "are learners"}`;
  return `${formatNames(voters)} ${vote}${before}${learn}`;
}

function describeRound({ learner, number, took, caughtUp }: Extract<MemberFact, { kind: "roundEnded" }>): string {
  const name = displayName(learner);
  if (caughtUp) return `${name} has caught up: round ${number} took ${formatDuration(took)}`;
  return number < MAX_CATCH_UP_ROUNDS
    ? `${name} is still catching up: round ${number} took ${formatDuration(took)}`
    : `${name} has not caught up in ${number} rounds: its link is too slow for the write rate`;
}

/** Describes a membership event on the replica `name`, without a final full stop. */
export function describeMembershipEvent(name: string, fact: MemberFact, hasController = false): string {
  switch (fact.kind) {
    case "membersWritten":
      return `${name} appended a membership change as entry ${fact.configuration.logIndex}: ${describeMembers(fact.configuration.members, hasController)}`;
    case "membersCommitted":
      return `${name} knows that entry ${fact.configuration.logIndex} is committed: ${describeMembers(fact.configuration.members, hasController)}`;
    case "membersUndone":
      return `${name} rolled back the membership change in entry ${fact.undone.logIndex}`;
    case "roundEnded":
      return describeRound(fact);
    case "changeDone":
      return `${name} completed membership change ${fact.order}`;
    case "changeRefused":
      return `${name} rejected membership change ${fact.order}: it needs ${fact.needed} of ${fact.voters} voters, but only ${fact.answering} ${fact.answering === 1 ? "is" : "are"} responding`;
    case "removalHeard":
      return `${name} learned of its removal and shut down`;
  }
}

/** Describes a membership request as a verb phrase, such as "add r4". */
export function describeRequestGoal(request: OperatorRequest): string {
  if (request.kind === "restarts") return "restart all replicas";
  const { joining, leaving } = request;
  const [add, remove] = [`add ${formatNames(joining)}`, `remove ${formatNames(leaving)}`];
  return leaving.length === 0 ? add : joining.length === 0 ? remove : `${add}, and ${remove}`;
}

const ENDINGS = {
  done: "is complete",
  refused: "was rejected",
  takenBack: "was cancelled",
  abandoned: "has timed out",
} as const;

/** Says how a membership request ended, without a final full stop. */
export function describeRequestOutcome({ order, how }: Extract<WorldEvent, { kind: "orderEnded" }>): string {
  return `The request to ${describeRequestGoal(order)} ${ENDINGS[how]}`;
}

/** A command to the operator that names no single replica, as one sentence without a full stop. */
export function describeMembershipCommand(command: OperatorCommand, hasController = false): string {
  const member = hasController ? "full member" : "voter";
  switch (command.kind) {
    case "addReplica":
      return command.voter
        ? `You requested a new ${member}, skipping the learner phase`
        : "You requested a new replica";
    case "changeMembers":
      return `You asked to make ${formatNames(command.voters)} ${command.voters.length === 1 ? `the only ${member}` : `the ${member}s`}`;
    case "restartAll":
      return `You started a rolling restart, ${command.byZone ? "zone by zone" : "one at a time"}, with ${formatDuration(command.lasts)} of downtime each`;
    case "cancelOrder":
      return "You cancelled a membership change or rolling restart";
    case "setMembership":
      return `Voters now change ${CHANGE_STRATEGY_TEXT[command.membershipChange]}, and a change takes effect once it is ${command.changeCounts}`;
  }
}

/** Describes a command that the operator issued to carry out a request, without a final full stop. */
export function describeOperatorCommand(command: Command): string | undefined {
  if (command.kind === "crash") return `The operator stopped ${displayName(command.replicaId)} for its restart`;
  if (command.kind === "restart") return `The operator restarted ${displayName(command.replicaId)}`;
  if (command.kind === "replaceReplica")
    return `The cluster gave up on ${displayName(command.replicaId)} and requested a replacement`;
  if (command.kind === "removeReplica") return `The cluster asked to remove ${displayName(command.replicaId)}`;
  if (command.kind === "cancelOrder") return "The cluster cancelled the replacement";
  if (command.kind !== "transfer") return undefined;
  return `The operator requested a leadership transfer to ${displayName(command.replicaId)}`;
}
