/** Steps that explain whom a write waited for in a cluster with a controller, and which appointment lost it. */
import type { ReplicaId } from "../../base/ids.ts";
import { between } from "../../base/units.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import type { Version } from "../protocol/item.ts";
import { type ChronicleIndex, contentOf, factOf } from "./directCauses.ts";
import {
  controllerConfigOf,
  explainDropping,
  explainGivingUp,
  removalSteps,
  statementStep,
} from "./explainController.ts";
import { explainLag, explainUnansweredPings, orEarlier } from "./explainLostContact.ts";
import { type ExplanationStep, factStep } from "./explainSilence.ts";
import { confirmingEvent } from "./explanationSteps.ts";

type Steps = readonly ExplanationStep[];

/** The replicas that `leader` committed without in `event`, and how they came to be outside the in-sync set. */
export function explainNotAwaited(past: ChronicleIndex, event: ChronicleEvent, leader: ReplicaId): Steps {
  const awaited = event.standing?.awaited;
  if (awaited === undefined) return [];
  const followers = past.chronicle.beginning.flatMap(({ replicaId, hasLeft, joinsAt = 0 }) =>
    hasLeft || joinsAt > event.at || awaited.includes(replicaId) ? [] : [replicaId],
  );
  if (followers.length === 0) return [];
  // A deposed leader knows nothing of later decisions.
  const changed = factOf(event, "waitsFor")
    ? event
    : past.last(leader, event, (other) => factOf(other, "waitsFor") !== undefined);
  const dropping = followers.flatMap((id) => explainDropping(past, event, leader, id));
  const outside = followers.filter((id) => !factOf(changed, "waitsFor")?.dropped?.includes(id));
  if (outside.length === 0) return dropping;
  const because = changed === undefined ? [] : outside.flatMap((id) => removalSteps(past, changed, id));
  return [
    ...dropping,
    statementStep({ kind: "notAwaited", who: leader, followers: outside }, orEarlier(past, because)),
  ];
}

/** The followers whose faults delayed a write that `leader` committed in the event `committed`. */
export function explainDelayedCommit(
  past: ChronicleIndex,
  committed: ChronicleEvent,
  leader: ReplicaId,
  version: Version,
): Steps {
  if (committed.standing?.awaited === undefined) return [];
  const stored = past.stored(leader, version, committed);
  if (stored === undefined) return orEarlier(past, []);
  const followers = stored.standing?.awaited?.filter((id) => id !== leader) ?? [];
  return followers.flatMap((follower): Steps => {
    const confirms = (event: ChronicleEvent) => {
      const message = past.received(event);
      const reply = contentOf(message, "appendReply");
      return message?.from === follower && reply?.success === true && reply.matchIndex >= version.logIndex;
    };
    const ended = past.chronicle.events.find(
      (event) =>
        event.who === leader &&
        past.isBefore(stored, event) &&
        (confirms(event) || event.standing?.awaited?.includes(follower) === false),
    );
    if (ended === undefined) return [];
    const wait = { kind: "waited", who: leader, follower, lasted: between(stored.at, ended.at) } as const;
    if (!confirms(ended))
      return [statementStep({ ...wait, outcome: "gaveUp" }, explainGivingUp(past, ended, leader, follower), ended)];
    const faults = explainLag(past, leader, follower, { since: stored.at, until: ended.at });
    return faults.length === 0 ? [] : [statementStep({ ...wait, outcome: "confirmed" }, faults, ended)];
  });
}

/** Why `leader` has not stopped waiting for a follower by the time of `event`. */
function explainKeptFollower(
  past: ChronicleIndex,
  event: ChronicleEvent,
  leader: ReplicaId,
  last: ChronicleEvent,
): ExplanationStep {
  const { minInSync, maxLag } = controllerConfigOf(past);
  if (last.standing?.isChangingInSync) {
    const asked = past.last(leader, event, ({ inSyncRequest }) => inSyncRequest !== undefined);
    const because = explainUnansweredPings(past, leader, { since: asked?.at ?? past.chronicle.from, until: event.at });
    return statementStep({ kind: "requestUnanswered", who: leader }, orEarlier(past, because), asked);
  }
  const isAtMinimum = (last.standing?.awaited?.length ?? 0) <= minInSync;
  return statementStep(isAtMinimum ? { kind: "atMinimum" } : { kind: "removalNotDue", who: leader, maxLag });
}

/** Why the write that `leader` received in `heard` is still unacknowledged in `event`. */
export function explainPendingWrite(
  past: ChronicleIndex,
  event: ChronicleEvent,
  leader: ReplicaId,
  heard: ChronicleEvent,
): Steps {
  const resigned = past.last(
    leader,
    event,
    (other) => other.at >= heard.at && factOf(other, "steppedDown") !== undefined,
  );
  if (resigned !== undefined) return [factStep(past, resigned, "steppedDown")];
  const last = past.last(leader, event, ({ standing }) => standing !== undefined) ?? heard;
  const index = heard.standing?.logEnd.logIndex ?? 0;
  const missing = (last.standing?.awaited ?? []).filter(
    (id) => id !== leader && confirmingEvent(past, last, leader, id, index) === undefined,
  );
  if (missing.length === 0) return [];
  const waits = missing.map((follower) =>
    statementStep(
      { kind: "waited", who: leader, follower, lasted: between(heard.at, event.at), outcome: "waiting" },
      orEarlier(past, explainLag(past, leader, follower, { since: heard.at, until: event.at })),
    ),
  );
  return [...waits, explainKeptFollower(past, event, leader, last)];
}

/** The first unclean election before `event` of a replica that lacked the write; undefined if there was none. */
export function findLosingAppointment(
  past: ChronicleIndex,
  event: ChronicleEvent,
  version: Version,
): ChronicleEvent | undefined {
  return past.chronicle.events.find((other) => {
    const fact = factOf(other, "leaderAppointed");
    if (!fact?.isUnclean || fact.term <= version.term || !past.isBefore(other, event)) return false;
    const led = past.last(fact.leader, event.at, (one) => factOf(one, "becameLeader")?.term === fact.term);
    return past.stored(fact.leader, version, led ?? other) === undefined;
  });
}
