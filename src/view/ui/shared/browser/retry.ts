/** Retries a failed request with exponential backoff. */

const INITIAL_DELAY_MS = 500;
const MAX_DELAY_MS = 30_000;

interface RetryOptions {
  /** Called after each failed attempt, so that the page can show it. */
  readonly onMissing?: (error: unknown) => void;
  /** Returns true while the result is still needed. */
  readonly isWanted?: () => boolean;
  /** The maximum number of attempts. */
  readonly tries?: number;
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
  { onMissing = () => undefined, isWanted = () => true, tries = Number.POSITIVE_INFINITY }: RetryOptions = {},
): Promise<T> {
  for (let failed = 1; ; failed += 1) {
    try {
      return await request();
    } catch (error) {
      if (!isWanted() || failed >= tries) throw error;
      onMissing(error);
    }
    await new Promise((resolve) => setTimeout(resolve, getBackoffMs(failed)));
  }
}
