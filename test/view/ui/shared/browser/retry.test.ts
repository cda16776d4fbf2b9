// Tests retrying with backoff.
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { retryWithBackoff } from "../../../../../src/view/ui/shared/browser/retry.ts";

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

/** A mock that rejects `times` times and then resolves. */
function failing(times: number) {
  let left = times;
  return vi.fn(async () => {
    left -= 1;
    if (left >= 0) throw new Error("The network is away.");
    return "there";
  });
}

it("retries until it succeeds, reporting each failure", async () => {
  const onMissing = vi.fn();
  const ask = failing(12);
  const thing = retryWithBackoff(ask, { onMissing });
  await vi.runAllTimersAsync();
  expect(await thing).toBe("there");
  expect(ask).toHaveBeenCalledTimes(13);
  expect(onMissing).toHaveBeenCalledTimes(12);
});

it("rejects with the last error when cancelled or out of attempts", async () => {
  const ask = failing(9);
  await expect(retryWithBackoff(ask, { isStillNeeded: () => false })).rejects.toThrow("The network is away.");
  expect(ask).toHaveBeenCalledTimes(1);
  const tried = expect(retryWithBackoff(ask, { maxAttempts: 3 })).rejects.toThrow("The network is away.");
  await vi.runAllTimersAsync();
  await tried;
  expect(ask).toHaveBeenCalledTimes(4);
});
