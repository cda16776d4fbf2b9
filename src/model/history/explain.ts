/**
 * Explains why an event happened, as a tree of claims. `explainEvent.ts` finds the direct reasons; this module follows
 * them to a limited depth, visiting each event once.
 */
import type {
  ChronicleEvent,
  ChronicleMessage,
  Explanation,
  Reason,
  WhyQuestion,
} from "../protocol/events/chronicle.ts";
import type { ClusterEvent } from "../protocol/events/events.ts";
import type { WrittenChronicle } from "./chronicleJob.ts";
import { ChronicleIndex } from "./directCauses.ts";
import { findDirectReasons } from "./explainEvent.ts";
import { explainStaleReplica } from "./explainLeaderlessWrites.ts";
import { CAUSE_BEFORE_CHRONICLE, type ExplanationStep, lostStep } from "./explainSilence.ts";
import { unappliedReasons } from "./explainWrites.ts";
import { toExplanationStep } from "./explanationSteps.ts";
import { isLeaderlessChronicle } from "./leaderlessItemHistory.ts";

/** Maximum depth of an explanation. A longer chain is too hard to follow. */
const MAX_DEPTH = 12;
const MAX_STEPS = 60;

class ExplanationBuilder {
  readonly events = new Set<ChronicleEvent>();
  readonly messages = new Set<ChronicleMessage>();
  /** True if a reason was not found because it lies before the chronicle. */
  isShort = false;
  readonly #history: ChronicleIndex;
  readonly #explainedKeys = new Set<string>();
  #steps = 0;

  constructor(history: ChronicleIndex) {
    this.#history = history;
  }

  explain(step: ExplanationStep, depth = 0): Reason {
    const { claim, event, message } = step;
    this.#steps += 1;
    if (event !== undefined) this.events.add(event);
    if (message !== undefined) this.messages.add(message);
    if (claim.kind === "earlier") this.isShort = true;
    const name = `${event?.id} ${claim.kind === "fact" ? claim.fact.sequence : claim.kind}`;
    const isRepeated = event !== undefined && step.because === undefined && this.#explainedKeys.has(name);
    if (event !== undefined) this.#explainedKeys.add(name);
    const next = isRepeated || depth >= MAX_DEPTH ? [] : this.#reasons(step);
    const causes: Reason[] = [];
    for (const reason of next) if (this.#steps < MAX_STEPS) causes.push(this.explain(reason, depth + 1));
    const at = event !== undefined && claim.kind === "fact" ? claim.fact.at : event?.at;
    return { claim, at, event: event?.id, messageId: message?.id, causes, isRepeated };
  }

  #reasons({ claim, event, because }: ExplanationStep): readonly ExplanationStep[] {
    if (because !== undefined) return because;
    return event === undefined ? [] : findDirectReasons(this.#history, event, claim);
  }
}

/** The first step of an explanation: the event or message in question; undefined if the chronicle lacks it. */
function firstStep(history: ChronicleIndex, question: WhyQuestion): ExplanationStep | undefined {
  switch (question.kind) {
    case "event": {
      const event = history.event(question.event);
      return event === undefined ? undefined : toExplanationStep(history, event);
    }
    case "fact":
    case "outcome": {
      const matches = ({ sequence }: ClusterEvent) => sequence === question.sequence;
      const event = history.chronicle.events.find(({ facts }) => facts.some(matches));
      const fact = event?.facts.find(matches);
      // A fact that the monitor reports at a full second is filed under the last event before it.
      const message = fact?.at === event?.at ? history.received(event) : undefined;
      return fact === undefined ? undefined : { claim: { kind: "fact", fact }, event, message };
    }
    case "message": {
      const message = history.message(question.flight);
      if (message === undefined) return undefined;
      if (message.lost !== undefined) return lostStep(history, [message])[0];
      const sender = history.event(message.sentIn);
      const because: readonly ExplanationStep[] =
        sender === undefined ? [CAUSE_BEFORE_CHRONICLE] : [toExplanationStep(history, sender)];
      return { claim: { kind: "sent", message }, message, because };
    }
    case "unapplied":
      return isLeaderlessChronicle(history)
        ? explainStaleReplica(history, question)
        : unappliedReasons(history, question);
  }
}

/**
 * Explains the event or message in question; undefined if the chronicle lacks it. `isShort` is true if a chronicle that
 * begins earlier would explain more.
 */
export function explain(
  chronicle: WrittenChronicle,
  question: WhyQuestion,
): { readonly explanation: Explanation; readonly isShort: boolean } | undefined {
  const history = new ChronicleIndex(chronicle);
  const first = firstStep(history, question);
  if (first === undefined) return undefined;
  const builder = new ExplanationBuilder(history);
  const reason = builder.explain(first);
  const events = [...builder.events].sort((a, b) => (history.isBefore(a, b) ? -1 : 1));
  const messages = [...builder.messages].sort((a, b) => a.id - b.id);
  return { explanation: { reason, events, messages }, isShort: builder.isShort };
}
