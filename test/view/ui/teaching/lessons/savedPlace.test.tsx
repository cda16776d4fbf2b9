// A student who opens a lesson again is offered the scene and the guesses that they left.

import { act, screen, waitFor } from "@testing-library/react";
import { expect, it } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import {
  createLessonProgress,
  type LessonProgress,
  selectLessonProgress,
} from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { SavedPlace } from "../../../../../src/view/ui/teaching/lessons/SavedPlace.tsx";
import { lessonNamed } from "../../../../support/lessonStops.ts";
import { refuseLocalStorage } from "../../../../support/refuseLocalStorage.ts";
import { renderPart } from "../../../../support/renderPart.tsx";

const LEFT = { sceneIndex: 1, step: "answered", guesses: [undefined, 2, undefined] } as const;

const findOffer = () => screen.queryByRole("button", { name: "Continue there" });

async function renderAfterVisit() {
  const scenario = lessonNamed("who-leads");
  const answer = { reveal: ZERO, value: 3, curve: [], provided: [] };
  const plan = scenario.lesson.scenes.map(() => ({ at: ZERO, answer }));
  const page = await renderPart(<SavedPlace />, { planScenes: () => Promise.resolve(plan) });
  const goTo = (place: Partial<LessonProgress>, opened = scenario) =>
    act(() =>
      page.store.patchState({
        scenario: opened,
        lessonProgress: { ...createLessonProgress(opened.lesson, plan), ...place },
      }),
    );
  const reopen = (opened = scenario) => {
    act(() => page.store.patchState({ scenario: undefined }));
    goTo({}, opened);
  };
  goTo(LEFT);
  return { ...page, scenario, goTo, reopen };
}

it("offers the scene and the guesses, also if the lesson now comes from a link", async () => {
  const { reopen, scenario, user, store } = await renderAfterVisit();
  expect(findOffer()).toBeNull();
  reopen({ ...scenario, name: "link" });
  expect(screen.getByText(/^You stopped at scene 2 of 3/)).toBeVisible();
  await user.click(screen.getByRole("button", { name: "Continue there" }));
  await waitFor(() => expect(selectLessonProgress(store.getState())).toMatchObject(LEFT));
  expect(findOffer()).toBeNull();
});

it("keeps the place until the student guesses again, and forgets it at the end", async () => {
  const { reopen, goTo } = await renderAfterVisit();
  reopen();
  goTo({ sceneIndex: 1, step: "asking" });
  expect(findOffer()).toBeVisible();
  goTo({ ...LEFT, guesses: [undefined, 3] });
  expect(findOffer()).toBeNull();
  goTo({ sceneIndex: 2, step: "over" });
  reopen();
  expect(findOffer()).toBeNull();
});

it("offers nothing in another lesson of the same name", async () => {
  const { reopen, scenario } = await renderAfterVisit();
  reopen({ ...lessonNamed("log-repair"), name: scenario.name });
  expect(findOffer()).toBeNull();
});

it("neither offers nor changes the place in a presentation", async () => {
  const { reopen, goTo, store } = await renderAfterVisit();
  act(() => store.patchState({ isPresenting: true }));
  reopen();
  expect(findOffer()).toBeNull();
  goTo({ sceneIndex: 2, step: "over" });
  reopen();
  act(() => store.patchState({ isPresenting: false }));
  expect(findOffer()).toBeVisible();
});

it("says so if the place cannot be stored", async () => {
  const { goTo } = await renderAfterVisit();
  refuseLocalStorage();
  goTo({ ...LEFT, sceneIndex: 2 });
  expect(screen.getByRole("status")).toHaveTextContent("This browser cannot save your place in the lesson.");
});
