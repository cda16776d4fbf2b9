/** Joins the waits of single clients into the write outages that the timeline shows. */
import type { ClientId } from "../../../base/ids.ts";
import { type Micros, maxTime, minTime } from "../../../base/units.ts";
import { MAX_WRITE_OUTAGES, type WriteOutage } from "../../protocol/requests/requests.ts";

export interface OutageSpan {
  readonly from: Micros;
  readonly to: Micros;
  readonly isOngoing: boolean;
  readonly isSlow?: boolean;
  /** How long each client waited within the span, in microseconds. */
  readonly waits: readonly (readonly [ClientId, number])[];
}

export interface OutageHistory {
  /** Disjoint, and oldest first. */
  readonly spans: OutageSpan[];
  omittedCount: number;
}

function joinSpans(a: OutageSpan, b: OutageSpan): OutageSpan {
  const waits = new Map(a.waits);
  for (const [client, wait] of b.waits) waits.set(client, (waits.get(client) ?? 0) + wait);
  const isOngoing = a.isOngoing || b.isOngoing;
  const isSlow = a.isSlow === true && b.isSlow === true;
  return { from: minTime(a.from, b.from), to: maxTime(a.to, b.to), isOngoing, isSlow, waits: [...waits] };
}

/** Adds a span, and joins it with every span that it touches. */
export function addOutageSpan(history: OutageHistory, span: OutageSpan): void {
  if (span.from === span.to) return;
  const { spans } = history;
  const first = spans.findLastIndex(({ to }) => to < span.from) + 1;
  const end = spans.findLastIndex(({ from }) => from <= span.to) + 1;
  spans.splice(first, end - first, spans.slice(first, end).reduce(joinSpans, span));
  if (spans.length <= MAX_WRITE_OUTAGES) return;
  spans.shift();
  history.omittedCount += 1;
}

export function toWriteOutage({ from, to, isOngoing, isSlow, waits }: OutageSpan): WriteOutage {
  const longest = waits.reduce((max, [, wait]) => Math.max(max, wait), 0);
  const clients = waits.filter(([, wait]) => 2 * wait >= longest).map(([client]) => client);
  return { from, to: isOngoing ? undefined : to, clients: clients.sort((a, b) => a - b), ...(isSlow && { isSlow }) };
}
