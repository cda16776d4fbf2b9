// The sentence about a search is said only when the window of the shop has its products, and no press gets past it.
import { act, screen, within } from "@testing-library/react";
import { expect, it, vi } from "vitest";
import type { AskRun } from "../../../../src/model/protocol/session.ts";
import { playOf } from "../../../../src/view/store/course.ts";
import "../../../../src/view/ui/course/CourseBand.tsx";
import { goOn } from "../../../../src/view/ui/course/playing.ts";
import { lessonNamed, lessonStops } from "../../../support/lessonStops.ts";
import { beOnDesk } from "../../../support/phone.ts";
import { renderApp } from "../../../support/renderApp.tsx";

it("says the answer when the products stand, and then strikes the one that is missing", async () => {
  beOnDesk();
  const lesson = lessonNamed("one-shoe-twice");
  const run = await lessonStops(lesson);
  const { course, frame } = await run.stopAt(1, "answered");
  const { store, session, services } = await renderApp({ frame, shows: "plain" });
  let answer = () => {};
  const isAnswered = new Promise<void>((resolve) => {
    answer = resolve;
  });
  const ask: AskRun = (kind, ...asked) => isAnswered.then(() => run.session.ask(kind, ...asked));
  vi.spyOn(session, "ask").mockImplementation(ask);
  act(() => store.setState({ lesson, course }));
  const band = within(await screen.findByRole("region", { name: "Lesson" }));
  expect(await band.findByText("Watch.")).toBeVisible();
  act(() => goOn(services));
  expect(playOf(store.getState())).toBe(course);
  answer();
  expect(await band.findByText(/^No: the text from Virginia/)).toBeVisible();
  const shop = within(screen.getByRole("region", { name: "Shop 1’s customer" }));
  expect(shop.getByText("Snowdrift winter boot")).toBeVisible();
  expect((await shop.findByText("Winter shoe")).tagName).toBe("DEL");
});
