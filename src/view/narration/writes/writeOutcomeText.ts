/** Sentences about what became of the clients' writes. */
import { type Micros, micros } from "../../../base/units.ts";
import type { RequestsFrame } from "../../../model/protocol/requests/requests.ts";
import { formatCount, formatDuration } from "../../store/format.ts";

/** Adds up the outages that overlap a span. An outage that outlasts the span counts to its end. */
export function describeWriteOutages({ writeOutages }: RequestsFrame, from: Micros, to: Micros): string {
  const during = writeOutages.filter((outage) => !outage.isSlow && outage.from <= to && (outage.to ?? to) > from);
  if (during.length === 0) return "Clients saw no write outage.";
  if (during.some((outage) => outage.to === undefined)) return "Some clients are still waiting to write.";
  const total = during.reduce((sum, outage) => sum + (outage.to ?? to) - Math.max(outage.from, from), 0);
  return `Clients saw write outages of ${formatDuration(micros(total))} in total.`;
}

/** Says how many of the `lost` writes were acknowledged too late for a real client. Undefined if none was. */
export function describeLateLosses(
  requests: Pick<RequestsFrame, "lostAfterTimeout"> | undefined,
  lost?: number,
): string | undefined {
  const late = requests?.lostAfterTimeout ?? 0;
  if (late === 0) return undefined;
  const which = lost === 1 ? "It was" : `${formatCount(late)} ${late === 1 ? "was" : "were"}`;
  return `${which} acknowledged only after the timeout.`;
}

/** Appends {@link describeLateLosses} to `reason`. */
export function withLateLosses(reason: string, requests: RequestsFrame | undefined, lost: number): string {
  const late = describeLateLosses(requests, lost);
  return late === undefined ? reason : `${reason} ${late}`;
}
