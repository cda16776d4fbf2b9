/** The clock of real time. It decides how far a run gets, never what happens in it. */

export interface RealClock {
  /** Milliseconds of real time since some fixed point; never decreasing. */
  now(): number;
  /** Calls `then` after `delay` milliseconds, with 0 after other waiting work. Returns a function that cancels it. */
  after(delay: number, then: () => void): () => void;
}

/** Calls `then` in a task of its own, without the four milliseconds that browsers put between nested timers. */
function soon(then: () => void): () => void {
  const { port1, port2 } = new MessageChannel();
  let wanted = true;
  const close = () => {
    wanted = false;
    port1.close();
  };
  port1.onmessage = () => {
    if (!wanted) return;
    close();
    then();
  };
  port2.postMessage(undefined);
  return close;
}

export const systemClock: RealClock = {
  now: () => performance.now(),
  after: (delay, then) => {
    if (delay <= 0) return soon(then);
    const timer = setTimeout(then, delay);
    return () => clearTimeout(timer);
  },
};

/** Resolves after other waiting work, such as a message from the page, has had its turn. */
export function afterOtherWork(clock: RealClock): Promise<void> {
  return new Promise((resolve) => clock.after(0, resolve));
}
