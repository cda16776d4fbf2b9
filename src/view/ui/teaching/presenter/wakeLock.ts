/** Keeps the screen on during a presentation. */

/** Asks the browser to keep the screen on, until the returned function is called. */
export function keepScreenOn(): () => void {
  const lifetime = new AbortController();
  const { signal } = lifetime;
  const requestLock = async () => {
    // Only secure pages have wake locks. A browser refuses one to save power, and the lecture continues without it.
    const lock = document.hidden ? undefined : await navigator.wakeLock?.request("screen").catch(() => undefined);
    if (signal.aborted) await lock?.release();
    else signal.addEventListener("abort", () => void lock?.release());
  };
  // A browser ends the lock whenever the page is hidden.
  document.addEventListener("visibilitychange", () => void requestLock(), { signal });
  void requestLock();
  return () => lifetime.abort();
}
