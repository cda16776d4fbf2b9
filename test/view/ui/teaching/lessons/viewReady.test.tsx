// Checks that a lesson waits for the shop window's results before it shows the answer or advances.
import { act, screen, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { QueryRun } from "../../../../../src/model/protocol/session.ts";
import { selectLessonProgress } from "../../../../../src/view/store/lessonProgress.ts";
import "../../../../../src/view/ui/teaching/lessons/LessonPlayer.tsx";
import { goToNextLessonStep } from "../../../../../src/view/ui/teaching/lessons/lessonPlayback.ts";
import { lessonNamed, lessonStops } from "../../../../support/lessonStops.ts";
import { mockDesktopViewport } from "../../../../support/mockViewport.ts";
import { renderApp } from "../../../../support/renderApp.tsx";

it("shows the answer once the results have loaded, then strikes out the missing product", async () => {
  mockDesktopViewport();
  const lesson = lessonNamed("just-saved");
  const run = await lessonStops(lesson);
  const { course, frame } = await run.stopAt(1, "answered");
  const { store, session, services } = await renderApp({ frame, shows: "plain" });
  let answer = () => {};
  const isAnswered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  const ask: QueryRun = (kind, ...asked) => isAnswered.then(() => run.session.ask(kind, ...asked));
  vi.spyOn(session, "ask").mockImplementation(ask);
  act(() => store.setState({ lesson, course }));
  const band = within(await screen.findByRole("region", { name: "Lesson" }));
  expect(await band.findByText("Watch.")).toBeVisible();
  act(() => goToNextLessonStep(services));
  expect(selectLessonProgress(store.getState())).toBe(course);
  answer();
  expect(await band.findByText(/^No\. It returns/)).toBeVisible();
  const shop = within(screen.getByRole("region", { name: "Client c3’s customer" }));
  expect(shop.getByText("Bramble trail running shoe")).toBeVisible();
  expect((await shop.findByText("Red trail shoe")).tagName).toBe("DEL");
});

it("lists the results beside a cluster with regions, which the shop window would rearrange", async () => {
  mockDesktopViewport();
  const lesson = lessonNamed("one-shoe-twice");
  const run = await lessonStops(lesson);
  const { course, frame } = await run.stopAt(1, "answered");
  const { store, session } = await renderApp({ frame, shows: "plain" });
  const ask: QueryRun = (kind, ...asked) => run.session.ask(kind, ...asked);
  vi.spyOn(session, "ask").mockImplementation(ask);
  act(() => store.setState({ lesson, course }));
  const band = within(await screen.findByRole("region", { name: "Lesson" }));
  expect(await band.findByText("Snowdrift winter boot")).toBeVisible();
  expect(screen.queryByRole("region", { name: /customer$/ })).toBeNull();
});
