/** Puts failing clients first: replaces any story that does not account for the requests that are failing now. */

import { capitalize } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { type Micros, seconds } from "../../../base/units.ts";
import { REQUEST_KINDS, type RequestKind, type RequestsFrame } from "../../../model/protocol/requests/requests.ts";
import { formatList } from "../../store/format.ts";
import { pickFittingHeadline } from "../storyPhrases.ts";
import type { Story } from "../storyTypes.ts";
import { type CauseInputs, type FailureCause, findFailureCause } from "./failureCauses.ts";

export interface ClientExperience extends CauseInputs {
  readonly requests: RequestsFrame;
  readonly now: Micros;
  /** When the last command changed the cluster. */
  readonly changedAt: Micros;
  /** When a controller's timeout last took effect. The outage before then says nothing about the present. */
  readonly reactedAt?: Micros | undefined;
}

interface FailingRequests {
  readonly kind: RequestKind;
  /** True if no request of this kind has succeeded recently. */
  readonly isTotalOutage: boolean;
  readonly cause: FailureCause | undefined;
}

/** A failure counts for this long, so that the successes in between do not make the headline flicker. */
const RECENT_SPAN = seconds(3);
/** At a bottleneck, failures and successes alternate at random, so each counts for longer. */
const BOTTLENECK_SPAN = seconds(10);

/** Requests from before a repair, or from the election that follows it, keep timing out for this many microseconds. */
function measureAftermath({ run: { workload, cluster } }: ClientExperience, kind: RequestKind): number {
  const attempts = kind === "writes" ? 1 : 1 + (workload.retries ?? 0);
  return attempts * workload.clientTimeout + 2 * cluster.electionTimeout.max;
}

function assessRequests(experience: ClientExperience, kind: RequestKind): FailingRequests | undefined {
  const { requests, now, changedAt, reactedAt = 0 } = experience;
  const { lastFailedAt, lastSucceededAt, failingClients } = requests[kind];
  if (lastFailedAt === undefined) return undefined;
  const isRecent = failingClients.length > 0 || now - lastFailedAt < RECENT_SPAN;
  if (!isRecent && now - lastFailedAt >= BOTTLENECK_SPAN) return undefined;
  const cause = findFailureCause(experience, kind);
  const isBottleneck = cause?.kind === "bottleneck";
  const isAftermathOfChange = lastFailedAt - Math.max(changedAt, reactedAt) <= measureAftermath(experience, kind);
  if (isAftermathOfChange && (cause === undefined || cause.isUncertain)) return undefined;
  const isOngoing = isAftermathOfChange
    ? failingClients.length > 0 || (isRecent && isBottleneck)
    : isRecent || isBottleneck;
  if (!isOngoing) return undefined;
  // With a quorum, a few seconds without a success may be chance.
  const span = cause?.kind === "noQuorum" ? RECENT_SPAN : BOTTLENECK_SPAN;
  return {
    kind,
    cause,
    isTotalOutage: lastSucceededAt === undefined || lastFailedAt - Math.max(lastSucceededAt, reactedAt) >= span,
  };
}

function isExplained({ explainedFailures }: Story, { isTotalOutage, cause }: FailingRequests): boolean {
  if (explainedFailures === undefined || cause?.kind === "bottleneck") return false;
  if (explainedFailures === "strayRequests") return cause === undefined && !isTotalOutage;
  return explainedFailures !== "someFailures" || !isTotalOutage;
}

function narrateFailures({ run, recovery }: ClientExperience, failures: readonly FailingRequests[]): Story {
  const total = failures.filter(({ isTotalOutage }) => isTotalOutage);
  // A list of the kinds that fail occasionally would keep changing.
  const worstFailures = total.length > 0 ? total : failures.slice(0, 1);
  const kinds = formatList(worstFailures.map(({ kind }) => kind));
  // A write that has timed out may still take effect, so it has not failed.
  const hasWrites = worstFailures.some(({ kind }) => kind === "writes");
  const cause = worstFailures.find((requests) => requests.cause !== undefined)?.cause;
  const symptom =
    recovery === undefined
      ? `They get no answer within ${formatDuration(run.workload.clientTimeout)}, are refused, or are skipped because too many are open.`
      : "Part of the cluster is unavailable, and a request that depends on it can time out.";
  const button = cause?.step ?? recovery;
  return {
    explainedFailures: "allFailures",
    headline: `${total.length > 0 ? capitalize(kinds) : `Some ${kinds}`} are ${hasWrites ? "unsuccessful" : "failing"}.`,
    reason: cause?.reason ?? symptom,
    ...(cause?.secondaryButton && { secondaryButton: cause.secondaryButton }),
    ...(button === undefined
      ? { note: "Try other settings, or undo the last change." }
      : { question: "What restores service?", button }),
  };
}

/** Returns `story` unless requests are failing that it does not explain. */
export function putFailingClientsFirst(story: Story, experience: ClientExperience): Story {
  const failures = REQUEST_KINDS.flatMap((kind) => assessRequests(experience, kind) ?? []);
  const unexplainedFailures = failures.filter((failure) => !isExplained(story, failure));
  const hasStoppedWrites =
    story.explainedFailures === "writeOutage" &&
    failures.some((failure) => failure.kind === "writes" && isExplained(story, failure));
  if (unexplainedFailures.length === 0 || hasStoppedWrites) return story;
  const failureStory = narrateFailures(experience, unexplainedFailures);
  if (
    story.backlogText !== undefined &&
    unexplainedFailures.every(({ isTotalOutage, cause }) => !isTotalOutage && cause?.isSlowHost)
  ) {
    const headline = pickFittingHeadline(`${story.backlogText} ${failureStory.headline}`, failureStory.headline);
    return { ...story, explainedFailures: "allFailures", headline, reason: failureStory.reason };
  }
  // The operation in progress may be what the clients suffer from.
  const { secondaryButton } = story;
  const canCancel =
    secondaryButton?.action.kind === "sendCommands" && secondaryButton.action.commands[0].kind === "cancelOrder";
  return { ...failureStory, ...(canCancel && { secondaryButton }) };
}
