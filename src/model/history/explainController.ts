/** Steps that explain the controller's decisions, and the changes of role that follow from them. */
import { present } from "../../base/assert.ts";
import { deepEqual } from "../../base/equality.ts";
import { CONTROLLER, type ReplicaId } from "../../base/ids.ts";
import { between } from "../../base/units.ts";
import type { ControllerConfig } from "../protocol/controller/controller.ts";
import type { ControllerStatement, InSyncRequest } from "../protocol/controller/controllerChronicle.ts";
import type { ChronicleEvent } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import { type ChronicleIndex, contentOf, type FactOf, factOf } from "./directCauses.ts";
import {
  commandSteps,
  explainLag,
  explainSlowness,
  explainStop,
  explainUnansweredPings,
  explainUnheard,
  firstFound,
  orEarlier,
  spanBefore,
} from "./explainLostContact.ts";
import { type ExplanationStep, factStep } from "./explainSilence.ts";

type Steps = readonly ExplanationStep[];

export function controllerConfigOf(past: ChronicleIndex): ControllerConfig {
  return present(past.chronicle.controller, "a chronicle with a controller").config;
}

export function statementStep(
  statement: ControllerStatement,
  because: Steps = [],
  event?: ChronicleEvent,
): ExplanationStep {
  return { claim: { kind: "controller", statement }, because, event };
}

/** The last matching decision up to and including `event`. One step of the controller can make several decisions. */
export function decisionSteps(
  past: ChronicleIndex,
  event: ChronicleEvent,
  matches: (fact: ClusterEvent["fact"]) => boolean,
): Steps {
  const find = ({ facts }: ChronicleEvent) => facts.findLast(({ fact }) => matches(fact));
  const decided = find(event) ? event : past.last(CONTROLLER, event, (other) => find(other) !== undefined);
  const fact = decided && find(decided);
  return fact === undefined ? [] : [{ claim: { kind: "fact", fact }, event: decided, message: past.received(decided) }];
}

function appointmentSteps(past: ChronicleIndex, event: ChronicleEvent, term: number): Steps {
  return orEarlier(
    past,
    decisionSteps(past, event, (fact) => fact.kind === "leaderAppointed" && fact.term === term),
  );
}

function lastAppointmentSteps(past: ChronicleIndex, event: ChronicleEvent): Steps {
  return decisionSteps(past, event, ({ kind }) => kind === "leaderAppointed");
}

function declaredDownSteps(past: ChronicleIndex, event: ChronicleEvent, who: ReplicaId): Steps {
  return orEarlier(
    past,
    decisionSteps(past, event, (fact) => fact.kind === "declaredDown" && fact.replicaId === who),
  );
}

/** The last decision up to `event` that removed `who` from the in-sync set, or replaced the whole set. */
export function removalSteps(past: ChronicleIndex, event: ChronicleEvent, who: ReplicaId): Steps {
  return decisionSteps(past, event, (fact) =>
    fact.kind === "inSyncChanged"
      ? fact.removed.includes(who)
      : fact.kind === "leaderAppointed" && fact.isUnclean && fact.leader !== who,
  );
}

function lastFactStep(past: ChronicleIndex, who: ReplicaId, event: ChronicleEvent, kind: ClusterEvent["fact"]["kind"]) {
  return factStep(
    past,
    past.last(who, event, (other) => factOf(other, kind) !== undefined),
    kind,
  );
}

function vacancySteps(past: ChronicleIndex, event: ChronicleEvent, fact: FactOf<"leaderAppointed">): Steps {
  const { previous, leader } = fact;
  switch (fact.cause) {
    case "down":
      return declaredDownSteps(past, event, previous);
    case "restarted":
      return [factStep(past, past.lastFault(["restart", "wipe"], previous, event), "commandDone")];
    case "steppedDown":
      return [lastFactStep(past, previous, event, "steppedDown")];
    case "transfer":
      return [lastFactStep(past, previous, event, "transferStarted")];
    case "promote":
      return [factStep(past, past.lastFault(["promote"], leader, event), "commandDone")];
  }
}

function appointmentReasons(past: ChronicleIndex, event: ChronicleEvent, fact: FactOf<"leaderAppointed">): Steps {
  const vacancy = vacancySteps(past, event, fact);
  if (fact.cause === "transfer" || fact.cause === "promote") return vacancy;
  const vacantSince = vacancy[0]?.event?.at ?? past.chronicle.from;
  const returned = decisionSteps(
    past,
    event,
    (other) => other.kind === "declaredUp" && other.replicaId === fact.leader,
  );
  return [
    ...vacancy,
    ...returned.filter((step) => step.event !== undefined && step.event.at >= vacantSince),
    statementStep(fact.isUnclean ? { kind: "noneInSync" } : { kind: "bestInSync", who: fact.leader }),
  ];
}

function declaredDownReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  { replicaId, cause }: FactOf<"declaredDown">,
): Steps {
  if (cause === "disconnect") return [factStep(past, past.lastFault(["crash"], replicaId, event), "commandDone")];
  const heard = past.last(CONTROLLER, event, (other) => {
    const message = past.received(other);
    return message?.from === replicaId && message.content.kind === "ping";
  });
  const span = { since: heard?.at ?? past.chronicle.from, until: event.at };
  const because = firstFound(
    explainUnheard(past, replicaId, CONTROLLER, span),
    explainSlowness(past, replicaId, event.at),
  );
  if (heard === undefined) return [...because, ...orEarlier(past, [])];
  const claim = { kind: "silence", who: CONTROLLER, leader: replicaId, lasted: between(heard.at, event.at) } as const;
  return [
    {
      claim,
      event: heard,
      message: past.received(heard),
      because: [...because, ...explainStop(past, CONTROLLER, span)],
    },
  ];
}

/** The command that ended the silence of `who`, or else its ping. */
function declaredUpReasons(past: ChronicleIndex, event: ChronicleEvent, who: ReplicaId): Steps {
  const since = declaredDownSteps(past, event, who)[0]?.event?.at ?? past.chronicle.from;
  const started = past.lastFault(["restart", "resume", "wipe"], who, event);
  if (started !== undefined && started.at >= since) return commandSteps(past, started);
  const message = past.received(event);
  return message === undefined ? [] : [{ claim: { kind: "arrived", message }, event, message, because: [] }];
}

function removalReasons(
  past: ChronicleIndex,
  asked: ChronicleEvent,
  leader: ReplicaId,
  { follower, reason }: InSyncRequest["removals"][number],
): Steps {
  switch (reason) {
    case "down":
      return declaredDownSteps(past, asked, follower);
    case "leaving":
      return [statementStep({ kind: "leaving", who: follower })];
    case "surplus":
      return [statementStep({ kind: "surplus" })];
    case "lagging": {
      const { maxLag } = controllerConfigOf(past);
      const because = orEarlier(past, explainLag(past, leader, follower, spanBefore(asked, maxLag)));
      return [statementStep({ kind: "lagged", who: follower, maxLag }, because)];
    }
  }
}

function inSyncReasons(past: ChronicleIndex, event: ChronicleEvent, fact: FactOf<"inSyncChanged">): Steps {
  if (fact.cause === "emptyDisk")
    return fact.removed.map((who) =>
      statementStep(
        { kind: "newDisk", who },
        orEarlier(past, commandSteps(past, past.lastFault(["wipe", "corrupt"], who, event))),
      ),
    );
  // A controller that resumes processes its queued pings within the command, so the event may have no message.
  const version = contentOf(past.received(event), "ping")?.knownVersion;
  const asked = past.chronicle.events.findLast(
    (other) =>
      deepEqual(other.inSyncRequest?.inSync, fact.inSync) &&
      (version === undefined || other.inSyncRequest?.version === version) &&
      past.isBefore(other, event),
  );
  const leader = asked?.standing?.leader;
  if (asked?.inSyncRequest === undefined || leader === undefined) return orEarlier(past, []);
  return [
    ...asked.inSyncRequest.removals.map((removal) =>
      statementStep(
        { kind: "askedToRemove", who: leader, follower: removal.follower },
        removalReasons(past, asked, leader, removal),
        asked,
      ),
    ),
    ...fact.added.map((who) => statementStep({ kind: "caughtUp", who }, [], asked)),
  ];
}

function leaseReasons(past: ChronicleIndex, event: ChronicleEvent, who: ReplicaId): Steps {
  const lease = present(controllerConfigOf(past).lease, "the lease that has expired");
  const clock = past.lastFault(["clock"], who, event);
  const command = factOf(clock, "commandDone")?.command;
  const because = [
    ...explainUnansweredPings(past, who, spanBefore(event, lease)),
    ...(command?.kind === "clock" && command.drift > 0 ? commandSteps(past, clock) : []),
  ];
  return [statementStep({ kind: "leaseNotRenewed", who, lease }, orEarlier(past, because))];
}

/** Empty unless, as of `event`, the leader `who` leaves out `follower` without the controller's consent. */
export function explainDropping(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  follower: ReplicaId,
): Steps {
  const silence = controllerConfigOf(past).dropFollowerAfter;
  if (silence === undefined) return [];
  const isChange = (other: ChronicleEvent): boolean => factOf(other, "waitsFor") !== undefined;
  const changed = isChange(event) ? event : past.last(who, event, isChange);
  if (changed === undefined || !factOf(changed, "waitsFor")?.dropped?.includes(follower)) return [];
  const because = orEarlier(past, explainLag(past, who, follower, spanBefore(changed, silence)));
  return [statementStep({ kind: "droppedFollower", who, follower, silence }, because, changed)];
}

/** Why the leader `who` no longer waits for `follower` in `event`. A follower that was only joining needs no removal. */
export function explainGivingUp(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  follower: ReplicaId,
): Steps {
  const dropping = explainDropping(past, event, who, follower);
  if (dropping.length > 0) return dropping;
  const notAwaited = past.last(who, event, ({ standing }) => standing?.awaited?.includes(follower) === false);
  const removal = removalSteps(past, event, follower).filter(
    (step) => notAwaited === undefined || (step.event !== undefined && past.isBefore(notAwaited, step.event)),
  );
  return firstFound(removal, explainLag(past, who, follower, spanBefore(event, controllerConfigOf(past).maxLag)));
}

function awaitedReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  { replicas }: FactOf<"waitsFor">,
): Steps {
  // A busy replica reports a change some time after making it.
  const changed = past.event(event.continues) ?? event;
  const before = past.standingBefore(changed)?.awaited;
  if (factOf(event, "becameLeader") !== undefined || before === undefined)
    return [factStep(past, event, "becameLeader")];
  const previous = past.last(who, event, (other) => other !== event && factOf(other, "waitsFor") !== undefined);
  const { dropped = [] } = factOf(previous, "waitsFor") ?? {};
  return [
    ...before.filter((id) => !replicas.includes(id)).flatMap((id) => explainGivingUp(past, changed, who, id)),
    ...replicas
      .filter((id) => !before.includes(id))
      .map((id) => statementStep({ kind: dropped.includes(id) ? "stillListed" : "joining", who: id })),
  ];
}

/** A replica forgets its leader when it starts, steps down or learns of a new term. */
function unknownLeaderReasons(past: ChronicleIndex, event: ChronicleEvent, who: ReplicaId): Steps {
  const steps = [
    lastFactStep(past, who, event, "steppedDown"),
    ...commandSteps(past, past.lastFault(["restart", "wipe"], who, event)),
    ...appointmentSteps(past, event, event.standing?.term ?? 0),
  ].filter((step) => step.event !== undefined);
  return orEarlier(past, steps.sort((a, b) => (a.event?.at ?? 0) - (b.event?.at ?? 0)).slice(-1));
}

function replicaReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  who: ReplicaId,
  fact: ClusterEvent["fact"],
): Steps | undefined {
  switch (fact.kind) {
    case "becameLeader":
      return appointmentSteps(past, event, fact.term);
    case "steppedDown":
      if (fact.reason === "leaseExpired") return leaseReasons(past, event, who);
      return fact.reason === "removed" ? undefined : appointmentSteps(past, event, fact.newTerm);
    case "takeoverStarted":
      return [factStep(past, event, "becameLeader")];
    case "takeoverEnded":
      return [lastFactStep(past, who, event, "takeoverStarted")];
    case "waitsFor":
      return awaitedReasons(past, event, who, fact);
    case "writeRefused":
      return fact.leader === undefined ? unknownLeaderReasons(past, event, who) : undefined;
    default:
      return undefined;
  }
}

/** The direct reasons for a fact in a cluster with a controller; undefined if the controller makes no difference. */
export function controllerReasons(
  past: ChronicleIndex,
  event: ChronicleEvent,
  reported: ClusterEvent,
): Steps | undefined {
  if (reported.source === "replica") return replicaReasons(past, event, reported.replicaId, reported.fact);
  const { fact } = reported;
  switch (fact.kind) {
    case "leaderAppointed":
      return appointmentReasons(past, event, fact);
    case "declaredDown":
      return declaredDownReasons(past, event, fact);
    case "declaredUp":
      return declaredUpReasons(past, event, fact.replicaId);
    case "inSyncChanged":
      return inSyncReasons(past, event, fact);
    case "verdictBroken": {
      if (fact.name === "LeaseSafety") return orEarlier(past, lastAppointmentSteps(past, event));
      if (fact.name !== "AcknowledgedWritesKept" || factOf(event, "writeLost") !== undefined) return undefined;
      // A periodic check finds a write that only a deposed leader has, so `event` itself is unrelated.
      const unclean = decisionSteps(past, event, (other) => other.kind === "leaderAppointed" && other.isUnclean);
      return firstFound(orEarlier(past, unclean), lastAppointmentSteps(past, event));
    }
    default:
      return undefined;
  }
}
