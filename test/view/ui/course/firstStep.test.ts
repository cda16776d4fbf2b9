// The sentence to try at the end of a chapter is a button. The run that it begins has to take each of its commands.
import { expect, it, onTestFinished, vi } from "vitest";
import { isReplica } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { chapterNames } from "../../../../src/data/course/course.ts";
import { stateNow } from "../../../../src/view/page/giveCommand.ts";
import { playOf } from "../../../../src/view/store/course.ts";
import { showsShards } from "../../../../src/view/store/shownShard.ts";
import { followRun, startChapter } from "../../../../src/view/ui/course/playing.ts";
import { faultTarget, tryInRun, WHAT_IF_ACTIONS } from "../../../../src/view/ui/course/whatIf.ts";
import { everyCase } from "../../../support/cases.ts";
import { begunChapter, lessonNamed } from "../../../support/lessonStops.ts";
import { pictureLessPage } from "../../../support/pictureLessPage.ts";

/** The paused page after a press on the sentence to try, and the commands of that press which the run has taken. */
async function pressed(name: string) {
  const [page, lesson] = [await pictureLessPage(), lessonNamed(name)];
  const begun = await begunChapter(lesson);
  onTestFinished(followRun(page));
  await startChapter(page, lesson, { ...begun, at: begun.plan.length - 1, step: "over" });
  await vi.waitFor(() => expect(playOf(page.store.getState())?.step).toBe("over"));
  await tryInRun(page);
  await page.session.pause();
  const { inputs } = await page.session.inputs();
  return { page, taken: inputs.commands.filter(({ script }) => script !== true) };
}

/** One of these begins at the end of its lesson, and the other has a command that only a store of shards knows. */
const WITH_EVERY_COMMIT = ["never-starts", "again/one-dead-machine"];
const all = chapterNames.flatMap((name) => [name, `again/${name}`]);
const stepOf = (name: string) => lessonNamed(name).chapter.facts.firstStep ?? [];
const lessons = everyCase ? all.filter((name) => stepOf(name).length > 0) : WITH_EVERY_COMMIT;

it.each(lessons)("the run of %s takes the first step of what to try", async (name) => {
  const { page, taken } = await pressed(name);
  expect(taken.length, page.store.getState().notice?.text).toBeGreaterThanOrEqual(stepOf(name).length);
  expect(playOf(page.store.getState())).toBeUndefined();
});

it("a fifth server keeps all orders going after the second death", async () => {
  const { session } = (await pressed("one-more-replica")).page;
  await session.seek(seconds(12));
  expect((await session.pull()).counters).toMatchObject({ writesAttempted: 44, writesAcknowledged: 44 });
});

it.each(["with", "without"])("D cuts one machine off a store %s a lesson, and no other", async (lesson) => {
  const { page } = await pressed("again/one-dead-machine");
  if (lesson === "without") page.store.setState({ lesson: undefined });
  // The frames before are those of the usual run, in which D would cut a replica off.
  const struck = await vi.waitUntil(() => showsShards(stateNow(page)) && faultTarget(stateNow(page)));
  await WHAT_IF_ACTIONS.d(page);
  const { command } = (await page.session.inputs()).inputs.commands.at(-1) ?? {};
  // The machines that no group names stay together.
  const named = command?.kind === "partition" && command.groups.map((group) => group.filter(isReplica));
  expect(named).toEqual([[struck.id]]);
});
