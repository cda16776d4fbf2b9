// In the run of each lesson about shards, the picture marks what the answer names, and marks nothing of it before the vote.
import { act, screen, within } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import type { Micros } from "../../../src/base/units.ts";
import { datasetByName } from "../../../src/data/dataset.ts";
import { beginCourse } from "../../../src/view/store/course.ts";
import { chapterLesson } from "../../../src/view/ui/course/chapters.ts";
import { beOnDesk } from "../../support/phone.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { pictureOfStore, watchedStore } from "../../support/stores.ts";
import "../../../src/view/ui/shards/ShardGrid.tsx";
import "../../../src/view/ui/storeMap/StoreMap.tsx";
import { everyCase } from "../../support/cases.ts";

beforeEach(beOnDesk);

/** The page with a lesson's own run. `show` moves both to a stop, or to the answer of its question. */
async function opened(name: string) {
  const lesson = chapterLesson(name);
  if ("problem" in lesson) throw new Error(lesson.problem);
  const { chapter, inputs } = lesson;
  const { shards } = inputs.config;
  if (shards === undefined) throw new Error(`${name} has no shards.`);
  const instant = (time: Micros | object): Micros => {
    if (typeof time !== "number") throw new Error(`${name} waits for an event.`);
    return time;
  };
  const plan = chapter.scenes.map(({ at, ask }) => ({
    at: instant(at),
    answer: ask && { reveal: instant(ask.until), value: 0, curve: [], provided: [] },
  }));
  const run = watchedStore({ ...inputs.config, shards }, datasetByName("products"));
  const left = [...inputs.commands];
  const page = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
  return async (at: number, step: "said" | "asking" | "answered") => {
    const until = step === "answered" ? plan[at]?.answer?.reveal : plan[at]?.at;
    if (until === undefined || (step !== "said" && chapter.scenes[at]?.ask === undefined))
      throw new Error("The scene asks nothing.");
    for (const timed of left.splice(0, left.findLastIndex((one) => one.at <= until) + 1)) {
      run.runUntil(timed.at);
      run.command(timed.command);
    }
    run.runUntil(until);
    await page.emit({ ...pictureOfStore(run), playing: false });
    act(() => page.store.setState({ lesson, course: { ...beginCourse(chapter, plan), at, step } }));
  };
}

/** The words that stand out in the table, each behind the name of its shard or machine. */
async function marks(): Promise<readonly string[]> {
  const table = await screen.findByRole("table", { name: /^A row is a shard/ });
  return [...table.querySelectorAll(".flagged, .late")].map((mark) => {
    const name = mark.closest(".shards-row, th[scope=col]")?.querySelector(".shards-name, strong");
    return `${name?.textContent} | ${mark.textContent}`;
  });
}

it.runIf(everyCase)(
  "shows a search that waits for a dead machine, and beside it one that asks a second copy",
  async () => {
    const show = await opened("one-dead-machine");
    await show(2, "asking");
    expect(await marks()).toEqual(["m4 | down"]);
    await show(2, "answered");
    expect(await marks()).toContainEqual(expect.stringMatching(/^[BCD] \| m4 silent$/));
    await show(4, "asking");
    expect(await marks()).toEqual(["m4 | down", "Before: 2.0 s | 5 of 6 shards", expect.stringMatching(/m4 silent$/)]);
    expect(screen.getByText("Now: ?")).toBeVisible();
    await show(4, "answered");
    expect(await marks()).toEqual(
      expect.arrayContaining([expect.stringMatching(/m4 silent$/), expect.stringMatching(/m4, then m\d \d\d ms$/)]),
    );
    expect(screen.getByText(/^6 of 6/)).toBeVisible();
  },
);

it.runIf(everyCase)("marks the one shard whose saves wait", async () => {
  const show = await opened("one-leader-of-six");
  await show(2, "asking");
  expect(await marks()).toEqual(["m4 | dies"]);
  await show(2, "answered");
  expect(await marks()).toEqual(["m4 | down", "D | cannot save: no leader"]);
});

it.runIf(everyCase)(
  "shows the messages that wait in front of each machine, and the saves of the last second",
  async () => {
    const show = await opened("six-times-the-saves");
    await show(1, "asking");
    expect(await marks()).toEqual([]);
    await show(1, "answered");
    expect(await marks()).toEqual(
      ["m1", "m2", "m3"].map((name) => expect.stringMatching(`^${name} \\| \\d{2,} wait$`)),
    );
    expect(screen.getByText("saved in the last second").parentElement).toHaveTextContent(/second2[5-9]\d$/);
    // Nine copies have moved by then, but the scene is about the saves.
    await show(3, "said");
    expect(screen.getByRole("columnheader", { name: /^m6/ })).toHaveTextContent(/\d+ % busy|\d+ wait/);
    expect(screen.queryByText(/^from m\d/)).toBeNull();
  },
);

it("marks the two copies that have moved", async () => {
  const show = await opened("seventh-machine");
  await show(1, "asking");
  expect(await marks()).toEqual([]);
  await show(1, "answered");
  expect(await marks()).toEqual(["A | from m2", "E | from m1"]);
});

it("shows a search on the map, with a neighbour behind the border", async () => {
  const show = await opened("nearest-shard");
  await show(1, "asking");
  const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
  expect(map.queryByText(/asked|found/)).toBeNull();
  await show(1, "answered");
  expect(await map.findByText("One search: “birds in the garden”")).toBeVisible();
  expect(map.getByRole("heading", { name: /^One shard asked, four of five found. The other one lives/ })).toBeVisible();
  expect(map.getByText("near, and not asked")).toBeVisible();
  expect(map.getByText(/dots can look nearer than they are/)).toBeVisible();
  const key = within(map.getByRole("list", { name: "Shards on the map" }));
  expect(key.getAllByText("asked")).toHaveLength(1);
  await show(2, "said");
  expect(await map.findByRole("heading", { name: /^Two shards asked, all five found/ })).toBeVisible();
  expect(key.getAllByText("asked")).toHaveLength(2);
});

it("marks both shards that cannot save, the one that has a leader too", async () => {
  const show = await opened("two-dead-machines");
  await show(1, "asking");
  expect(await marks()).toEqual(["m4 | dies", "m5 | dies"]);
  await show(1, "answered");
  const stuck = ["C", "D"].flatMap((shard) => [`${shard} | cannot save: 1 of 3`, `${shard} | alone`]);
  expect(await marks()).toEqual(["m4 | down", "m5 | down", ...stuck]);
  expect(screen.getByText("election")).toHaveAttribute("data-sign", "votes");
});
