/**
 * The account of client requests: outcomes and outages, for each client and kind of request, as plain data of a fixed
 * size. Reports, comparisons and frames all read it, through `requestFigures.ts`.
 *
 * An outage lasts from a client's first request after a success until its next timely success. A pause, in which the
 * client has no request open, counts only if the workload kept running and a later request of the outage failed too.
 * Otherwise the client had stopped trying, or nobody knows whether a request would have succeeded.
 */
import { assertDefined, assertNever } from "../../../base/assert.ts";
import { type ClientId, clientIds, clientSlotOf } from "../../../base/ids.ts";
import { addTime, type Micros, micros, millis, timeBetween, ZERO } from "../../../base/units.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { Command } from "../../protocol/commands.ts";
import type { WorkloadConfig } from "../../protocol/config/config.ts";
import type { ClusterEvent } from "../../protocol/events/events.ts";
import { type FaultKind, isFaultKind } from "../../protocol/faults/faultTable.ts";
import type { RequestCounts } from "../../protocol/report.ts";
import type { TimeSpan } from "../../protocol/requests/causes.ts";
import { REQUEST_KINDS, type RequestEvent, type RequestKind } from "../../protocol/requests/requests.ts";
import { ORDINARY_WAIT_FACTOR } from "../../protocol/requests/stalledRequests.ts";
import { addOutageSpan, type OutageHistory, type OutageSpan } from "./outageHistory.ts";

/** Without a failure, the timeline shows a wait only if it is this long, and well above the previous latency. */
const MIN_NOTABLE_WAIT = millis(200);

const LATENCY_FAULTS: ReadonlySet<FaultKind> = new Set(["slow", "lag", "distance", "disk"]);
const DISRUPTING_FACTS: ReadonlySet<ClusterEvent["fact"]["kind"]> = new Set([
  "becameLeader",
  "transferStarted",
  "takeoverEnded",
  "cutEnded",
]);

const RATE_OPTIONS = { writes: "writesPerSecond", reads: "readsPerSecond", searches: "searchesPerSecond" } as const;

/** A client's wait for its next success. */
export interface Wait {
  readonly from: Micros;
  /** True if the wait began with a success that left the client's newest request open. The next request replaces it. */
  readonly isLeftOver: boolean;
  /** The start of the current stretch, in which the client always had a request open; undefined during a pause. */
  activeSince: Micros | undefined;
  /** Microseconds that count from before the current stretch. */
  earlierDuration: number;
  /** The start of the latest pause, for as long as that pause may still turn out to count. */
  pausedAt: Micros | undefined;
  /** The latest failure of a request that was part of this wait. */
  failedAt: Micros | undefined;
}

interface EndedWait extends Readonly<Wait> {
  readonly endedAt: Micros;
}

/** One client's requests of one kind, in one cluster or shard. */
export interface RequestStream {
  readonly client: ClientId;
  readonly counts: { -readonly [Name in keyof RequestCounts]: number };
  /** The failed writes that may have taken effect nevertheless. */
  unknown: number;
  wait: Wait | undefined;
  /** The longest completed wait. */
  longestWait: EndedWait | undefined;
  /** When the client last started a request, and how many requests from that instant are open. */
  newestStartedAt: Micros;
  newestOpen: number;
  lastLatency: Micros | undefined;
  lastSucceededAt: Micros | undefined;
  lastFailedAt: Micros | undefined;
  /** The latest fault, repair or change of leader, until a request that began after it succeeds. */
  disruptedAt: Micros | undefined;
}

/** The streams of each kind are indexed by the client's slot. */
export interface RequestAccount extends Readonly<Record<RequestKind, readonly RequestStream[]>> {
  readonly writeOutages: OutageHistory;
  /** When a write last failed, if the workload has kept running and no client's write has succeeded since. */
  writesFailingAt: Micros | undefined;
}

export function createRequestCounts(): RequestStream["counts"] {
  return { requests: 0, attempts: 0, succeeded: 0, succeededLate: 0, failed: 0, skipped: 0, open: 0 };
}

export function createRequestAccount({ clients }: WorkloadConfig): RequestAccount {
  const createStreams = (): readonly RequestStream[] =>
    clientIds(clients).map((client) => ({
      client,
      counts: createRequestCounts(),
      unknown: 0,
      wait: undefined,
      longestWait: undefined,
      newestStartedAt: ZERO,
      newestOpen: 0,
      lastLatency: undefined,
      lastSucceededAt: undefined,
      lastFailedAt: undefined,
      disruptedAt: undefined,
    }));
  return {
    writes: createStreams(),
    reads: createStreams(),
    searches: createStreams(),
    writeOutages: { spans: [], omittedCount: 0 },
    writesFailingAt: undefined,
  };
}

/** The microseconds of a wait that count so far. */
export function measureWait({ earlierDuration, activeSince }: Wait, now: Micros): number {
  return earlierDuration + (activeSince === undefined ? 0 : timeBetween(activeSince, now));
}

/** The longest wait so far. The current wait counts as ending `now`. */
export function findLongestWait({ wait, longestWait: longest }: RequestStream, now: Micros): EndedWait | undefined {
  if (wait === undefined || (longest && measureWait(longest, longest.endedAt) >= measureWait(wait, now)))
    return longest;
  return { endedAt: now, ...wait };
}

/** The times that count towards a wait. Only its last pause can be left out, so there are at most two. */
export function listCountedSpans({ from, earlierDuration, activeSince, endedAt }: EndedWait): readonly TimeSpan[] {
  return [
    ...(earlierDuration > 0 ? [{ from, to: addTime(from, micros(earlierDuration)) }] : []),
    ...(activeSince === undefined ? [] : [{ from: activeSince, to: endedAt }]),
  ];
}

/** The start of the current stretch of waiting, if that stretch is more than ordinary latency. */
export function findNotableStretch({ wait, lastLatency }: RequestStream, now: Micros): Micros | undefined {
  if (wait?.activeSince === undefined) return undefined;
  const { activeSince, failedAt } = wait;
  if (failedAt !== undefined && failedAt >= activeSince) return activeSince;
  if (lastLatency === undefined) return undefined;
  return now - activeSince >= Math.max(MIN_NOTABLE_WAIT, ORDINARY_WAIT_FACTOR * lastLatency) ? activeSince : undefined;
}

/** A stretch of the stream's current wait. */
export function createOutageSpan(stream: RequestStream, from: Micros, to: Micros, isOngoing: boolean): OutageSpan {
  const isSlow = stream.wait?.failedAt === undefined && stream.disruptedAt === undefined;
  return { from, to, isOngoing, isSlow, waits: [[stream.client, timeBetween(from, to)]] };
}

/** True while a replica takes no part, or a link delivers nothing. */
export function hasOngoingFault({ replicas, network }: ClusterView): boolean {
  const isAbsent = replicas.some(({ alive, conditions }) => !alive || conditions.paused || conditions.refusesWrites);
  return isAbsent || [...network.links.values()].some(({ isDisconnected }) => isDisconnected);
}

function isDisrupting(kind: Command["kind"], cluster: ClusterView): boolean {
  if (isFaultKind(kind)) return !LATENCY_FAULTS.has(kind);
  // A larger quorum turns an earlier, harmless fault into an outage.
  return (kind === "setMode" || kind === "setQuorum" || kind === "setDegrade") && hasOngoingFault(cluster);
}

/** A short failover or fault fails no write, so only these events tell its wait from a rise in latency. */
export function recordDisruption({ writes }: RequestAccount, { at, fact }: ClusterEvent, cluster: ClusterView): void {
  const isDisruption =
    fact.kind === "commandDone" ? isDisrupting(fact.command.kind, cluster) : DISRUPTING_FACTS.has(fact.kind);
  if (isDisruption) for (const stream of writes) stream.disruptedAt = at;
}

export function recordRequestEvent(account: RequestAccount, event: RequestEvent, workload: WorkloadConfig): void {
  const { step } = event;
  const stream = assertDefined(account[event.kind][clientSlotOf(event.client)], "the client of a request");
  const { counts } = stream;
  switch (step) {
    case "started":
      counts.requests += 1;
      recordOpening(account, stream, event);
      break;
    case "attempted":
      counts.attempts += 1;
      break;
    case "succeeded":
      counts.succeeded += 1;
      recordSuccess(account, stream, event);
      break;
    case "skipped":
    case "failed":
    case "unknown":
      counts[step === "skipped" ? step : "failed"] += 1;
      if (step === "unknown") stream.unknown += 1;
      recordFailure(account, stream, event, workload);
      break;
    case "succeededLate":
    case "reopened":
      counts.failed -= 1;
      stream.unknown -= 1;
      // A real client would not see a late acknowledgement, so it ends no outage.
      if (step === "succeededLate") counts.succeededLate += 1;
      else recordOpening(account, stream, event);
      break;
    default:
      assertNever(step);
  }
}

/** Call this when the workload may have changed: a client whose workload stops has stopped trying. */
export function recordWorkload(account: RequestAccount, workload: WorkloadConfig): void {
  if (workload.writesPerSecond === 0) account.writesFailingAt = undefined;
  for (const kind of REQUEST_KINDS) {
    if (workload[RATE_OPTIONS[kind]] > 0) continue;
    for (const { wait } of account[kind])
      if (wait !== undefined && wait.activeSince === undefined) wait.pausedAt = undefined;
  }
}

function createWait(at: Micros, isLeftOver: boolean): Wait {
  return { from: at, isLeftOver, activeSince: at, earlierDuration: 0, pausedAt: undefined, failedAt: undefined };
}

function recordOpening(account: RequestAccount, stream: RequestStream, event: RequestEvent): void {
  const { at, startedAt } = event;
  stream.counts.open += 1;
  if (startedAt > stream.newestStartedAt) {
    stream.newestStartedAt = startedAt;
    stream.newestOpen = 0;
  }
  if (startedAt === stream.newestStartedAt) stream.newestOpen += 1;
  if (stream.wait?.isLeftOver) endWait(account, stream, event);
  stream.wait ??= createWait(at, false);
  stream.wait.activeSince ??= at;
}

function recordClosing(stream: RequestStream, { startedAt }: RequestEvent): void {
  stream.counts.open -= 1;
  if (startedAt === stream.newestStartedAt) stream.newestOpen -= 1;
}

function recordSpan(account: RequestAccount, stream: RequestStream, { kind, at }: RequestEvent, from: Micros): void {
  if (kind === "writes") addOutageSpan(account.writeOutages, createOutageSpan(stream, from, at, false));
}

function endWait(account: RequestAccount, stream: RequestStream, event: RequestEvent): void {
  const { at } = event;
  const notableSince = findNotableStretch(stream, at);
  if (notableSince !== undefined) {
    if (event.kind === "writes") joinToLastFailure(account, event.client, notableSince);
    recordSpan(account, stream, event, notableSince);
  }
  stream.longestWait = findLongestWait(stream, at);
  stream.wait = undefined;
}

function recordSuccess(account: RequestAccount, stream: RequestStream, event: RequestEvent): void {
  const { at } = event;
  endWait(account, stream, event);
  recordClosing(stream, event);
  if (stream.newestOpen > 0 && stream.counts.open > 0) stream.wait = createWait(at, true);
  stream.lastLatency = timeBetween(event.startedAt, at);
  stream.lastSucceededAt = at;
  if (event.startedAt >= (stream.disruptedAt ?? ZERO)) stream.disruptedAt = undefined;
  if (event.kind === "writes") account.writesFailingAt = undefined;
}

/** In a shard that gets few writes, a gap between the failures of two clients would look like a recovery. */
function joinToLastFailure(account: RequestAccount, client: ClientId, waitingSince: Micros): void {
  const { writesFailingAt: from, writeOutages } = account;
  if (from !== undefined && from < waitingSince)
    addOutageSpan(writeOutages, { from, to: waitingSince, isOngoing: false, waits: [[client, 0]] });
}

function recordFailure(
  account: RequestAccount,
  stream: RequestStream,
  event: RequestEvent,
  workload: WorkloadConfig,
): void {
  const { at } = event;
  const { wait, counts } = stream;
  recordClosing(stream, event);
  stream.lastFailedAt = at;
  if (wait?.activeSince === undefined) return;
  // A request from before the last success says nothing about this wait, unless the client has nothing else open.
  if (event.startedAt < wait.from && counts.open > 0 && wait.failedAt === undefined) return;
  wait.failedAt = at;
  wait.activeSince = wait.pausedAt ?? wait.activeSince;
  wait.pausedAt = undefined;
  if (event.kind === "writes" && workload.writesPerSecond > 0) {
    joinToLastFailure(account, event.client, wait.activeSince);
    account.writesFailingAt = at;
  }
  if (counts.open > 0) return;
  recordSpan(account, stream, event, wait.activeSince);
  wait.earlierDuration = measureWait(wait, at);
  wait.activeSince = undefined;
  if (workload[RATE_OPTIONS[event.kind]] > 0) wait.pausedAt = at;
}
