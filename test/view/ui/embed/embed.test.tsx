// The page as a frame: what is there, and what leads out of it.
import { act, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { seconds, ZERO } from "../../../../src/base/units.ts";
import { beginCourse } from "../../../../src/view/store/course.ts";
import { chapterLesson } from "../../../../src/view/ui/course/chapters.ts";
import { frameAddress, wholeAddress } from "../../../../src/view/ui/framed.ts";
import { aFrame } from "../../../support/frames.ts";
import { renderApp } from "../../../support/renderApp.tsx";
import { pictureOfStore, storeConfig, watchedStore } from "../../../support/stores.ts";
import { tinyDataset } from "../../../support/tinyDataset.ts";

const before = location.href;
beforeEach(() => history.replaceState(null, "", "?embed=1&scenario=two-am&seed=7#run=1.abc"));
afterEach(() => history.replaceState(null, "", before));

describe("the page in a frame", () => {
  it("has the stage, one sentence, play, and the same run whole in a tab of its own", async () => {
    const { user, session } = await renderApp({ frame: aFrame({ playing: true }) });
    await user.click(await screen.findByRole("button", { name: "Pause" }));
    expect(session.frame.playing).toBe(false);
    expect(screen.getByRole("region", { name: "Stage" })).toBeVisible();
    expect(screen.getAllByRole("heading", { level: 2 })).toHaveLength(1);
    expect(screen.queryByRole("tab")).toBeNull();
    const whole = screen.getByRole("link", { name: /^Open it whole/ });
    expect(whole.getAttribute("href")).toMatch(/\?scenario=two-am&seed=7#run=1\.abc$/);
    expect(whole.getAttribute("target")).toBe("_blank");
  });

  it("has all shards of a store, and its story", async () => {
    const run = watchedStore(storeConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    await renderApp({ frame: pictureOfStore(run) });
    expect(await screen.findByRole("table", { name: /^A row is a shard/ })).toBeVisible();
    expect(await screen.findByRole("heading", { name: "Six shards on six machines make one store." })).toBeVisible();
  });

  it("takes keys after a click, and until the focus leaves it", async () => {
    const { user, session } = await renderApp({ frame: aFrame({ playing: true }) });
    const sentence = await screen.findByRole("heading", { level: 2 });
    await user.keyboard("k");
    expect(session.commands).toEqual([]);
    await user.click(sentence);
    await user.keyboard("k");
    await waitFor(() => expect(session.commands).toHaveLength(1));
    window.dispatchEvent(new Event("blur"));
    await user.keyboard("k");
    expect(session.commands).toHaveLength(1);
  });

  it("says how a guess did", async () => {
    const { store } = await renderApp({ frame: aFrame() });
    const lesson = chapterLesson("who-leads");
    if ("problem" in lesson) throw new Error(lesson.problem);
    const { chapter } = lesson;
    const at = chapter.scenes.findIndex(({ ask }) => ask !== undefined);
    const answer = { reveal: ZERO, value: 3, curve: [], provided: [] };
    const begun = beginCourse(
      chapter,
      chapter.scenes.map(() => ({ at: ZERO, answer })),
    );
    const answered = (guess: number) => ({
      ...begun,
      at,
      step: "answered" as const,
      guesses: begun.guesses.map(() => guess),
    });
    act(() => store.setState({ lesson, course: answered(2) }));
    expect(await screen.findByText("r2", { exact: false, selector: "[data-yours]" })).toHaveTextContent(
      "r2, your guess",
    );
    act(() => store.setState({ course: answered(3) }));
    expect(await screen.findByText("r3", { exact: false, selector: "[data-right]" })).toHaveTextContent(
      "r3, your guess",
    );
  });

  it("shows the map for a lesson that is played on it, and the stage for the others", async () => {
    const { store } = await renderApp({ frame: aFrame(), shows: "plain" });
    await screen.findByRole("heading", { level: 2 });
    const open = (name: string) => {
      const lesson = chapterLesson(name);
      if ("problem" in lesson) throw new Error(lesson.problem);
      const { chapter } = lesson;
      const plan = chapter.scenes.map(() => ({ at: ZERO, answer: undefined }));
      act(() => store.setState({ lesson, course: beginCourse(chapter, plan) }));
    };
    open("what-is-an-embedding");
    expect(await screen.findByRole("region", { name: "Map of what the replicas hold" })).toBeVisible();
    open("one-write");
    expect(await screen.findByRole("region", { name: "Stage" })).toBeVisible();
    expect(store.getState().notice?.text).toBeUndefined();
  });

  it("says where a panel is that it has no room for", async () => {
    const { store } = await renderApp({ frame: aFrame() });
    await screen.findByRole("heading", { level: 2 });
    store.getState().focusSearch();
    expect(await screen.findByText(/“Open it whole” shows the page that has it/)).toBeVisible();
    expect(store.getState().sheetOpen).toBe(false);
  });
});

describe("the two addresses of a run", () => {
  it("lead to each other", () => {
    const whole = "https://example.org/r/?lesson=who-leads#run=1.abc";
    expect(frameAddress(whole)).toBe("https://example.org/r/?lesson=who-leads&embed=1#run=1.abc");
    expect(wholeAddress(frameAddress(whole))).toBe(whole);
    expect(wholeAddress("https://example.org/?embed=1")).toBe("https://example.org/");
  });
});
