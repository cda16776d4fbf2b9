/** Limits how often a function runs. */

/** Runs `work` at most once per `interval` milliseconds, with a trailing call after the last request. */
export function throttled(interval: number, work: () => void) {
  let lastRunAt = Number.NEGATIVE_INFINITY;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const run = () => {
    timer = undefined;
    lastRunAt = performance.now();
    work();
  };
  return {
    request: () => {
      const wait = lastRunAt + interval - performance.now();
      if (wait <= 0 && timer === undefined) run();
      else timer ??= setTimeout(run, wait);
    },
    cancel: () => {
      clearTimeout(timer);
      timer = undefined;
    },
  };
}
