import { expect, it, vi } from "vitest";

it("removes a media query listener when its signal is aborted", () => {
  const [list, changed, listening] = [matchMedia("(min-width: 1px)"), vi.fn(), new AbortController()];
  list.addEventListener("change", changed, { signal: listening.signal });
  list.dispatchEvent(new Event("change"));
  listening.abort();
  list.dispatchEvent(new Event("change"));
  window.dispatchEvent(new Event("resize"));
  expect(changed).toHaveBeenCalledOnce();
});
