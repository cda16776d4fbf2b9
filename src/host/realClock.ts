/** The wall clock. It decides how far a run advances, but never what happens in it. */

export interface RealClock {
  /** Monotonic time in milliseconds. */
  now(): number;
  /** Calls `callback` after `delay` milliseconds, or after pending tasks if it is 0. Returns a cancel function. */
  after(delay: number, callback: () => void): () => void;
}

/** Calls `callback` in a task of its own, without the four milliseconds that browsers put between nested timers. */
function scheduleTask(callback: () => void): () => void {
  const { port1, port2 } = new MessageChannel();
  let isPending = true;
  const close = () => {
    isPending = false;
    port1.close();
  };
  port1.onmessage = () => {
    if (!isPending) return;
    close();
    callback();
  };
  port2.postMessage(undefined);
  return close;
}

export const systemClock: RealClock = {
  now: () => performance.now(),
  after: (delay, callback) => {
    if (delay <= 0) return scheduleTask(callback);
    const timer = setTimeout(callback, delay);
    return () => clearTimeout(timer);
  },
};

/** Lets pending tasks run, such as a message from the main thread. */
export function yieldToOtherTasks(clock: RealClock): Promise<void> {
  return new Promise((resolve) => clock.after(0, resolve));
}
