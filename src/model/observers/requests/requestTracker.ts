/** Turns the clients' steps into the steps of their requests. It remembers only the attempts that are open. */
import { assertDefined } from "../../../base/assert.ts";
import type { ClientId } from "../../../base/ids.ts";
import { type Micros, timeBetween } from "../../../base/units.ts";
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
  readonly openRequests: OpenRequests;
  readonly client: ClientId;
  readonly record: ClientRecord;
  readonly cluster: ClusterView;
  readonly events: RequestEvent[];
}

/** Follows one step of a client, and returns what it means for the client's requests. */
export function trackRequests(
  openRequests: OpenRequests,
  client: ClientId,
  record: ClientRecord,
  cluster: ClusterView,
): readonly RequestEvent[] {
  const step: TrackingStep = { openRequests, client, record, cluster, events: [] };
  const { input, effects } = record;
  if (input.kind === "message" && input.message.kind === "clientReply") trackReply(openRequests, input.message);
  for (const effect of effects) {
    if (effect.kind === "report") trackOutcome(step, effect);
    else if (effect.message.kind === "writeRequest" || effect.message.kind === "readRequest") {
      const { requestId } = effect.message;
      const request = openRequests.get(requestId) ?? begin(step, requestId);
      if (!request.isRefused) emit(step, "attempted", requestId, request);
      request.isRefused = false;
    }
  }
  return step.events;
}

function emit(trackingStep: TrackingStep, step: RequestStep, requestId: RequestId, request: TrackedRequest): void {
  const { events, client, record } = trackingStep;
  events.push({ at: record.at, step, client, kind: request.kind, startedAt: request.startedAt, requestId });
}

function kindOf(request: ClientRequest): RequestKind {
  if (request.kind === "write") return "writes";
  return request.question.kind === "get" ? "reads" : "searches";
}

/** When the first attempt began, if this step retries a read or a search. */
function findFirstAttempt({ input }: ClientRecord): Micros | undefined {
  return input.kind === "ask" && input.request.kind === "read" ? input.request.firstAttempt?.at : undefined;
}

/** A write that its client had given up. Only the user's own writes can have an attempt before `attemptedAt`. */
function recallWrite({ writes }: ClusterView, requestId: RequestId, attemptedAt: Micros): TrackedRequest {
  const startedAt = writes.find((write) => write.requestId === requestId)?.startedAt ?? attemptedAt;
  return { kind: "writes", startedAt, isRefused: false };
}

function begin(step: TrackingStep, requestId: RequestId): TrackedRequest {
  const { at, input } = step.record;
  const firstAt = findFirstAttempt(step.record);
  const request =
    input.kind === "ask"
      ? { kind: kindOf(input.request), startedAt: firstAt ?? at, isRefused: false }
      : recallWrite(step.cluster, requestId, at);
  step.openRequests.set(requestId, request);
  if (firstAt === undefined) emit(step, input.kind === "ask" ? "started" : "reopened", requestId, request);
  return request;
}

function end(trackingStep: TrackingStep, step: RequestStep, requestId: RequestId): void {
  emit(trackingStep, step, requestId, assertDefined(trackingStep.openRequests.get(requestId), "the request that ends"));
  trackingStep.openRequests.delete(requestId);
}

const REFUSALS: ReadonlySet<ClientReply["answer"]["kind"]> = new Set([
  "notLeader",
  "refused",
  "logFull",
  "tooFewFollowers",
  "noMetadataLeader",
  "unavailable",
]);

function trackReply(openRequests: OpenRequests, { requestId, answer: { kind } }: ClientReply): void {
  const request = REFUSALS.has(kind) ? openRequests.get(requestId) : undefined;
  if (request !== undefined) request.isRefused = true;
}

function trackOutcome(
  step: TrackingStep,
  { event, willRetry, isLate }: Extract<ClientEffect, { kind: "report" }>,
): void {
  const { openRequests, record, cluster } = step;
  const { requestId } = event;
  switch (event.kind) {
    case "writeAcknowledged":
      if (!isLate) end(step, "succeeded", requestId);
      else
        emit(step, "succeededLate", requestId, recallWrite(cluster, requestId, timeBetween(event.latency, record.at)));
      break;
    case "answered":
      end(step, "succeeded", requestId);
      break;
    case "writeUnknown":
      end(step, "unknown", requestId);
      break;
    case "writeFailed":
    case "unanswered":
      if (willRetry) openRequests.delete(requestId);
      else end(step, "failed", requestId);
      break;
    case "skipped":
      begin(step, requestId);
      // A request whose retry is skipped has been sent before, and has timed out.
      end(step, findFirstAttempt(record) === undefined ? "skipped" : "failed", requestId);
      break;
    default:
  }
}
