// Tests when notices are dismissed automatically.
import { act, fireEvent, screen } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { healthyTrio } from "../../../../support/frames.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

afterEach(() => void vi.useRealTimers());

it("keeps a persistent notice until it is dismissed or replaced", async () => {
  const { store } = await renderApp({ frame: healthyTrio });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const { notify, notifyUntilDismissed, clearTemporaryNotice } = store.getState();
  const waitLong = () => act(() => void vi.advanceTimersByTime(600_000));
  act(() => notifyUntilDismissed("Something is new."));
  waitLong();
  // Seeking or switching runs clears only temporary notices.
  act(clearTemporaryNotice);
  expect(screen.getByText("Something is new.")).toBeVisible();
  fireEvent.click(screen.getByRole("button", { name: "Dismiss this message" }));
  expect(screen.queryByText("Something is new.")).toBeNull();
  act(() => notifyUntilDismissed("Something is new."));
  act(() => notify("Redone."));
  expect(screen.queryByText("Something is new.")).toBeNull();
  expect(screen.getByText("Redone.")).toBeVisible();
  waitLong();
  expect(screen.queryByText("Redone.")).toBeNull();
});

it("times out even if the previous notice was dismissed while hovered", async () => {
  const { store } = await renderApp({ frame: healthyTrio });
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  const { notify, dismissNotice } = store.getState();
  act(() => notify("Started a new run.", "undo"));
  fireEvent.pointerEnter(screen.getByText("Started a new run."));
  act(() => void vi.advanceTimersByTime(20_000));
  expect(screen.getByText("Started a new run.")).toBeVisible();
  act(dismissNotice);
  act(() => notify("Redone.", "undo"));
  expect(screen.getByText("Redone.")).toBeVisible();
  act(() => void vi.advanceTimersByTime(20_000));
  expect(screen.queryByText("Redone.")).toBeNull();
});
