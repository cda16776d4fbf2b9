/** Sentences about what became of the clients' writes. */

import { plural } from "../../../base/formatText.ts";
import { formatDuration } from "../../../base/formatTime.ts";
import { type Micros, micros } from "../../../base/units.ts";
import type { RequestsFrame } from "../../../model/protocol/requests/requests.ts";
import { formatCount } from "../../store/format.ts";
import { countLossFigures } from "../../store/writes/lostWrites.ts";
import { formatWriteCount } from "../storyPhrases.ts";
import type { StoryState } from "../storyTypes.ts";

/** Adds up the outages that overlap a span. An outage that outlasts the span counts to its end. */
export function describeWriteOutages({ writeOutages }: RequestsFrame, from: Micros, to: Micros): string {
  const overlappingOutages = writeOutages.filter(
    (outage) => !outage.isSlow && outage.from <= to && (outage.to ?? to) > from,
  );
  if (overlappingOutages.length === 0) return "Clients saw no write outage.";
  if (overlappingOutages.some((outage) => outage.to === undefined)) return "Some clients are still waiting to write.";
  const total = overlappingOutages.reduce((sum, outage) => sum + (outage.to ?? to) - Math.max(outage.from, from), 0);
  return `Clients saw write outages of ${formatDuration(micros(total))} in total.`;
}

/** `subject` is one shard or several, such as "Shard A". */
export function describeShardLosses(subject: string, count: number, isAtRisk: boolean): string {
  const writes = plural(count, "acknowledged write");
  return isAtRisk ? `${subject}: ${writes} ${count === 1 ? "is" : "are"} at risk.` : `${subject} lost ${writes}.`;
}

/** Says how many of the `lostCount` writes were acknowledged too late for a real client. Undefined if none was. */
export function describeLateLosses(
  requests: Pick<RequestsFrame, "lostAfterTimeout"> | undefined,
  lostCount?: number,
): string | undefined {
  const lostAfterTimeout = requests?.lostAfterTimeout ?? 0;
  if (lostAfterTimeout === 0) return undefined;
  const subjectAndVerb =
    lostCount === 1 ? "It was" : `${formatCount(lostAfterTimeout)} ${lostAfterTimeout === 1 ? "was" : "were"}`;
  return `${subjectAndVerb} acknowledged only after the timeout.`;
}

/** Sums up the run's losses, for a story about something else. A write that may still be rolled back is only at risk. */
export function describeEarlierLosses(state: StoryState): string {
  const { lost, atRisk } = countLossFigures(state);
  if (lost === 0) return `${formatWriteCount(atRisk, "acknowledged")} ${atRisk === 1 ? "is" : "are"} at risk.`;
  const sentence = `${formatWriteCount(lost, "acknowledged")} ${lost === 1 ? "has" : "have"} already been lost.`;
  return withLateLosses(sentence, state.requests, lost);
}

/** Appends {@link describeLateLosses} to `reason`. */
export function withLateLosses(reason: string, requests: RequestsFrame | undefined, lostCount: number): string {
  const lateLossText = describeLateLosses(requests, lostCount);
  return lateLossText === undefined ? reason : `${reason} ${lateLossText}`;
}
