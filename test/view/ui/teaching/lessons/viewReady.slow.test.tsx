// Checks that a lesson waits for the search panel's results before it shows the answer or advances.

import { act, screen, waitFor, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { QueryRun } from "../../../../../src/model/protocol/session.ts";
import { openSearch, setTextQuery } from "../../../../../src/view/controllers/search/search.ts";
import { selectLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { goToNextLessonStep } from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

it("shows the answer once the results have loaded, then marks the missing product", async () => {
  mockDesktopViewport();
  const scenario = lessonNamed("just-saved");
  const run = await lessonStops(scenario);
  const { lessonProgress, frame } = await run.stopAt(1, "answered");
  const { store, session, services } = await renderApp({ frame, shows: "plain" });
  let answer = () => {};
  const isAnswered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  const ask: QueryRun = (kind, ...asked) => isAnswered.then(() => run.session.query(kind, ...asked));
  vi.spyOn(session, "query").mockImplementation(ask);
  act(() => store.patchState({ scenario, lessonProgress }));
  const band = within(await screen.findByRole("region", { name: "Lesson" }));
  expect(await band.findByText("Watch.")).toBeVisible();
  await act(() => goToNextLessonStep(services));
  expect(selectLessonProgress(store.getState())).toBe(lessonProgress);
  answer();
  expect(await band.findByText(/^No\. It returns/)).toBeVisible();
  const shop = within(screen.getByRole("region", { name: "Search panel" }));
  expect(shop.getByText("Bramble trail running shoe")).toBeVisible();
  expect((await shop.findByText("Red trail shoe")).closest(".result")).toHaveAttribute("data-absent");
  expect(shop.getByText(/^client c3 would get this/)).toBeVisible();
});

it("lists the results beside a cluster with regions, which the search panel would rearrange", async () => {
  mockDesktopViewport();
  const scenario = lessonNamed("one-shoe-twice");
  const run = await lessonStops(scenario);
  const { lessonProgress, frame } = await run.stopAt(1, "answered");
  const { store, session } = await renderApp({ frame, shows: "plain" });
  const ask: QueryRun = (kind, ...asked) => run.session.query(kind, ...asked);
  vi.spyOn(session, "query").mockImplementation(ask);
  act(() => store.patchState({ scenario, lessonProgress }));
  const band = within(await screen.findByRole("region", { name: "Lesson" }));
  expect(await band.findByText("Snowdrift winter boot")).toBeVisible();
  expect(screen.queryByRole("region", { name: "Search panel" })).toBeNull();
});

it("withholds the results of the user's own search before the guess", async () => {
  mockDesktopViewport();
  const scenario = lessonNamed("just-saved");
  const run = await lessonStops(scenario);
  const { lessonProgress, frame } = await run.stopAt(1, "asking");
  const { store, session, services } = await renderApp({ frame, shows: "plain" });
  const ask: QueryRun = (kind, ...asked) => run.session.query(kind, ...asked);
  vi.spyOn(session, "query").mockImplementation(ask);
  act(() => store.patchState({ scenario, lessonProgress }));
  await screen.findByRole("region", { name: "Lesson" });
  await act(() => openSearch(services));
  await act(() => setTextQuery(services, "red shoe for trail running"));
  const panel = within(screen.getByRole("region", { name: "Search panel" }));
  expect(await panel.findByText(/^Results could give away an answer/)).toHaveFocus();
  for (const role of ["tab", "listitem", "textbox"]) expect(panel.queryByRole(role)).toBeNull();
  expect(panel.queryByRole("button", { name: /^(Ranks|Send)/ })).toBeNull();
  act(() => store.patchState({ lessonProgress: { ...lessonProgress, step: "answered" } }));
  expect(await panel.findByRole("list", { name: "Results" })).toBeVisible();
});

it("closes the presenter's own search when a lesson starts", async () => {
  mockDesktopViewport();
  const scenario = lessonNamed("just-saved");
  const { lessonProgress, frame } = await (await lessonStops(scenario)).stopAt(1, "asking");
  const { store, services, user } = await renderApp({ frame, shows: "plain" });
  await user.keyboard("f");
  await waitFor(() => expect(document.documentElement).toHaveAttribute("data-projector"));
  await act(() => openSearch(services));
  await screen.findByRole("region", { name: "Search panel" });
  act(() => store.patchState({ scenario, lessonProgress }));
  expect(screen.queryByRole("region", { name: "Search panel" })).toBeNull();
});
