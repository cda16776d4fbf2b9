// Checks that in each sharding lesson the grid highlights the answer, but only after the vote.
import { act, screen, within } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import type { Micros } from "../../../../../../src/base/units.ts";
import { datasetByName } from "../../../../../../src/data/datasets/dataset.ts";
import { createLessonProgress } from "../../../../../../src/view/store/lessons/lessonProgress.ts";
import { loadBuiltInLesson } from "../../../../../../src/view/ui/teaching/lessons/builtInLessons.ts";
import { isLongSuite } from "../../../../../support/cases.ts";
import { mockDesktopViewport } from "../../../../../support/mockViewport.ts";
import { renderApp } from "../../../../../support/renderApp.tsx";
import { captureShardedFrame, createMonitoredShardedRun } from "../../../../../support/shardedClusters.ts";
import "../../../../../../src/view/ui/views/cluster/shards/ShardGrid.tsx";
import "../../../../../../src/view/ui/views/map/shardMap/ShardMap.tsx";

beforeEach(mockDesktopViewport);

/** Renders a lesson's run. Returns a function that seeks to a scene or its answer. */
async function opened(name: string) {
  const scenario = loadBuiltInLesson(name);
  if ("problem" in scenario) throw new Error(scenario.problem);
  const { lesson, inputs } = scenario;
  const { shards } = inputs.config;
  if (shards === undefined) throw new Error(`${name} has no shards.`);
  const instant = (time: Micros | object): Micros => {
    if (typeof time !== "number") throw new Error(`${name} waits for an event.`);
    return time;
  };
  const plan = lesson.scenes.map(({ at, ask }) => ({
    at: instant(at),
    answer: ask && { reveal: instant(ask.until), value: 0, curve: [], provided: [] },
  }));
  const run = createMonitoredShardedRun({ ...inputs.config, shards }, datasetByName("products"));
  const left = [...inputs.commands];
  const page = await renderApp({ frame: captureShardedFrame(run), shows: "plain" });
  return async (at: number, step: "said" | "asking" | "answered") => {
    const until = step === "answered" ? plan[at]?.answer?.reveal : plan[at]?.at;
    if (until === undefined || (step !== "said" && lesson.scenes[at]?.ask === undefined))
      throw new Error("The scene asks nothing.");
    for (const timed of left.splice(0, left.findLastIndex((one) => one.at <= until) + 1)) {
      run.runUntil(timed.at);
      run.command(timed.command);
    }
    run.runUntil(until);
    await page.emit({ ...captureShardedFrame(run), isPlaying: false });
    act(() =>
      page.store.patchState({
        scenario,
        lessonProgress: { ...createLessonProgress(lesson, plan), sceneIndex: at, step },
      }),
    );
  };
}

/** The grid's highlighted labels, each prefixed with its shard or machine. */
async function marks(): Promise<readonly string[]> {
  const table = await screen.findByRole("table", { name: /^Rows are shards/ });
  return [...table.querySelectorAll(".stale-value, .warning")].map((mark) => {
    const name = mark.closest(".shards-row, th[scope=col]")?.querySelector(".shards-name, strong");
    return `${name?.textContent} | ${mark.textContent}`;
  });
}

it("shows a search that waits for a crashed machine beside one that hedges", async () => {
  const show = await opened("one-dead-machine");
  await show(2, "asking");
  expect(await marks()).toEqual(["m4 | down"]);
  await show(2, "answered");
  expect(await marks()).toContainEqual(expect.stringMatching(/^[BCD] \| m4: no reply$/));
  await show(4, "asking");
  expect(await marks()).toEqual(["m4 | down", "Before: 2 s | 5 of 6 shards", expect.stringMatching(/m4: no reply$/)]);
  expect(screen.getByText("Now: ?")).toBeVisible();
  await show(4, "answered");
  expect(await marks()).toEqual(
    expect.arrayContaining([expect.stringMatching(/m4: no reply$/), expect.stringMatching(/m4, then m\d: \d\d ms$/)]),
  );
  expect(screen.getByText(/^6 of 6/)).toBeVisible();
});

it("marks the one shard whose writes are blocked", async () => {
  const show = await opened("one-leader-of-six");
  await show(2, "asking");
  expect(await marks()).toEqual(["m4 | dies"]);
  await show(2, "answered");
  expect(await marks()).toEqual(["m4 | down", "D | cannot write: no leader"]);
});

it.runIf(isLongSuite)("shows each machine's queue and the write throughput", async () => {
  const show = await opened("six-times-the-saves");
  await show(1, "asking");
  expect(await marks()).toEqual([]);
  await show(1, "answered");
  expect(await marks()).toEqual(
    ["m1", "m2", "m3"].map((name) => expect.stringMatching(`^${name} \\| \\d{2,} queued$`)),
  );
  expect(screen.getByText("acknowledged in the last second").parentElement).toHaveTextContent(/second2[5-9]\d$/);
  // Nine replicas have moved by now, but this scene is about throughput.
  await show(3, "said");
  expect(screen.getByRole("columnheader", { name: /^m6/ })).toHaveTextContent(/\d+% busy|\d+ queued/);
  expect(screen.queryByText(/^from m\d/)).toBeNull();
});

it("marks the two replicas that moved", async () => {
  const show = await opened("seventh-machine");
  await show(1, "asking");
  expect(await marks()).toEqual([]);
  await show(1, "answered");
  expect(await marks()).toEqual(["A | from m2", "E | from m1"]);
});

it("shows a search on the map that misses a neighbour in another shard", async () => {
  const show = await opened("nearest-shard");
  await show(1, "asking");
  const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
  expect(map.queryByText(/asked|queried|found/)).toBeNull();
  await show(1, "answered");
  expect(await map.findByText("Search: “birds in the garden”")).toBeVisible();
  expect(
    map.getByRole("heading", { name: /^One shard queried, four of five found. The other one is in/ }),
  ).toBeVisible();
  expect(map.getByText("near, but not queried")).toBeVisible();
  expect(map.getByText(/points can look closer than they are/)).toBeVisible();
  const key = within(map.getByRole("list", { name: "Shards on the map" }));
  expect(key.getAllByText("queried")).toHaveLength(1);
  await show(2, "said");
  expect(await map.findByRole("heading", { name: /^Two shards queried, all five found/ })).toBeVisible();
  expect(key.getAllByText("queried")).toHaveLength(2);
});

it("marks both blocked shards, including the one that still has a leader", async () => {
  const show = await opened("two-dead-machines");
  await show(1, "asking");
  expect(await marks()).toEqual(["m4 | dies", "m5 | dies"]);
  await show(1, "answered");
  const stuck = ["C", "D"].flatMap((shard) => [`${shard} | cannot write: 1 of 3 up`, `${shard} | alone`]);
  expect(await marks()).toEqual(["m4 | down", "m5 | down", ...stuck]);
  expect(screen.getByText("election")).toHaveAttribute("data-sign", "votes");
});
