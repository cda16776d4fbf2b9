/** Turns the clients' steps into the steps of their requests. It remembers only the attempts that are open. */
import { present } from "../../../base/assert.ts";
import type { ClientId } from "../../../base/ids.ts";
import { between, type Micros } from "../../../base/units.ts";
import type { ClientRequest } from "../../client/state.ts";
import type { ClientEffect } from "../../client/stepContext.ts";
import type { ClusterView } from "../../cluster/observer.ts";
import type { ClientRecord } from "../../cluster/world.ts";
import type { ClientReply } from "../../protocol/network/messages.ts";
import type { RequestId } from "../../protocol/replication/log.ts";
import type { RequestEvent, RequestKind, RequestStep } from "../../protocol/requests/requests.ts";

interface TrackedRequest {
  readonly kind: RequestKind;
  readonly startedAt: Micros;
  /** True after a replica turned the request away, so that the next message continues the same attempt. */
  isRefused: boolean;
}

/** The requests that a client is waiting for, by the id of their latest attempt. */
export type OpenRequests = Map<RequestId, TrackedRequest>;

interface TrackingStep {
  readonly open: OpenRequests;
  readonly client: ClientId;
  readonly record: ClientRecord;
  readonly cluster: ClusterView;
  readonly events: RequestEvent[];
}

/** Follows one step of a client, and returns what it means for the client's requests. */
export function trackRequests(
  open: OpenRequests,
  client: ClientId,
  record: ClientRecord,
  cluster: ClusterView,
): readonly RequestEvent[] {
  const tracking: TrackingStep = { open, client, record, cluster, events: [] };
  const { input, effects } = record;
  if (input.kind === "message" && input.message.kind === "clientReply") trackReply(open, input.message);
  for (const effect of effects) {
    if (effect.kind === "report") trackOutcome(tracking, effect);
    else if (effect.message.kind === "writeRequest" || effect.message.kind === "readRequest") {
      const { requestId } = effect.message;
      const request = open.get(requestId) ?? begin(tracking, requestId);
      if (!request.isRefused) emit(tracking, "attempted", requestId, request);
      request.isRefused = false;
    }
  }
  return tracking.events;
}

function emit(tracking: TrackingStep, step: RequestStep, requestId: RequestId, request: TrackedRequest): void {
  const { events, client, record } = tracking;
  events.push({ at: record.at, step, client, kind: request.kind, startedAt: request.startedAt, requestId });
}

function kindOf(ask: ClientRequest): RequestKind {
  if (ask.kind === "write") return "writes";
  return ask.question.kind === "get" ? "reads" : "searches";
}

/** When the first attempt began, if this step retries a read or a search. */
function findFirstAttempt({ input }: ClientRecord): Micros | undefined {
  return input.kind === "ask" && input.ask.kind === "read" ? input.ask.firstAttempt?.at : undefined;
}

/** A write that its client had given up. Only the user's own writes can have an attempt before `attemptedAt`. */
function recallWrite({ writes }: ClusterView, requestId: RequestId, attemptedAt: Micros): TrackedRequest {
  const startedAt = writes.find((write) => write.requestId === requestId)?.askedAt ?? attemptedAt;
  return { kind: "writes", startedAt, isRefused: false };
}

function begin(tracking: TrackingStep, requestId: RequestId): TrackedRequest {
  const { at, input } = tracking.record;
  const firstAt = findFirstAttempt(tracking.record);
  const request =
    input.kind === "ask"
      ? { kind: kindOf(input.ask), startedAt: firstAt ?? at, isRefused: false }
      : recallWrite(tracking.cluster, requestId, at);
  tracking.open.set(requestId, request);
  if (firstAt === undefined) emit(tracking, input.kind === "ask" ? "started" : "reopened", requestId, request);
  return request;
}

function end(tracking: TrackingStep, step: RequestStep, requestId: RequestId): void {
  emit(tracking, step, requestId, present(tracking.open.get(requestId), "the request that ends"));
  tracking.open.delete(requestId);
}

const REFUSALS: ReadonlySet<ClientReply["answer"]["kind"]> = new Set([
  "notLeader",
  "refused",
  "logFull",
  "tooFewFollowers",
  "noMetadataLeader",
]);

function trackReply(open: OpenRequests, { requestId, answer: { kind } }: ClientReply): void {
  const request = REFUSALS.has(kind) ? open.get(requestId) : undefined;
  if (request !== undefined) request.isRefused = true;
}

function trackOutcome(tracking: TrackingStep, { event, willRetry }: Extract<ClientEffect, { kind: "report" }>): void {
  const { open, record, cluster } = tracking;
  const { requestId } = event;
  switch (event.kind) {
    case "writeAcknowledged":
      if (open.has(requestId)) end(tracking, "succeeded", requestId);
      else
        emit(tracking, "succeededLate", requestId, recallWrite(cluster, requestId, between(event.latency, record.at)));
      break;
    case "answered":
      end(tracking, "succeeded", requestId);
      break;
    case "writeUnknown":
      end(tracking, "unknown", requestId);
      break;
    case "writeFailed":
    case "unanswered":
      if (willRetry) open.delete(requestId);
      else end(tracking, "failed", requestId);
      break;
    case "skipped":
      begin(tracking, requestId);
      // A request whose retry is skipped has been sent before, and has timed out.
      end(tracking, findFirstAttempt(record) === undefined ? "skipped" : "failed", requestId);
      break;
    default:
  }
}
