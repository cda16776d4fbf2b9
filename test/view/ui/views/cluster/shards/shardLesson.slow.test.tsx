// Tests the shard grid during a lesson: highlighting, hiding answers and navigation.
import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { replicaId } from "../../../../../../src/base/ids.ts";
import { seconds, ZERO } from "../../../../../../src/base/units.ts";
import type { ShardsConfig } from "../../../../../../src/model/protocol/shards/shards.ts";
import { createLessonProgress, type LessonPhase } from "../../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { describeSandbox } from "../../../../../../src/view/ui/teaching/lessons/SandboxPanel.tsx";
import { getFaultTarget } from "../../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";
import {
  captureShardedFrame,
  createMonitoredShardedRun,
  shardedTestConfig,
} from "../../../../../support/shardedClusters.ts";
import { tinyDataset } from "../../../../../support/tinyDataset.ts";
import "../../../../../../src/view/ui/views/cluster/shards/ShardGrid.tsx";
import "../../../../../../src/view/ui/shell/panels/search/ShardSearch.tsx";
import "../../../../../../src/view/ui/shell/panels/search/RecentShardSearches.tsx";
import "../../../../../../src/view/ui/views/cluster/shards/ShardNarration.tsx";
import "../../../../../../src/view/ui/views/map/shardMap/ShardMap.tsx";

beforeEach(mockDesktopViewport);

const grid = () => screen.findByRole("table", { name: /^Rows are shards/ });

/** Renders six shards just after a seventh machine has joined. */
async function withSeventh(shards: Partial<ShardsConfig> = {}) {
  const run = createMonitoredShardedRun(shardedTestConfig(1, shards), tinyDataset);
  run.runUntil(seconds(1));
  run.command({ kind: "addMachine" });
  const page = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
  const play = (name: string, at: number, step: LessonPhase) => {
    const scenario = loadBuiltInLesson(name);
    if ("problem" in scenario) throw new Error(scenario.problem);
    const { lesson } = scenario;
    const answer = { reveal: ZERO, value: 2, curve: [], provided: [] };
    const plan = lesson.scenes.map(({ ask }) => ({ at: ZERO, answer: ask && answer }));
    act(() =>
      page.store.patchState({
        scenario,
        lessonProgress: { ...createLessonProgress(lesson, plan), sceneIndex: at, step },
      }),
    );
  };
  return { ...page, run, play };
}

it("hides replica moves until the question is answered", async () => {
  const { play, store, user } = await withSeventh();
  const table = within(await grid());
  play("seventh-machine", 1, "asking");
  expect(table.queryByText(/^\d+%$/)).toBeNull();
  await user.click(screen.getByRole("button", { name: "What if one joins?" }));
  expect(store.getState().previewedChange).toBeUndefined();
  expect(store.getState().notice?.text).toMatch(/^That would give away an answer/);
  play("seventh-machine", 1, "answered");
  expect(table.getAllByText(/^\d+%$/)).toHaveLength(2);
});

it("blocks the shard map until the last question is answered, and keeps it read-only", async () => {
  const { play, store, session, user } = await withSeventh({ by: "nearness", nprobe: 1 });
  await grid();
  play("seventh-machine", 0, "said");
  // Wait for the lesson panel to load, because it resets the view to the stage.
  await waitFor(() => expect(document.documentElement).toHaveAttribute("data-lesson"));
  await user.keyboard("v");
  expect(store.getState()).toMatchObject({
    view: "stage",
    notice: { text: expect.stringMatching(/^That would give away an answer/) },
  });
  act(() => store.getState().openView("map"));
  const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
  expect(map.getByRole("heading", { name: /^Each shard covers one area/ })).toBeInTheDocument();
  play("seventh-machine", 1, "answered");
  expect(map.getByRole("heading", { name: /^One shard queried, / })).toBeVisible();
  await user.keyboard("5");
  expect(map.queryByText("Shards queried")).toBeNull();
  expect(map.queryByRole("textbox")).toBeNull();
  expect(session.commands).toEqual([]);
  await user.keyboard("v");
  expect(await grid()).toBeVisible();
});

it("highlights the scene's machine, and offers a way back from a single shard", async () => {
  const { play, run, user, emit } = await withSeventh();
  const table = within(await grid());
  play("one-dead-machine", 3, "said");
  expect(table.getByRole("columnheader", { name: /^m4/ })).toHaveAttribute("data-looked");
  expect(table.getByRole("columnheader", { name: /^m3/ })).not.toHaveAttribute("data-looked");
  await user.click(table.getByRole("button", { name: "Open shard D" }));
  await emit(captureShardedFrame(run, 3));
  await user.click(await screen.findByRole("button", { name: "Back to all shards" }));
  expect(await grid()).toBeVisible();
  expect(screen.queryByRole("button", { name: "Back to all shards" })).toBeNull();
});

it("targets machines and narrates the whole cluster during free exploration", async () => {
  const { store, user } = await withSeventh();
  await grid();
  expect(getFaultTarget(store.getState())).toEqual({ id: replicaId(1), name: "m1" });
  await user.keyboard("k");
  await waitFor(() => expect(store.getState().undoRuns).toHaveLength(1));
  expect(describeSandbox(store.getState()).title).toMatch(/replicas move to m7/);
});

it("opens the search panel during free exploration", async () => {
  const { play, store, user } = await withSeventh();
  await grid();
  play("one-dead-machine", 0, "said");
  const { scenario, lessonProgress } = store.getState();
  if (scenario === undefined || lessonProgress === undefined) throw new Error("No lesson is played.");
  const free = { ...scenario, lesson: undefined, suspendedLesson: { scenario, progress: lessonProgress } };
  act(() => store.patchState({ scenario: free, lessonProgress: undefined }));
  await user.keyboard("/");
  expect(await screen.findByRole("textbox", { name: "Search products" })).toHaveFocus();
});
