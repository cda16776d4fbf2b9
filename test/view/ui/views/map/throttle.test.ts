// Tests throttling, including the trailing call.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { throttled } from "../../../../../src/view/ui/views/map/throttle.ts";

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

describe("throttled work", () => {
  it("runs immediately, then once more after a burst of requests", () => {
    let done = 0;
    const seldom = throttled(250, () => {
      done += 1;
    });
    seldom.request();
    expect(done).toBe(1);
    seldom.request();
    vi.advanceTimersByTime(100);
    seldom.request();
    expect(done).toBe(1);
    vi.advanceTimersByTime(150);
    expect(done).toBe(2);
    vi.advanceTimersByTime(1_000);
    expect(done).toBe(2);
    seldom.request();
    expect(done).toBe(3);
  });

  it("does not run after being cancelled", () => {
    let done = 0;
    const seldom = throttled(250, () => {
      done += 1;
    });
    seldom.request();
    seldom.request();
    seldom.cancel();
    vi.advanceTimersByTime(1_000);
    expect(done).toBe(1);
  });
});
