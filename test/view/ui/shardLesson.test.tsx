// A lesson about a store of shards: its picture marks the machine that the words are about, answers no question, and leads back from a shard.
import { act, screen, waitFor, within } from "@testing-library/react";
import { beforeEach, expect, it } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds, ZERO } from "../../../src/base/units.ts";
import type { ShardsConfig } from "../../../src/model/protocol/shards.ts";
import { beginCourse, type CourseStep } from "../../../src/view/store/course.ts";
import { chapterLesson } from "../../../src/view/ui/course/chapters.ts";
import { whatIfWords } from "../../../src/view/ui/course/WhatIf.tsx";
import { faultTarget } from "../../../src/view/ui/course/whatIf.ts";
import { beOnDesk } from "../../support/phone.ts";
import { renderApp } from "../../support/renderApp.tsx";
import { pictureOfStore, storeConfig, watchedStore } from "../../support/stores.ts";
import { tinyDataset } from "../../support/tinyDataset.ts";
import "../../../src/view/ui/shards/ShardCustomer.tsx";
import "../../../src/view/ui/shards/ShardGrid.tsx";
import "../../../src/view/ui/shards/ShardSearch.tsx";
import "../../../src/view/ui/shards/ShardShop.tsx";
import "../../../src/view/ui/shards/ShardWords.tsx";
import "../../../src/view/ui/storeMap/StoreMap.tsx";

beforeEach(beOnDesk);

const grid = () => screen.findByRole("table", { name: /^A row is a shard/ });

/** The page with six shards, to which a seventh machine has just come. */
async function withSeventh(shards: Partial<ShardsConfig> = {}) {
  const run = watchedStore(storeConfig(1, shards), tinyDataset);
  run.runUntil(seconds(1));
  run.command({ kind: "addMachine" });
  const page = await renderApp({ frame: pictureOfStore(run), shows: "plain" });
  const play = (name: string, at: number, step: CourseStep) => {
    const lesson = chapterLesson(name);
    if ("problem" in lesson) throw new Error(lesson.problem);
    const { chapter } = lesson;
    const answer = { reveal: ZERO, value: 2, curve: [], provided: [] };
    const plan = chapter.scenes.map(({ ask }) => ({ at: ZERO, answer: ask && answer }));
    act(() => page.store.setState({ lesson, course: { ...beginCourse(chapter, plan), at, step } }));
  };
  return { ...page, run, play };
}

it("shows copies that move only once their question has its answer", async () => {
  const { play, store, user } = await withSeventh();
  const table = within(await grid());
  play("seventh-machine", 1, "asking");
  expect(table.queryByText(/^\d+ %$/)).toBeNull();
  await user.click(screen.getByRole("button", { name: "What if one joins?" }));
  expect(store.getState().supposed).toBeUndefined();
  expect(store.getState().notice?.text).toMatch(/^That would answer a question/);
  play("seventh-machine", 1, "answered");
  expect(table.getAllByText(/^\d+ %$/)).toHaveLength(2);
});

it("has a map of all shards only behind its last question, and never changes its run from there", async () => {
  const { play, store, session, user } = await withSeventh({ by: "nearness", nprobe: 1 });
  await grid();
  play("seventh-machine", 0, "said");
  // The text of the lesson comes late, and shows the stage when it comes.
  await waitFor(() => expect(document.documentElement).toHaveAttribute("data-lesson"));
  await user.keyboard("v");
  expect(store.getState()).toMatchObject({
    picture: "stage",
    notice: { text: expect.stringMatching(/^That would answer/) },
  });
  act(() => store.getState().showPicture("map"));
  const map = within(await screen.findByRole("region", { name: "Map of all shards" }));
  expect(map.getByRole("heading", { name: /^Each shard is a region/ })).toBeInTheDocument();
  play("seventh-machine", 1, "answered");
  expect(map.getByRole("heading", { name: /^One shard asked, / })).toBeVisible();
  await user.keyboard("5");
  expect(map.queryByText("Shards asked")).toBeNull();
  expect(map.queryByRole("textbox")).toBeNull();
  expect(session.commands).toEqual([]);
  await user.keyboard("v");
  expect(await grid()).toBeVisible();
});

it("marks the machine of a scene, and leads back from a shard", async () => {
  const { play, run, user, emit } = await withSeventh();
  const table = within(await grid());
  play("one-dead-machine", 3, "said");
  expect(table.getByRole("columnheader", { name: /^m4/ })).toHaveAttribute("data-looked");
  expect(table.getByRole("columnheader", { name: /^m3/ })).not.toHaveAttribute("data-looked");
  await user.click(table.getByRole("button", { name: "Shard D. Look inside" }));
  await emit(pictureOfStore(run, 3));
  await user.click(await screen.findByRole("button", { name: "Back to all shards" }));
  expect(await grid()).toBeVisible();
  expect(screen.queryByRole("button", { name: "Back to all shards" })).toBeNull();
});

it("strikes and names a machine in a free run, and tells of the store", async () => {
  const { store, user } = await withSeventh();
  await grid();
  expect(faultTarget(store.getState())).toEqual({ id: replicaId(1), name: "m1" });
  await user.keyboard("k");
  await waitFor(() => expect(store.getState().undoRuns).toHaveLength(1));
  expect(whatIfWords(store.getState()).title).toMatch(/copies move to m7/);
});

it("opens the search panel in a free run, where the lesson has the place of a customer's window", async () => {
  const { play, store, user } = await withSeventh();
  await grid();
  play("one-dead-machine", 0, "said");
  const { lesson, course } = store.getState();
  if (lesson === undefined || course === undefined) throw new Error("No lesson is played.");
  const free = { ...lesson, chapter: undefined, within: { lesson, left: course } };
  act(() => store.setState({ lesson: free, course: undefined }));
  await user.keyboard("/");
  expect(await screen.findByRole("textbox", { name: "Search products in words" })).toHaveFocus();
});
