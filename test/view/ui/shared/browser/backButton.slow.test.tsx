// Back and Forward on a history of the test's own, which can be left.
import { act, screen, waitFor } from "@testing-library/react";
import { afterEach, expect, it, vi } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import { getHistoryLectureId, setHistoryLectureId } from "../../../../../src/view/storage/lectureStorage.ts";
import { r1 } from "../../../../support/frameBuilders.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

async function renderWithHistory() {
  const show = history.replaceState.bind(history);
  const entries: { state: unknown; url: string }[] = [];
  let position = 0;
  let isLeft = false;
  const keepEntry = () => {
    entries[position] = { state: history.state, url: location.href };
  };
  const go = (by: number) => {
    keepEntry();
    isLeft = position + by < 0;
    const entry = entries[position + by];
    if (entry === undefined) return;
    position += by;
    show(entry.state, "", entry.url);
    dispatchEvent(new Event("popstate"));
  };
  const pushState = vi.spyOn(history, "pushState").mockImplementation((state, _, url) => {
    keepEntry();
    position += 1;
    entries.length = position;
    show(state, "", url);
  });
  vi.spyOn(history, "back").mockImplementation(() => queueMicrotask(() => go(-1)));
  vi.spyOn(history, "forward").mockImplementation(() => queueMicrotask(() => go(1)));
  const app = await renderApp({ shows: "plain" });
  const expectState = (expected: object) => waitFor(() => expect(app.store.getState()).toMatchObject(expected));
  return { ...app, pushState, expectState, isLeft: () => isLeft, go: (by: number) => act(async () => go(by)) };
}

it("closes the last thing opened, and leaves the page when nothing is open", async () => {
  const { store, go, isLeft, expectState } = await renderWithHistory();
  act(() => store.getState().openPanel("write"));
  act(() => store.getState().openDialog({ kind: "keys" }));
  await screen.findByRole("dialog", { name: "Keyboard shortcuts" });
  await go(-1);
  await expectState({ dialog: undefined, overlays: [], panelMode: "open" });
  await go(-1);
  await expectState({ panelMode: "closed" });
  // A layer that was closed in another way must not cost a press of Back.
  act(() => store.getState().openPanel("write"));
  act(() => store.getState().closePanel());
  expect(isLeft()).toBe(false);
  await go(-1);
  await waitFor(() => expect(isLeft()).toBe(true));
});

it("adds entries as layers open, because browsers skip entries added after Back", async () => {
  const { store, go, isLeft, pushState, expectState } = await renderWithHistory();
  act(() => store.patchState({ isTimelineOpen: true, panelMode: "open" }));
  // Selections and notices get no history entry.
  act(() => store.getState().select({ kind: "replica", replicaId: r1 }));
  act(() => store.getState().notify("Something."));
  expect(pushState).toHaveBeenCalledTimes(2);
  await go(-1);
  await expectState({ isTimelineOpen: true, panelMode: "closed" });
  await go(-1);
  await expectState({ isTimelineOpen: false });
  expect(pushState).toHaveBeenCalledTimes(2);
  expect(isLeft()).toBe(false);
});

it("shows an error that occurs while a layer closes, and keeps working", async () => {
  const { store, go, isLeft, expectState } = await renderWithHistory();
  const close = vi.fn(() => store.patchState({ overlays: [] }));
  close.mockImplementationOnce(() => {
    throw new Error("The menu is stuck.");
  });
  act(() => store.patchState({ overlays: [close] }));
  await go(-1);
  await screen.findByText("That did not work: The menu is stuck.");
  // The layer is still open, so it gets its entry back.
  await waitFor(() => expect(history.state).toMatchObject({ "replicascope-layer": 1 }));
  await go(-1);
  await expectState({ overlays: [] });
  expect(isLeft()).toBe(false);
});

it("returns from a replayed violation", async () => {
  const { store, go, isLeft, expectState } = await renderWithHistory();
  const shownViolation = {
    verdict: "AcknowledgedWritesKept",
    at: ZERO,
    message: "",
    from: ZERO,
    wasPlaying: false,
  } as const;
  act(() => store.patchState({ shownViolation }));
  await go(-1);
  await expectState({ shownViolation: undefined });
  expect(isLeft()).toBe(false);
});

it("moves through the views with Back and Forward, and names the view in the address", async () => {
  history.replaceState(null, "", "?scenario=files/mine.json");
  const { user, go, expectState } = await renderWithHistory();
  await user.keyboard("dv");
  expect(location.search).toBe("?scenario=files/mine.json&view=map");
  await go(-1);
  await expectState({ view: "both" });
  expect(location.search).toBe("?scenario=files/mine.json&view=spacetime");
  await go(1);
  await expectState({ view: "map" });
  await go(-2);
  await expectState({ view: "stage" });
  expect(location.search).toBe("?scenario=files/mine.json");
  await go(2);
  await expectState({ view: "map", coveredViews: ["both"] });
});

it("keeps what was stored in a layer's entry when the layer closes", async () => {
  const { user, go, expectState } = await renderWithHistory();
  await user.keyboard("v");
  setHistoryLectureId("lecture");
  await go(-1);
  await expectState({ view: "stage" });
  expect(getHistoryLectureId()).toBe("lecture");
});

it("does not mistake a pasted link for Back", async () => {
  const { user, store, go, isLeft } = await renderWithHistory();
  await user.keyboard("v");
  history.pushState(null, "", "#run=1.A");
  await go(0);
  expect([store.getState().view, location.hash, isLeft()]).toEqual(["map", "#run=1.A", false]);
});

it("adds no entries in a frame", async () => {
  vi.stubGlobal("self", {});
  const { user, pushState, expectState } = await renderWithHistory();
  await user.keyboard("v");
  await expectState({ view: "map" });
  expect(pushState).not.toHaveBeenCalled();
});
