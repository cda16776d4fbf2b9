import { onTestFinished, vi } from "vitest";

/** Makes localStorage full until `end` is called or the test ends, and silences the warnings about that. */
export function refuseLocalStorage(): { readonly end: () => void } {
  const spies = [
    vi.spyOn(console, "warn").mockImplementation(() => undefined),
    vi.spyOn(localStorage, "setItem").mockImplementation(() => {
      throw new DOMException("The storage is full.", "QuotaExceededError");
    }),
  ];
  const end = () => {
    for (const spy of spies) spy.mockRestore();
  };
  onTestFinished(end);
  return { end };
}
