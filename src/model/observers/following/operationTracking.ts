/** Follows the clients' reads and writes of the traced item. */

import { assertDefined } from "../../../base/assert.ts";
import { deepEqual } from "../../../base/equality.ts";
import { type ClientId, clientSlotOf, isReplica, type ReplicaId } from "../../../base/ids.ts";
import type { ClientRequest } from "../../client/state.ts";
import type { ClientEffect } from "../../client/stepContext.ts";
import type { ClusterState } from "../../cluster/state.ts";
import type { ClientRecord } from "../../cluster/world.ts";
import { hasLeader } from "../../protocol/config/clusterTraits.ts";
import type { ClientEvent } from "../../protocol/events/events.ts";
import { type ItemRead, type ItemStep, isReadRepair, type SentWrite } from "../../protocol/following/followedItem.ts";
import { requestIdOf } from "../../protocol/replication/log.ts";
import { monitorOf } from "../monitor.ts";
import { isStaleRead, latestAcknowledged } from "../search/staleAnswers.ts";
import type { ItemTrace, OperationTrace } from "./itemTrace.ts";
import {
  findNewest,
  isAt,
  isOlderThan,
  isWrittenBy,
  resolveRequest,
  toVersions,
  type VersionRecord,
} from "./versionRecords.ts";

/** How many finished operations are kept. Background operations are counted separately, so they displace no others. */
const MAX_USER_OPERATIONS = 30;
const MAX_BACKGROUND_OPERATIONS = 5;

const WRITE_OUTCOMES: Partial<Record<ClientEvent["kind"], SentWrite["outcome"]>> = {
  writeAcknowledged: "acknowledged",
  writeUnknown: "unknown",
  writeFailed: "failed",
  skipped: "skipped",
};

function addOperation({ operations }: ItemTrace, added: OperationTrace): OperationTrace {
  const { requestId, isBackground } = added.operation;
  const finishedOperations = [...operations.values()].filter(
    ({ operation }) => operation.isBackground === isBackground && operation.outcome !== "pending",
  );
  for (const { operation } of finishedOperations.slice(
    0,
    -(isBackground ? MAX_BACKGROUND_OPERATIONS : MAX_USER_OPERATIONS),
  ))
    operations.delete(operation.requestId);
  operations.set(requestId, added);
  return added;
}

function beginOperation(
  trace: ItemTrace,
  cluster: ClusterState,
  clientId: ClientId,
  request: ClientRequest,
): OperationTrace | undefined {
  const subject = request.kind === "write" ? request.operation : request.question;
  if (subject.kind === "search" || subject.id !== trace.id) return undefined;
  const requestId = requestIdOf(
    clientId,
    assertDefined(cluster.clients[clientSlotOf(clientId)], "a client").nextRequest - 1,
  );
  const commonFields = { requestId, clientId, replicaId: undefined, outcome: "pending" } as const;
  const isChosen = trace.chosenRequests?.some(
    (id) => id === requestId || (request.kind === "write" && trace.operations.has(id)),
  );
  if (request.kind === "write") {
    const content = subject.kind === "put" ? { payload: subject.payload, embedding: subject.embedding } : undefined;
    trace.latest = content ?? trace.latest;
    const { version } = resolveRequest(trace.records, requestId, content?.payload);
    const isBackground = !isChosen && !request.isBulk && !cluster.writes.some((write) => write.requestId === requestId);
    return addOperation(trace, { operation: { ...commonFields, kind: "write", version, isBackground } });
  }
  const readIndex = trace.orderedReads.indexOf(clientId);
  if (readIndex >= 0) trace.orderedReads.splice(readIndex, 1);
  const firstAttempt = request.firstAttempt && trace.operations.get(request.firstAttempt.requestId)?.operation;
  const isBackground = !isChosen && (firstAttempt?.isBackground ?? readIndex < 0);
  const acknowledged = trace.records.filter(({ isAcknowledged, loss }) => isAcknowledged && loss !== "discarded");
  const isCoordinated = !hasLeader(cluster.config.cluster);
  const { readPolicy, stalenessBound, readQuorum } = cluster.config.cluster;
  const policy = { readPolicy, stalenessBound, readQuorum };
  const own = findNewest(acknowledged.filter((record) => isWrittenBy(clientId, record)));
  const answeredReads = [...trace.operations.values()].flatMap(({ operation }) =>
    operation.outcome === "answered" && !operation.isBackground ? [operation.requestId] : [],
  );
  return addOperation(trace, {
    operation: { ...commonFields, kind: "read", versions: [], missed: undefined, isBackground, isCoordinated, policy },
    expected: { truth: latestAcknowledged(monitorOf(cluster).truth, trace.id), own, acknowledged, answeredReads },
  });
}

/** Whether a read is stale is judged as for the counter of stale results. This only names the write that it missed. */
function findMissedWrite(
  { id, records }: ItemTrace,
  cluster: ClusterState,
  { operation, expected }: OperationTrace,
  { input }: ClientRecord,
  answer: readonly VersionRecord[],
): ItemRead["missed"] {
  const reply = input.kind === "message" && input.message.kind === "clientReply" ? input.message.answer : undefined;
  if (expected?.truth === undefined || reply?.kind !== "answered" || reply.answer.kind !== "item") return undefined;
  const { truth, own } = expected;
  if (!isStaleRead(monitorOf(cluster), id, truth, reply.answer, reply)) return undefined;
  const record =
    own !== undefined && isOlderThan(records, answer, own)
      ? own
      : records.findLast((candidate) => isAt(candidate, truth.version));
  return record && { version: record.version, isOwn: isWrittenBy(operation.clientId, record) };
}

/**
 * Finds a read from which `answer` goes back in time, preferably by the same client. The older version must have been
 * acknowledged before that read began, because a write that is still open may take effect at any time.
 */
function findEarlierRead(
  { operations, records }: ItemTrace,
  { operation: { clientId }, expected }: OperationTrace,
  [older, ...siblings]: readonly VersionRecord[],
): ItemRead["earlierRead"] {
  if (older?.version.payload === undefined || siblings.length > 0) return undefined;
  const reads = (expected?.answeredReads ?? []).flatMap((requestId) => {
    const earlier = operations.get(requestId);
    if (earlier?.operation.kind !== "read" || !earlier.expected?.acknowledged.includes(older)) return [];
    const { versions } = earlier.operation;
    const newer = versions.length === 1 ? records.find(({ version }) => version === versions[0]) : undefined;
    const isNewer = newer?.version.payload !== undefined && isOlderThan(records, [older], newer);
    return isNewer ? [{ clientId: earlier.operation.clientId, version: newer.version }] : [];
  });
  return reads.findLast((read) => read.clientId === clientId) ?? reads.at(-1);
}

function applyEvent(
  operation: ItemRead | SentWrite,
  { event, isLate }: Extract<ClientEffect, { kind: "report" }>,
  describeAnswer: () => Pick<ItemRead, "versions" | "missed" | "earlierRead">,
): ItemRead | SentWrite {
  if (operation.kind === "write")
    return { ...operation, outcome: isLate ? "succeededLate" : (WRITE_OUTCOMES[event.kind] ?? operation.outcome) };
  if (event.kind === "unanswered" || event.kind === "skipped") return { ...operation, outcome: event.kind };
  return event.kind === "answered"
    ? { ...operation, outcome: "answered", replicaId: event.by, ...describeAnswer() }
    : operation;
}

function redirectOperation(operation: ItemRead | SentWrite, replicaId: ReplicaId): ItemRead | SentWrite {
  if (operation.kind === "write") return { ...operation, replicaId };
  return { ...operation, replicaId, asked: [...(operation.asked ?? []).filter((id) => id !== replicaId), replicaId] };
}

/** Returns the operation that the client's event began or ended, if any. `answer` is what its message contained. */
export function trackOperations(
  trace: ItemTrace,
  cluster: ClusterState,
  clientId: ClientId,
  record: ClientRecord,
  answer: readonly VersionRecord[],
): OperationTrace | undefined {
  const { input, effects } = record;
  let changed = input.kind === "ask" ? beginOperation(trace, cluster, clientId, input.request) : undefined;
  const operationTrace = input.kind === "retry" ? trace.operations.get(input.requestId) : undefined;
  if (operationTrace !== undefined) {
    operationTrace.operation = { ...operationTrace.operation, outcome: "pending" };
    trace.progress.clear();
    changed = operationTrace;
  }
  for (const effect of effects) {
    const subject = effect.kind === "send" ? effect.message : effect.event;
    const subjectTrace = "requestId" in subject ? trace.operations.get(subject.requestId) : undefined;
    if (subjectTrace === undefined) continue;
    const { operation } = subjectTrace;
    if (effect.kind !== "send")
      subjectTrace.operation = applyEvent(operation, effect, () => ({
        versions: toVersions(answer),
        missed: findMissedWrite(trace, cluster, subjectTrace, record, answer),
        earlierRead: findEarlierRead(trace, subjectTrace, answer),
      }));
    else if (isReplica(effect.to)) subjectTrace.operation = redirectOperation(operation, effect.to);
    if (subjectTrace.operation.outcome !== operation.outcome) changed = subjectTrace;
  }
  return changed;
}

/** Notes what a step means for the user's latest read, even if the step belongs to the other traffic. */
export function trackAfterRead({ operations }: ItemTrace, step: ItemStep): void {
  const last = [...operations.values()].findLast(({ operation }) => !operation.isBackground);
  if (last?.operation.kind !== "read" || step.kind === "client") return;
  const read = last.operation;
  if (step.kind === "replica" && deepEqual(step.before.applied, step.after.applied)) return;
  if (step.kind === "replica" && isReadRepair(step))
    last.operation = { ...read, repaired: [...(read.repaired ?? []), step.replicaId] };
  else if (read.outcome !== "pending") last.operation = { ...read, isOutdated: true };
}
