// Tests how a row of controls collapses to fit its width. Widths are mocked, because the test DOM has no layout.

import { act, render, screen } from "@testing-library/react";
import { useRef } from "react";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { useCollapseLevel } from "../../../../../src/view/ui/shared/controls/useCollapseLevel.ts";
import { mockPhoneViewport } from "../../../../support/mockViewport.ts";

const PART = 100;
const MOST = 3;
let width = 0;
const watchers = new Set<() => void>();

function Row({ parts, content }: { readonly parts: number; readonly content?: boolean }) {
  const row = useRef<HTMLUListElement>(null);
  const crowding = useCollapseLevel(row, MOST, content);
  return (
    <ul ref={row} style={{ paddingRight: 0 }}>
      {Array.from({ length: parts - crowding }, (_, at) => (
        <li key={at} data-end={(at + 1) * PART} />
      ))}
    </ul>
  );
}

const shown = () => screen.getAllByRole("listitem").length;

function shownAt(next: number): number {
  width = next;
  act(() => {
    for (const changed of [...watchers]) changed();
  });
  return shown();
}

beforeEach(() => {
  width = 350;
  vi.spyOn(HTMLElement.prototype, "clientWidth", "get").mockImplementation(() => width);
  vi.spyOn(HTMLElement.prototype, "getBoundingClientRect").mockImplementation(function (this: HTMLElement) {
    return new DOMRect(0, 0, Number(this.dataset.end ?? width), 0);
  });
  vi.stubGlobal(
    "ResizeObserver",
    class {
      readonly observe: () => void;
      readonly disconnect: () => void;
      constructor(changed: () => void) {
        this.observe = () => watchers.add(changed);
        this.disconnect = () => watchers.delete(changed);
      }
    },
  );
});

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

it.each([
  ["a large window", () => {}],
  ["a phone", mockPhoneViewport],
])("shows as many controls as fit in %s, up to the maximum collapse level", (_, beThere) => {
  beThere();
  render(<Row parts={5} />);
  expect(shown()).toBe(3);
  expect([500, 499, 50, 300, 900, 0].map(shownAt)).toEqual([5, 4, 2, 3, 5, 5]);
});

it("stays collapsed when its controls shrink, until its content key changes", () => {
  const { rerender } = render(<Row parts={5} />);
  rerender(<Row parts={3} />);
  expect(shownAt(350)).toBe(1);
  rerender(<Row parts={3} content />);
  expect(shown()).toBe(3);
});
