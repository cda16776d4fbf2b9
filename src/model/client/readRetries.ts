/**
 * Retries reads and searches that timed out, with exponential backoff and a budget. The budget follows gRPC's retry
 * throttling: a client has ten tokens, a timeout costs one, an answer earns a fraction, and retries stop at five.
 */
import { addTime, micros, ZERO } from "../../base/units.ts";
import type { ClientOperation, ClientRequest } from "./state.ts";
import type { ClientStepContext } from "./stepContext.ts";

const MILLITOKENS_PER_TOKEN = 1_000;
const BUDGET_MILLITOKENS = 10 * MILLITOKENS_PER_TOKEN;
/** While this many retries are backing off, a client leaves further reads unanswered. */
const MAX_PENDING_RETRIES = 10_000;

/** Tokens are counted even without a budget, so that a budget that is set during an outage takes effect at once. */
export function earnRetryTokens({ state, config }: ClientStepContext): void {
  const earnedTokens = Math.round(MILLITOKENS_PER_TOKEN * (config.workload.retryBudget ?? 1));
  state.spentMillitokens = Math.max(0, state.spentMillitokens - earnedTokens);
}

/** Schedules another attempt at a read that has timed out. Returns false if the limit or the budget forbids one. */
export function scheduleRetry(
  { state, at, config }: ClientStepContext,
  { requestId, startedAt }: ClientOperation,
  request: Extract<ClientRequest, { kind: "read" }>,
): boolean {
  const { retries = 0, retryBackoff = ZERO, retryBudget } = config.workload;
  const { question, timeoutCount = 0, firstAttempt = { requestId, at: startedAt } } = request;
  state.spentMillitokens = Math.min(BUDGET_MILLITOKENS, state.spentMillitokens + MILLITOKENS_PER_TOKEN);
  const isThrottled = retryBudget !== undefined && state.spentMillitokens >= BUDGET_MILLITOKENS / 2;
  if (timeoutCount >= retries || isThrottled || state.pendingRetries.length >= MAX_PENDING_RETRIES) return false;
  const dueAt = addTime(at, micros(retryBackoff * (1 << timeoutCount)));
  const position = state.pendingRetries.findLastIndex((retry) => retry.at <= dueAt) + 1;
  state.pendingRetries.splice(position, 0, {
    at: dueAt,
    request: { kind: "read", question, timeoutCount: timeoutCount + 1, firstAttempt },
  });
  return true;
}
