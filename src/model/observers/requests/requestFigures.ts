/** Reads the account of client requests, for reports and frames. */
import { type ClientId, nameOf } from "../../../base/ids.ts";
import { type Micros, maxTime, micros, minTime, seconds, toMillis } from "../../../base/units.ts";
import type { ClientFigures, Report, RequestCounts } from "../../protocol/report.ts";
import {
  addFailures,
  countUnsuccessful,
  type FailureCounts,
  NO_FAILURES,
  type RequestKind,
  type RequestStatus,
  type RequestsFrame,
} from "../../protocol/requests/requests.ts";
import { addOutageSpan, type OutageHistory, type OutageSpan, toWriteOutage } from "./outageHistory.ts";
import {
  createOutageSpan,
  createRequestCounts,
  findLongestWait,
  findNotableStretch,
  measureWait,
  type RequestAccount,
  type RequestStream,
} from "./requestAccount.ts";

/** Between two requests of a running workload, a client counts as failing for this long after its last failure. */
const FAILING_GRACE = seconds(2);

/** The streams of one account, or of all the shards of a cluster. */
export type RequestStreams = Pick<RequestAccount, RequestKind>;

export function sumRequestCounts(streams: readonly RequestStream[]): RequestCounts {
  const sum = createRequestCounts();
  for (const { counts } of streams) {
    sum.requests += counts.requests;
    sum.attempts += counts.attempts;
    sum.succeeded += counts.succeeded;
    sum.succeededLate += counts.succeededLate;
    sum.failed += counts.failed;
    sum.skipped += counts.skipped;
    sum.open += counts.open;
  }
  return sum;
}

/** In whole milliseconds, because a run over channels ends a microsecond later. */
function measureLongestOutageSeconds(streams: readonly RequestStream[], now: Micros): number {
  const longest = streams.reduce((max, stream) => {
    const wait = findLongestWait(stream, now);
    return wait === undefined ? max : Math.max(max, measureWait(wait, wait.endedAt));
  }, 0);
  return Math.round(toMillis(micros(longest))) / 1_000;
}

export function summarizeRequests({ writes, reads, searches }: RequestStreams, now: Micros): ClientFigures {
  return {
    writes: sumRequestCounts(writes),
    reads: sumRequestCounts(reads),
    searches: sumRequestCounts(searches),
    longestWriteOutageSeconds: measureLongestOutageSeconds(writes, now),
    longestReadOutageSeconds: measureLongestOutageSeconds(reads, now),
    longestSearchOutageSeconds: measureLongestOutageSeconds(searches, now),
  };
}

function listClients(streams: readonly RequestStream[]): readonly ClientId[] {
  return [...new Set(streams.map(({ client }) => client))].sort((a, b) => a - b);
}

export function buildClientsReport(streams: RequestStreams, now: Micros): Report["clients"] {
  const byClient = listClients(streams.writes).map((id): [string, ClientFigures] => {
    const pick = (kind: RequestKind): readonly RequestStream[] => streams[kind].filter(({ client }) => client === id);
    const figuresByKind = { writes: pick("writes"), reads: pick("reads"), searches: pick("searches") };
    return [nameOf(id), summarizeRequests(figuresByKind, now)];
  });
  return { ...summarizeRequests(streams, now), byClient: Object.fromEntries(byClient) };
}

/** The outcomes of writes by what the cluster did: a late acknowledgement counts, and "failed" had no effect. */
export function countWriteOutcomes({
  writes,
}: RequestAccount): Pick<Report["writes"], "attempted" | "acknowledged" | "failed" | "unknown" | "skipped" | "open"> {
  const { requests, succeeded, succeededLate, failed, skipped, open } = sumRequestCounts(writes);
  const unknown = writes.reduce((sum, stream) => sum + stream.unknown, 0);
  const acknowledged = succeeded + succeededLate;
  return { attempted: requests, acknowledged, failed: failed - unknown, unknown, skipped, open };
}

function isFailing(stream: RequestStream, now: Micros): boolean {
  const { wait } = stream;
  if (wait?.failedAt === undefined) return false;
  if (findNotableStretch(stream, now) !== undefined) return true;
  return wait.pausedAt !== undefined && now - wait.failedAt <= FAILING_GRACE;
}

/** True if the client is still waiting for a success, and for longer than latency explains. */
export function isStalled(stream: RequestStream, now: Micros): boolean {
  return findNotableStretch(stream, now) !== undefined || isFailing(stream, now);
}

function pickLatest(a: Micros | undefined, b: Micros | undefined): Micros | undefined {
  return a === undefined || b === undefined ? (a ?? b) : maxTime(a, b);
}

function describeStatus(streams: readonly RequestStream[], now: Micros): RequestStatus {
  const failingStreams = streams.filter((stream) => isFailing(stream, now));
  const failuresByClient: Record<string, FailureCounts> = {};
  for (const { client, counts, unknown } of streams) {
    if (countUnsuccessful(counts) === 0) continue;
    const totals = { ...counts, failed: counts.failed - unknown, unknown };
    failuresByClient[nameOf(client)] = addFailures(failuresByClient[nameOf(client)] ?? NO_FAILURES, totals);
  }
  return {
    failingClients: listClients(failingStreams),
    failuresByClient,
    lastSucceededAt: streams.map((stream) => stream.lastSucceededAt).reduce(pickLatest, undefined),
    lastFailedAt: streams.map((stream) => stream.lastFailedAt).reduce(pickLatest, undefined),
    ...sumRequestCounts(streams),
  };
}

function listOngoingOutages({ writes, writesFailingAt }: RequestAccount, now: Micros): readonly OutageSpan[] {
  return writes.flatMap((stream) => {
    const since = findNotableStretch(stream, now);
    if (since === undefined) return [];
    return { ...createOutageSpan(stream, since, now, true), from: minTime(since, writesFailingAt ?? since) };
  });
}

/** While some clients are still in an outage, only their current waits count, so that it names no client that has recovered. */
function withCurrentWaits(span: OutageSpan, writes: readonly RequestStream[], now: Micros): OutageSpan {
  const waits = new Map<ClientId, number>();
  for (const stream of writes) {
    const { client, wait } = stream;
    if (wait === undefined || (wait.pausedAt === undefined && findNotableStretch(stream, now) === undefined)) continue;
    const waitDuration = measureWait(wait, now);
    if (span.waits.some(([id]) => id === client)) waits.set(client, Math.max(waitDuration, waits.get(client) ?? 0));
  }
  return waits.size === 0 ? span : { ...span, waits: [...waits] };
}

/** `accounts` are those that the writes in `streams` come from. */
export function buildRequestsFrame(
  streams: RequestStreams,
  accounts: readonly RequestAccount[],
  now: Micros,
  lostAfterTimeout: number,
): RequestsFrame {
  const omittedCount = accounts.reduce((sum, { writeOutages }) => sum + writeOutages.omittedCount, 0);
  const history: OutageHistory = { spans: [], omittedCount };
  const spans = accounts.flatMap((account) => [...account.writeOutages.spans, ...listOngoingOutages(account, now)]);
  for (const span of spans.sort((a, b) => a.from - b.from)) addOutageSpan(history, span);
  const newest = history.spans.pop();
  if (newest !== undefined)
    history.spans.push(
      withCurrentWaits(
        newest,
        accounts.flatMap(({ writes }) => writes),
        now,
      ),
    );
  return {
    writes: describeStatus(streams.writes, now),
    reads: describeStatus(streams.reads, now),
    searches: describeStatus(streams.searches, now),
    writeOutages: history.spans.map(toWriteOutage),
    omittedOutages: history.omittedCount,
    lostAfterTimeout,
  };
}
