// In lessons, puzzles and shards, inputs that wait in the queue mean what they would mean one by one.

import { expect, it, onTestFinished } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { lessonNames } from "../../../../src/data/lessons/catalog.ts";
import { createKillCommand } from "../../../../src/model/protocol/commands.ts";
import { dispatchCommand } from "../../../../src/view/controllers/dispatchCommand.ts";
import { intention } from "../../../../src/view/controllers/intentions/intention.ts";
import { goToNextLessonStep, syncLessonWithRun } from "../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { startRushHour } from "../../../../src/view/controllers/overload/rushHour.ts";
import {
  leaveLessons,
  restartRun,
  startDefaultRun,
  startLesson,
  undoRun,
} from "../../../../src/view/controllers/runLifecycle.ts";
import { toggleSharding } from "../../../../src/view/controllers/shards/shardSettings.ts";
import { pauseRun, playRun } from "../../../../src/view/controllers/timeline/playback.ts";
import { runFor } from "../../../../src/view/controllers/timeline/seek.ts";
import { showShard } from "../../../../src/view/controllers/viewNavigation.ts";
import { openLessonByName } from "../../../../src/view/ui/teaching/lessons/lessonNavigation.ts";
import { handleSandboxKey } from "../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { loadBuiltInPuzzle } from "../../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../support/headlessPage.ts";

type Input = (page: HeadlessPage) => unknown;

/** Resolves to the state once all earlier intentions have ended. */
const settle = intention(async ({ session, store }) => {
  const { virtualNow, isPlaying, lessonProgress, scenario, undoRuns } = store.getState();
  const moves = (await session.inputs()).inputs.commands.filter(({ script }) => !script).map(({ command }) => command);
  const scene = scenario && [lessonProgress?.sceneIndex, lessonProgress?.step];
  return { virtualNow, isPlaying, moves, scene, undoCount: undoRuns.length };
});

async function perform(prepare: Input, inputs: readonly Input[], isPatient: boolean) {
  const page = await createHeadlessPage();
  await prepare(page);
  void settle(page);
  for (const input of inputs) {
    if (isPatient) await settle(page);
    void input(page);
  }
  return assertDefined(await settle(page), "the state");
}

async function performQuickly(prepare: Input, ...inputs: readonly Input[]) {
  const result = await perform(prepare, inputs, false);
  expect(result).toEqual(await perform(prepare, inputs, true));
  return result;
}

async function openFirstLesson(page: HeadlessPage) {
  await openLessonByName(page, lessonNames[0]);
  onTestFinished(syncLessonWithRun(page));
}

const key = (name: string) => (page: HeadlessPage) => expect(handleSandboxKey(page, name)).toBe(true);
const killFirst: Input = (page) => dispatchCommand(page, createKillCommand(replicaId(1)));

it("kills the machine of the shard that was shown at the click", async () => {
  const openShard: Input = (page) => Promise.all([toggleSharding(page), showShard(page, 1)]);
  const { moves } = await performQuickly(openShard, killFirst, (page) => showShard(page, undefined));
  expect(moves).toMatchObject([{ replicaId: 2 }]);
});

it("gives the keys after X their meaning in the sandbox", async () => {
  const { moves } = await performQuickly(openFirstLesson, key("x"), key("c"), key("d"));
  expect(moves).toMatchObject([{ kind: "setMode" }, { kind: "partition" }]);
});

it("counts every press of Next in a lesson", async () => {
  const { scene } = await performQuickly(openFirstLesson, goToNextLessonStep, goToNextLessonStep, goToNextLessonStep);
  expect(scene).toEqual([1, "asking"]);
});

it("lets K kill after a lesson is left, and leaves the lesson only once", async () => {
  const { moves } = await perform(openFirstLesson, [leaveLessons, key("k"), leaveLessons], false);
  expect(moves).toHaveLength(1);
});

it("stops at the end of a puzzle that was just restarted", async () => {
  const puzzle = assertDefined(loadBuiltInPuzzle("two-leaders"), "a puzzle");
  const openPuzzle: Input = (page) => startLesson(page, puzzle);
  const { virtualNow } = await performQuickly(openPuzzle, restartRun, (page) => runFor(page, seconds(600)));
  expect(virtualNow).toBe(puzzle.puzzle.until);
});

it("keeps the user's pause through Undo and an example run", async () => {
  expect(await perform(playRun, [startDefaultRun, pauseRun, undoRun], false)).toMatchObject({ isPlaying: false });
  expect(await perform(pauseRun, [startRushHour], false)).toMatchObject({ isPlaying: false });
});
