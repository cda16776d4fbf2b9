/** Retries a failed request with exponential backoff. */

const INITIAL_DELAY_MS = 500;
const MAX_DELAY_MS = 30_000;

interface RetryOptions {
  /** Called after each failed attempt, so that the page can show it. */
  readonly onMissing?: (error: unknown) => void;
  readonly isStillNeeded?: () => boolean;
  readonly maxAttempts?: number;
}

function getBackoffMs(failed: number): number {
  return Math.min(MAX_DELAY_MS, INITIAL_DELAY_MS * 2 ** (failed - 1));
}

/**
 * Calls `request` until it succeeds. Rejects with the last error if the result is no longer wanted or the attempts run
 * out.
 */
export async function retryWithBackoff<T>(
  request: () => Promise<T>,
  {
    onMissing = () => undefined,
    isStillNeeded = () => true,
    maxAttempts = Number.POSITIVE_INFINITY,
  }: RetryOptions = {},
): Promise<T> {
  for (let failed = 1; ; failed += 1) {
    try {
      return await request();
    } catch (error) {
      if (!isStillNeeded() || failed >= maxAttempts) throw error;
      onMissing(error);
    }
    await new Promise((resolve) => setTimeout(resolve, getBackoffMs(failed)));
  }
}
