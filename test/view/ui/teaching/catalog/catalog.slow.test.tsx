// Tests the catalog's contents, search, filters and progress.

import { act, screen, waitFor, within } from "@testing-library/react";
import { afterEach, expect, it } from "vitest";
import { saveCompletedLesson } from "../../../../../src/view/storage/completedLessons.ts";
import { saveSolvedPuzzle } from "../../../../../src/view/storage/solvedPuzzles.ts";
import { isLectureId } from "../../../../../src/view/store/lessons/lectureState.ts";
import { getNextLessonName } from "../../../../../src/view/ui/teaching/lessons/lessonNavigation.ts";
import { renderDialogs } from "../../../../support/renderDialogs.tsx";

afterEach(() => localStorage.clear());

/** Opens the catalog for a user who has finished one lesson and one puzzle. */
async function openCatalog(lesson = "one-write", guess = "two") {
  const app = await renderDialogs({ shows: "plain" });
  saveCompletedLesson(lesson, [guess]);
  saveSolvedPuzzle("one-cut", 1);
  await app.user.keyboard("l");
  const dialog = await screen.findByRole("dialog", { name: "Lessons" });
  await waitFor(() => expect(document.activeElement).toHaveTextContent(/^Start$/));
  const listTitles = () => [...dialog.querySelectorAll("li h4")].map(({ textContent }) => textContent);
  return { ...app, catalog: within(dialog), listTitles };
}

it("shows progress, suggests the next lesson, and filters by part and tab", async () => {
  const { user, catalog, listTitles } = await openCatalog();
  expect(catalog.getByLabelText("Start: Write latency")).toHaveFocus();
  expect(catalog.getAllByText("done").map((mark) => mark.closest("li")?.textContent)).toEqual([
    expect.stringMatching(/Write quorums.*You answered: two/),
    expect.stringMatching(/^P2.*Solved in one move/),
  ]);
  expect(catalog.getByText("Replication basics")).toHaveTextContent("1 of 7");
  await user.click(catalog.getByText("Sharding"));
  await user.click(catalog.getByRole("tab", { name: "Puzzles 1" }));
  expect(listTitles()).toEqual(["Survive a zone outage"]);
});

it("follows a suggested lecture from any of its lessons, until a lesson is started on its own", async () => {
  const { user, store, catalog } = await openCatalog();
  await user.click(catalog.getByText("Suggested lectures"));
  const lessons = catalog.getByLabelText("Lessons of Introduction to replication");
  expect(lessons.parentElement).toHaveTextContent("45 min");
  await user.click(within(lessons).getByText("4. Replication lag"));
  await waitFor(() =>
    expect(store.getState()).toMatchObject({ scenario: { name: "six-seconds" }, loadingScenario: undefined }),
  );
  expect(getNextLessonName(store.getState())).toBe("cut-off-shop");
  await user.keyboard("l");
  await user.click(await screen.findByLabelText("Restart: Replication lag"));
  await waitFor(() => expect(store.getState().loadingScenario).toBeUndefined());
  expect(getNextLessonName(store.getState())).toBe("what-is-an-embedding");
});

it("restarts the timetable when the same lecture is started again", async () => {
  const { user, store, catalog } = await openCatalog();
  const id = "lecture-1";
  if (!isLectureId(id)) throw new Error("That should be an id.");
  const lecture = {
    id,
    isBlack: false,
    beganAt: 0,
    timedLesson: undefined,
    timetableStart: { began: 0, minute: 0 },
    votes: {},
  };
  act(() => store.patchState({ followedLecture: "quorums", lecture }));
  await user.click(catalog.getByText("Suggested lectures"));
  await user.click(catalog.getByLabelText("Start the lecture: Quorums"));
  await waitFor(() => expect(store.getState().loadingScenario).toBeUndefined());
  expect(store.getState().lecture).toEqual({ ...lecture, timetableStart: undefined });
});

it("searches and starts an entry from the keyboard", async () => {
  const { user, store, catalog, listTitles } = await openCatalog();
  await user.keyboard("p3x");
  expect(catalog.getByRole("status")).toHaveTextContent(/^No .* “p3x”/);
  await user.keyboard("{Backspace}");
  expect(listTitles()).toEqual(["Lose ten acknowledged writes"]);
  await user.keyboard("{ArrowDown}{Enter}");
  await waitFor(() => expect(store.getState().scenario?.name).toBe("lose-ten"));
});

it("says when a saved guess answers a question that the lesson no longer asks", async () => {
  const { catalog } = await openCatalog("index-rebuild", "after 0.1 s");
  expect(catalog.getByText(/In an earlier version, you answered: after 0.1 s/)).toBeInTheDocument();
});
