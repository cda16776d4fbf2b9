// Tests the app as embedded in an iframe.

import { act, screen, waitFor } from "@testing-library/react";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { seconds, ZERO } from "../../../../../src/base/units.ts";
import { openSearch } from "../../../../../src/view/controllers/search/search.ts";
import { createLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { toEmbedUrl, toFullPageUrl } from "../../../../../src/view/ui/shared/browser/embedUrl.ts";
import { loadBuiltInLesson } from "../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { aFrame } from "../../../../support/frames.ts";
import { renderApp } from "../../../../support/renderApp.tsx";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  shardedTestConfig,
} from "../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../support/tinyDataset.ts";

const before = location.href;
beforeEach(() => history.replaceState(null, "", "?embed=1&scenario=two-am&seed=7#run=1.abc"));
afterEach(() => history.replaceState(null, "", before));

describe("the embedded app", () => {
  it("shows the stage, a headline, a play button and a link to the full app", async () => {
    const { user, session } = await renderApp({ frame: aFrame({ isPlaying: true }) });
    await user.click(await screen.findByRole("button", { name: "Pause" }));
    expect(session.frame.isPlaying).toBe(false);
    expect(screen.getByRole("region", { name: "Stage" })).toBeVisible();
    expect(screen.getAllByRole("heading", { level: 2 })).toHaveLength(1);
    expect(screen.queryByRole("region", { name: / panel$/ })).toBeNull();
    const whole = screen.getByRole("link", { name: /^Open full page/ });
    expect(whole.getAttribute("href")).toMatch(/\?scenario=two-am&seed=7#run=1\.abc$/);
    expect(whole.getAttribute("target")).toBe("_blank");
  });

  it("shows a sharded cluster and its story", async () => {
    const run = createMonitoredShardedRun(shardedTestConfig(1), tinyDataset);
    run.runUntil(seconds(1));
    await renderApp({ frame: captureShardedFrame(run) });
    expect(await screen.findByRole("table", { name: /^Rows are shards/ })).toBeVisible();
    expect(
      await screen.findByRole("heading", { name: "The data is split into six shards on six machines." }),
    ).toBeVisible();
  });

  it("handles keys only after a click, and until it loses the focus", async () => {
    const { user, session } = await renderApp({ frame: aFrame({ isPlaying: true }) });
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

  it("shows whether a guess was right", async () => {
    const { store } = await renderApp({ frame: aFrame() });
    const scenario = loadBuiltInLesson("who-leads");
    if ("problem" in scenario) throw new Error(scenario.problem);
    const { lesson } = scenario;
    const at = lesson.scenes.findIndex(({ ask }) => ask !== undefined);
    const answer = { reveal: ZERO, value: 3, curve: [], provided: [] };
    const begun = createLessonProgress(
      lesson,
      lesson.scenes.map(() => ({ at: ZERO, answer })),
    );
    const answered = (guess: number) => ({
      ...begun,
      sceneIndex: at,
      step: "answered" as const,
      guesses: begun.guesses.map(() => guess),
    });
    act(() => store.patchState({ scenario, lessonProgress: answered(2) }));
    expect(await screen.findByText("r2", { exact: false, selector: "[data-yours]" })).toHaveTextContent(
      "Your guess: r2",
    );
    act(() => store.patchState({ lessonProgress: answered(3) }));
    expect(await screen.findByText("r3", { exact: false, selector: "[data-right]" })).toHaveTextContent(
      "Your guess: r3",
    );
  });

  it("shows the map for a lesson that is played on it, and the stage for the others", async () => {
    const { store } = await renderApp({ frame: aFrame(), shows: "plain" });
    await screen.findByRole("heading", { level: 2 });
    const open = (name: string) => {
      const scenario = loadBuiltInLesson(name);
      if ("problem" in scenario) throw new Error(scenario.problem);
      const { lesson } = scenario;
      const plan = lesson.scenes.map(() => ({ at: ZERO, answer: undefined }));
      act(() => store.patchState({ scenario, lessonProgress: createLessonProgress(lesson, plan) }));
    };
    open("what-is-an-embedding");
    expect(await screen.findByRole("region", { name: "Embedding map" })).toBeVisible();
    open("one-write");
    expect(await screen.findByRole("region", { name: "Stage" })).toBeVisible();
    expect(store.getState().notice?.text).toBeUndefined();
  });

  it("points to the full app when a panel is requested", async () => {
    const { store } = await renderApp({ frame: aFrame() });
    await screen.findByRole("heading", { level: 2 });
    void openSearch({ store });
    expect(await screen.findByText(/“Open full page” to see it/)).toBeVisible();
    expect(store.getState().panelMode).toBe("closed");
  });
});

describe("embed URLs", () => {
  it("convert to and from full-page URLs", () => {
    const whole = "https://example.org/r/?lesson=who-leads#run=1.abc";
    expect(toEmbedUrl(whole)).toBe("https://example.org/r/?lesson=who-leads&embed=1#run=1.abc");
    expect(toFullPageUrl(toEmbedUrl(whole))).toBe(whole);
    expect(toFullPageUrl("https://example.org/?embed=1")).toBe("https://example.org/");
  });
});
