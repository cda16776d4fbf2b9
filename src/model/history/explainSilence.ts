/** Steps that explain why one replica did not hear another: lost messages, and faults of the silent replica. */
import type { Address, ReplicaId } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import type { ChronicleEvent, ChronicleMessage, Claim } from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import { type ChronicleIndex, factOf } from "./directCauses.ts";

/** A step of an explanation: a statement whose reasons are still to be found. */
export interface ExplanationStep {
  readonly claim: Claim;
  /** The event that the claim is about. Its reasons are looked for from there on, unless `because` gives them. */
  readonly event?: ChronicleEvent | undefined;
  readonly message?: ChronicleMessage | undefined;
  readonly because?: readonly ExplanationStep[];
}

/** The step that ends an explanation whose next reason lies before the chronicle. */
export const CAUSE_BEFORE_CHRONICLE: ExplanationStep = { claim: { kind: "earlier" } };

/** The step for the fact of the kind `kind` in `event`; {@link CAUSE_BEFORE_CHRONICLE} if the event or the fact is missing. */
export function factStep(
  past: ChronicleIndex,
  event: ChronicleEvent | undefined,
  kind: ClusterEvent["fact"]["kind"],
): ExplanationStep {
  const fact = event?.facts.find((told) => told.fact.kind === kind);
  if (event === undefined || fact === undefined) return CAUSE_BEFORE_CHRONICLE;
  return { claim: { kind: "fact", fact }, event, message: past.received(event) };
}

/** Steps that explain why a message was lost: a command, or nothing if chance or a full network lost it. */
function lostReasons(past: ChronicleIndex, { lost }: ChronicleMessage): readonly ExplanationStep[] {
  if (lost === undefined || lost.reason === "chance" || lost.reason === "full") return [];
  return [factStep(past, past.event(lost.by), "commandDone")];
}

/**
 * The distinct causes of the last lost message to each replica in `to`. Empty if any loss was random or due to a full
 * network, because the other causes would seem to explain that loss too.
 */
export function explainMessageLosses(
  past: ChronicleIndex,
  messages: readonly ChronicleMessage[],
  to: readonly ReplicaId[],
): readonly ExplanationStep[] {
  const losses = to.map((id) => {
    const last = messages.findLast((message) => message.to === id && message.lost !== undefined);
    return last === undefined ? [] : lostReasons(past, last);
  });
  if (losses.some((reasons) => reasons.length === 0)) return [];
  const reasons = losses.flat();
  return reasons.filter(({ event }, at) => reasons.findIndex((other) => other.event === event) === at);
}

/**
 * A step for the last lost message, with the number of messages lost on the same link for the same reason; empty
 * without a loss.
 */
export function lostStep(past: ChronicleIndex, messages: readonly ChronicleMessage[]): readonly ExplanationStep[] {
  const message = messages.findLast(({ lost }) => lost !== undefined);
  if (message?.lost === undefined) return [];
  const { from, to, shape } = message;
  const { reason, by } = message.lost;
  const alike = messages.filter(
    (other) => other.from === from && other.to === to && other.lost?.reason === reason && other.lost.by === by,
  );
  const claim = { kind: "lost", from, to, shape, reason, count: alike.length } as const;
  return [{ claim, message, because: lostReasons(past, message) }];
}

/** One step that says how many messages from `from` to `to`, sent between `since` and `until`, were lost; or empty. */
export function lostBetween(past: ChronicleIndex, from: Address, to: Address, since: Micros, until: Micros) {
  const isSent = ({ sentAt }: ChronicleMessage) => sentAt >= since && sentAt <= until;
  const all = past.chronicle.messages.filter((message) => message.from === from && message.to === to);
  return lostStep(past, all.filter(isSent));
}

/** The command that crashed the replica `who`; undefined if that replica was not down at time `at`. */
export function findCrashCommand(past: ChronicleIndex, who: ReplicaId, at: Micros): ChronicleEvent | undefined {
  const last = past.lastFault(["crash", "restart", "wipe"], who, at);
  return factOf(last, "commandDone")?.command.kind === "crash" ? last : undefined;
}

/** The command that stopped `who` before a restart within the span, which made it forget requests; else undefined. */
export function killBeforeRestart(
  past: ChronicleIndex,
  who: ReplicaId,
  { since, until }: { readonly since: Micros; readonly until: Micros },
): ChronicleEvent | undefined {
  const started = past.lastFault(["restart", "wipe"], who, until);
  return started !== undefined && started.at > since ? past.lastFault(["crash", "wipe"], who, until) : undefined;
}

/** The command that paused the replica `who`; undefined if that replica was not paused at time `at`. */
export function findPauseCommand(past: ChronicleIndex, who: ReplicaId, at: Micros): ChronicleEvent | undefined {
  const last = past.lastFault(["pause", "resume", "crash", "restart", "wipe"], who, at);
  return factOf(last, "commandDone")?.command.kind === "pause" ? last : undefined;
}

/** The command that made the replica `who` refuse writes; undefined if the replica accepts writes at `at`. */
export function findRefuseWritesCommand(past: ChronicleIndex, who: ReplicaId, at: Micros): ChronicleEvent | undefined {
  const last = past.lastFault(["refuseWrites", "acceptWrites"], who, at);
  return factOf(last, "commandDone")?.command.kind === "refuseWrites" ? last : undefined;
}

/** Steps that explain why `to` heard nothing from `from` between `since` and `until`; empty if no reason is found. */
export function explainSilence(
  past: ChronicleIndex,
  from: ReplicaId,
  to: ReplicaId,
  since: Micros,
  until: Micros,
): readonly ExplanationStep[] {
  const stopped = findCrashCommand(past, from, until) ?? findPauseCommand(past, from, until);
  if (stopped !== undefined) return [factStep(past, stopped, "commandDone")];
  const restore = past.lastRestore(from, until);
  // A restore explains the silence only until the replica leads or follows again.
  const hasRejoined = (event: ChronicleEvent) => event.at > (restore?.at ?? 0) && event.standing?.leader !== undefined;
  if (restore !== undefined && past.last(from, until, hasRejoined) === undefined)
    return [factStep(past, restore, "commandDone")];
  const lost = lostBetween(past, from, to, since, until);
  if (lost.length > 0) return lost;
  const resigned = past.last(from, until, (event) => factOf(event, "steppedDown") !== undefined);
  return resigned === undefined || resigned.at < since ? [] : [factStep(past, resigned, "steppedDown")];
}
