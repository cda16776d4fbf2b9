/** Mocks `matchMedia` to simulate a phone or desktop viewport, until mocks are restored. */
import { vi } from "vitest";
import { NARROW_VIEWPORT, PHONE_VIEWPORT, SINGLE_ROW_VIEWPORT } from "../../src/view/ui/shared/browser/breakpoints.ts";

export function mockPhoneViewport(): void {
  matchOnly((query) => [PHONE_VIEWPORT, NARROW_VIEWPORT, SINGLE_ROW_VIEWPORT].includes(query));
}

export function mockDesktopViewport(): void {
  matchOnly((query) => query.startsWith("(min-width"));
}

export function mockReducedMotion(): void {
  matchOnly((query) => query.includes("prefers-reduced-motion"));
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
