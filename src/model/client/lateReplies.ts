/** Decides which replies show that a replica is responsive, so that a client stops avoiding it. */
import type { Micros } from "../../base/units.ts";
import type { WorkloadConfig } from "../protocol/config/config.ts";
import type { RequestId } from "../protocol/replication/log.ts";
import type { ClientOperation, ClientState } from "./state.ts";

/** A further reply to an older operation counts as late. */
const MAX_ENDED_EARLY = 1_024;

/** Keeps the deadline of an operation that ends now, if the client or the network may have sent it more than once. */
export function rememberDeadline({ endedEarly }: ClientState, operation: ClientOperation, at: Micros): void {
  const { requestId, deadline, startedAt, sentAt, mayBeWritten } = operation;
  if (deadline <= at || (sentAt === startedAt && !mayBeWritten)) return;
  endedEarly.push({ requestId, deadline });
  while (endedEarly.length > MAX_ENDED_EARLY || (endedEarly[0]?.deadline ?? deadline) < at) endedEarly.shift();
}

/** `operation` is undefined if the client has no more use for a reply to `requestId`. */
export function endsAvoidance(
  { endedEarly }: ClientState,
  requestId: RequestId,
  operation: ClientOperation | undefined,
  at: Micros,
  { silence }: WorkloadConfig,
): boolean {
  if (operation === undefined && silence === "constant") return false;
  const request = operation ?? endedEarly.findLast((ended) => ended.requestId === requestId);
  return request !== undefined && at <= request.deadline;
}
