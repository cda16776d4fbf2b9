/** Steps that explain whom a write waited for in a cluster with a controller, and which appointment lost it. */
import type { ReplicaId } from "../../base/ids.ts";
import { timeBetween } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import { type ChronicleIndex, contentOf, findFact } from "./directCauses.ts";
import {
  controllerConfigOf,
  explainDropping,
  explainGivingUp,
  removalSteps,
  statementStep,
} from "./explainController.ts";
import { explainLag, explainUnansweredPings, orBeforeChronicle } from "./explainLostContact.ts";
import { type ExplanationStep, factStep } from "./explainSilence.ts";
import { confirmingEvent } from "./explanationSteps.ts";

type Steps = readonly ExplanationStep[];

/** The replicas that `leader` committed without in `event`, and how they came to be outside the in-sync set. */
export function explainNotAwaited(history: ChronicleIndex, event: ChronicleEvent, leader: ReplicaId): Steps {
  const awaitedIds = event.replicaState?.awaited;
  if (awaitedIds === undefined) return [];
  const followers = history.chronicle.initialStates.flatMap(({ replicaId, hasLeft, joinsAt = 0 }) =>
    hasLeft || joinsAt > event.at || awaitedIds.includes(replicaId) ? [] : [replicaId],
  );
  if (followers.length === 0) return [];
  // A deposed leader knows nothing of later decisions.
  const changed = findFact(event, "waitsFor")
    ? event
    : history.last(leader, event, (candidate) => findFact(candidate, "waitsFor") !== undefined);
  const removalCauses = followers.flatMap((id) => explainDropping(history, event, leader, id));
  const outOfSyncIds = followers.filter((id) => !findFact(changed, "waitsFor")?.dropped?.includes(id));
  if (outOfSyncIds.length === 0) return removalCauses;
  const causes = changed === undefined ? [] : outOfSyncIds.flatMap((id) => removalSteps(history, changed, id));
  return [
    ...removalCauses,
    statementStep({ kind: "notAwaited", actor: leader, followers: outOfSyncIds }, orBeforeChronicle(history, causes)),
  ];
}

/** The followers whose faults delayed a write that `leader` committed in the event `committed`. */
export function explainDelayedCommit(
  history: ChronicleIndex,
  committed: ChronicleEvent,
  leader: ReplicaId,
  version: Version,
): Steps {
  if (committed.replicaState?.awaited === undefined) return [];
  const stored = history.stored(leader, version, committed);
  if (stored === undefined) return orBeforeChronicle(history, []);
  const followers = stored.replicaState?.awaited?.filter((id) => id !== leader) ?? [];
  return followers.flatMap((follower): Steps => {
    const isConfirmation = (event: ChronicleEvent) => {
      const message = history.received(event);
      const reply = contentOf(message, "appendReply");
      return message?.from === follower && reply?.success === true && reply.matchIndex >= version.logIndex;
    };
    const endEvent = history.chronicle.events.find(
      (event) =>
        event.actor === leader &&
        history.isBefore(stored, event) &&
        (isConfirmation(event) || event.replicaState?.awaited?.includes(follower) === false),
    );
    if (endEvent === undefined) return [];
    const wait = { kind: "waited", actor: leader, follower, duration: timeBetween(stored.at, endEvent.at) } as const;
    if (!isConfirmation(endEvent))
      return [
        statementStep({ ...wait, outcome: "gaveUp" }, explainGivingUp(history, endEvent, leader, follower), endEvent),
      ];
    const faults = explainLag(history, leader, follower, { since: stored.at, until: endEvent.at });
    return faults.length === 0 ? [] : [statementStep({ ...wait, outcome: "confirmed" }, faults, endEvent)];
  });
}

/** Why `leader` has not stopped waiting for a follower by the time of `event`. */
function explainKeptFollower(
  history: ChronicleIndex,
  event: ChronicleEvent,
  leader: ReplicaId,
  last: ChronicleEvent,
): ExplanationStep {
  const { minInSync, maxLag } = controllerConfigOf(history);
  if (last.replicaState?.isChangingInSync) {
    const requestEvent = history.last(leader, event, ({ inSyncRequest }) => inSyncRequest !== undefined);
    const causes = explainUnansweredPings(history, leader, {
      since: requestEvent?.at ?? history.chronicle.from,
      until: event.at,
    });
    return statementStep(
      { kind: "requestUnanswered", actor: leader },
      orBeforeChronicle(history, causes),
      requestEvent,
    );
  }
  const isAtMinimum = (last.replicaState?.awaited?.length ?? 0) <= minInSync;
  return statementStep(isAtMinimum ? { kind: "atMinimum" } : { kind: "removalNotDue", actor: leader, maxLag });
}

/** Why the write that `leader` received in `receiveEvent` is still unacknowledged in `event`. */
export function explainPendingWrite(
  history: ChronicleIndex,
  event: ChronicleEvent,
  leader: ReplicaId,
  receiveEvent: ChronicleEvent,
): Steps {
  const stepDownEvent = history.last(
    leader,
    event,
    (candidate) => candidate.at >= receiveEvent.at && findFact(candidate, "steppedDown") !== undefined,
  );
  if (stepDownEvent !== undefined) return [factStep(history, stepDownEvent, "steppedDown")];
  const last = history.last(leader, event, ({ replicaState }) => replicaState !== undefined) ?? receiveEvent;
  const index = receiveEvent.replicaState?.lastLogVersion.logIndex ?? 0;
  const missing = (last.replicaState?.awaited ?? []).filter(
    (id) => id !== leader && confirmingEvent(history, last, leader, id, index) === undefined,
  );
  if (missing.length === 0) return [];
  const waitSteps = missing.map((follower) =>
    statementStep(
      { kind: "waited", actor: leader, follower, duration: timeBetween(receiveEvent.at, event.at), outcome: "waiting" },
      orBeforeChronicle(history, explainLag(history, leader, follower, { since: receiveEvent.at, until: event.at })),
    ),
  );
  return [...waitSteps, explainKeptFollower(history, event, leader, last)];
}

/** The first unclean election before `event` of a replica that lacked the write; undefined if there was none. */
export function findLosingAppointment(
  history: ChronicleIndex,
  event: ChronicleEvent,
  version: Version,
): ChronicleEvent | undefined {
  return history.chronicle.events.find((candidate) => {
    const fact = findFact(candidate, "leaderAppointed");
    if (!fact?.isUnclean || fact.term <= version.term || !history.isBefore(candidate, event)) return false;
    const takeoverEvent = history.last(
      fact.leader,
      event.at,
      (otherEvent) => findFact(otherEvent, "becameLeader")?.term === fact.term,
    );
    return history.stored(fact.leader, version, takeoverEvent ?? candidate) === undefined;
  });
}
