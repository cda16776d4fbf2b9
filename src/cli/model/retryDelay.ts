/** Decides whether and when to repeat a request that the hub has refused. */

export const MAX_RETRIES = 3;

/** For all the retries of one file together. The hub counts requests in windows of this length. */
export const MAX_WAIT_SECONDS = 300;

/** The hub states its delay in `RateLimit`, and most mirrors and proxies in `Retry-After`, as seconds or as a date. */
function readStatedSeconds({ status, headers }: Response, nowMs: number): number | undefined {
  const retryAfter = headers.get("Retry-After") ?? "";
  if (/^\d+$/.test(retryAfter)) return Number(retryAfter);
  const dateMs = retryAfter.endsWith("GMT") ? Date.parse(retryAfter) : Number.NaN;
  if (!Number.isNaN(dateMs)) return Math.max(0, Math.ceil((dateMs - nowMs) / 1_000));
  // Other answers have this header too, but there it only says when the current window ends.
  const reset = status === 429 ? /;\s*t=(\d+)/.exec(headers.get("RateLimit") ?? "")?.[1] : undefined;
  return reset === undefined ? undefined : Number(reset);
}

/** Undefined if a retry would not help. Without a stated delay, each retry waits twice as long as the previous one. */
export function findRetrySeconds(response: Response, pastRetries: number, nowMs: number): number | undefined {
  if (response.status !== 429 && response.status < 500) return undefined;
  return readStatedSeconds(response, nowMs) ?? 2 ** pastRetries;
}
