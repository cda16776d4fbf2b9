/** Tells an outage from ordinary latency, and stalled requests from those that are merely in flight. */
import type { ClientFigures, Report, RequestCounts } from "../report.ts";

/** A wait of up to this many typical latencies is ordinary. */
export const ORDINARY_WAIT_FACTOR = 3;
/** Even at a low rate, this many requests can be in flight by chance. */
const CHANCE_OPEN_REQUESTS = 2;

export function computeOrdinaryWaitSeconds(medianMs: number | null): number {
  return (ORDINARY_WAIT_FACTOR * (medianMs ?? 0)) / 1_000;
}

/**
 * The requests that are open after `seconds` of a run, if latency cannot explain so many, and otherwise 0. Without
 * them, a timeout that outlasts the run would seem to prevent all failures.
 */
function countStalled(
  { requests, open }: RequestCounts,
  outageSeconds: number,
  medianMs: number | null,
  seconds: number,
): number {
  const wait = computeOrdinaryWaitSeconds(medianMs);
  return outageSeconds > wait && open > CHANCE_OPEN_REQUESTS + (requests / seconds) * wait ? open : 0;
}

/** The stalled writes, and the stalled reads and searches together. */
export function countStalledRequests(
  clients: ClientFigures,
  { write, read, search }: Report["latencyMs"]["client"],
  seconds: number,
): { readonly stalledWrites: number; readonly stalledReads: number } {
  return {
    stalledWrites: countStalled(clients.writes, clients.longestWriteOutageSeconds, write.p50, seconds),
    stalledReads:
      countStalled(clients.reads, clients.longestReadOutageSeconds, read.p50, seconds) +
      countStalled(clients.searches, clients.longestSearchOutageSeconds, search.p50, seconds),
  };
}
