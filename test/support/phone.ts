/** Tests of a page on a phone: the window is as narrow as one, whatever the environment says. */
import { vi } from "vitest";
import { NARROW_WINDOW, PHONE } from "../../src/view/ui/windows.ts";

/** Until mocks are restored the page takes itself for one on a phone. */
export function beOnPhone(): void {
  matchOnly((query) => query === PHONE || query === NARROW_WINDOW);
}

/** Until mocks are restored the window has room for everything. */
export function beOnDesk(): void {
  matchOnly((query) => query.startsWith("(min-width"));
}

function matchOnly(holds: (query: string) => boolean): void {
  vi.spyOn(window, "matchMedia").mockImplementation((query) =>
    Object.assign(new EventTarget(), {
      matches: holds(query),
      media: query,
      onchange: null,
      addListener: () => {},
      removeListener: () => {},
    }),
  );
}
