// Bounded waits in real time.
import { setTimeout as sleep } from "node:timers/promises";
import { errorMessage } from "../../../src/base/formatText.ts";

const POLL_INTERVAL_MS = 400;

export { sleep };

export class WaitError extends Error {}

/** Repeats `check` until it returns something other than false or undefined. A rejection means "not yet". */
export async function waitFor<Value>(
  what: string,
  limitSeconds: number,
  check: () => Promise<Value | false | undefined>,
  intervalMs: number = POLL_INTERVAL_MS,
): Promise<Value> {
  let lastProblem = "";
  for (const end = performance.now() + 1_000 * limitSeconds; performance.now() < end; await sleep(intervalMs)) {
    try {
      const value = await check();
      if (value !== false && value !== undefined) return value;
      lastProblem = "";
    } catch (error) {
      lastProblem = ` The last error was: ${errorMessage(error)}`;
    }
  }
  throw new WaitError(`Timed out after ${limitSeconds} s while waiting for ${what}.${lastProblem}`);
}

/** Rejects if the work takes longer. The work itself goes on. */
export function limitTime<Value>(work: Promise<Value>, limitMs: number): Promise<Value> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new WaitError("timeout")), limitMs);
    void work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
