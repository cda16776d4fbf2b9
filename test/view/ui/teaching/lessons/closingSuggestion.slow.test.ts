// Checks that the run accepts every command of a lesson's closing "To try" suggestion.
import { expect, it, onTestFinished, vi } from "vitest";
import { isReplica } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { lessonNames } from "../../../../../src/data/lessons/catalog.ts";
import { playLesson, syncLessonWithRun } from "../../../../../src/view/controllers/lessons/lessonPlayback.ts";
import { selectLessonProgress } from "../../../../../src/view/store/lessons/lessonProgress.ts";
import { isShardOverview } from "../../../../../src/view/store/shards/shardSelection.ts";
import {
  getFaultTarget,
  SANDBOX_ACTIONS,
  tryLessonSuggestion,
} from "../../../../../src/view/ui/teaching/lessons/sandbox.ts";
import { isLongSuite } from "../../../../support/cases.ts";
import { createHeadlessPage } from "../../../../support/headlessPage.ts";
import { initialLessonProgress, lessonNamed } from "../../../../support/lessonStops.ts";

/** Clicks the suggestion, pauses, and returns the commands that the run accepted. */
async function trySuggestion(name: string) {
  const [page, scenario] = [await createHeadlessPage(), lessonNamed(name)];
  const begun = await initialLessonProgress(scenario);
  onTestFinished(syncLessonWithRun(page));
  await playLesson(page, scenario, { ...begun, sceneIndex: begun.plan.length - 1, step: "over" });
  await vi.waitFor(() => expect(selectLessonProgress(page.store.getState())?.step).toBe("over"));
  await tryLessonSuggestion(page);
  await page.session.pause();
  const { inputs } = await page.session.inputs();
  return { page, taken: inputs.commands.filter(({ script }) => script !== true) };
}

/** One suggestion starts at the end of its lesson, and the other uses a command for sharded clusters. */
const QUICK_CASES = ["never-starts", "again/one-dead-machine"];
const all = lessonNames.flatMap((name) => [name, `again/${name}`]);
const stepOf = (name: string) => lessonNamed(name).lesson.metadata.firstStep ?? [];
const lessons = isLongSuite ? all.filter((name) => stepOf(name).length > 0) : QUICK_CASES;

it.each(lessons)("accepts the commands suggested at the end of %s", async (name) => {
  const { page, taken } = await trySuggestion(name);
  expect(taken.length, page.store.getState().notice?.text).toBeGreaterThanOrEqual(stepOf(name).length);
  expect(selectLessonProgress(page.store.getState())).toBeUndefined();
});

it("a fifth replica keeps every write succeeding after the second crash", async () => {
  const { session } = (await trySuggestion("one-more-replica")).page;
  await session.seek(seconds(12));
  expect((await session.pull()).requests.writes).toMatchObject({ requests: 44, succeeded: 44 });
});

it.each(["with", "without"])("D isolates exactly one machine of a sharded cluster %s a lesson", async (lesson) => {
  const { page } = await trySuggestion("again/one-dead-machine");
  if (lesson === "without") page.store.patchState({ scenario: undefined });
  // Earlier frames belong to the default run, where D would isolate a replica.
  const struck = await vi.waitUntil(
    () => isShardOverview(page.store.getState()) && getFaultTarget(page.store.getState()),
  );
  await SANDBOX_ACTIONS.d(page);
  const { command } = (await page.session.inputs()).inputs.commands.at(-1) ?? {};
  // The machines that no group names stay together.
  const named = command?.kind === "partition" && command.groups.map((group) => group.filter(isReplica));
  expect(named).toEqual([[struck.id]]);
});
