/**
 * Hedged reads: if any replica may answer a read and the first replica is slow, the client sends the read to another
 * replica too. The first answer wins.
 */
import type { ReplicaId } from "../../base/ids.ts";
import { addTime, type Micros, NEVER, timeBetween, ZERO } from "../../base/units.ts";
import { canAnyReplicaAnswer } from "../protocol/config/effectiveConfig.ts";
import { isAvoided, isDeclaredDown, knownVoters, recordTimeout } from "./replicaBackoff.ts";
import { type ClientOperation, type ClientRequest, MAX_HEDGE_BURST, READS_PER_HEDGE } from "./state.ts";
import { type ClientStepContext, sendTo } from "./stepContext.ts";

/** Returns the time at which to hedge a new operation, or {@link NEVER}. Each read adds to the hedging budget. */
export function scheduleHedge({ state, at, config }: ClientStepContext, request: ClientRequest): Micros {
  const { askAgainAfter } = config.workload;
  if (request.kind === "write" || askAgainAfter === ZERO || !canAnyReplicaAnswer(config.cluster)) return NEVER;
  state.hedgeBudget.credit = Math.min(state.hedgeBudget.credit + 1, MAX_HEDGE_BURST * READS_PER_HEDGE);
  return addTime(at, askAgainAfter);
}

/**
 * Sends an overdue read to the next replica. After its first hedge a read may overdraw the budget, so that it does not
 * stop halfway through dead replicas.
 */
export function hedgeRead(context: ClientStepContext, operation: ClientOperation): void {
  operation.hedgeAt = NEVER;
  if (!canAnyReplicaAnswer(context.config.cluster)) return;
  const { askAgainAfter } = context.config.workload;
  const nextTarget = findUntriedReplica(context, operation);
  if (nextTarget === undefined || askAgainAfter === ZERO) return;
  if (operation.isAwaitingReply && spendBudget(context, operation.unansweredBy !== undefined)) {
    operation.unansweredBy = [...(operation.unansweredBy ?? []), operation.target];
    resend(context, operation, nextTarget);
    operation.hedgeAt = addTime(context.at, askAgainAfter);
  } else {
    // Try again when the read is twice as old: later reads refill the budget.
    operation.hedgeAt = addTime(context.at, timeBetween(operation.startedAt, context.at));
  }
}

/** The next voter that has not had this read. Replicas that were silent recently come last. */
function findUntriedReplica(
  { state, at }: ClientStepContext,
  { target, unansweredBy = [] }: ClientOperation,
): ReplicaId | undefined {
  const untriedReplicas = knownVoters(state.backoffs).filter((id) => !unansweredBy.includes(id));
  const rotation = [...untriedReplicas.filter((id) => id > target), ...untriedReplicas.filter((id) => id < target)];
  return (
    rotation.find((id) => !isAvoided(state.backoffs, id, at) && !isDeclaredDown(state.backoffs, id)) ?? rotation[0]
  );
}

function spendBudget({ state: { hedgeBudget } }: ClientStepContext, mayOverdraw = false): boolean {
  if (hedgeBudget.credit < READS_PER_HEDGE && !mayOverdraw) return false;
  hedgeBudget.credit -= READS_PER_HEDGE;
  return true;
}

function resend(context: ClientStepContext, operation: ClientOperation, to: ReplicaId): void {
  recordTimeout(context.state.backoffs, operation.target, operation.sentAt, context.at, context.config);
  sendTo(context, operation, to);
}
