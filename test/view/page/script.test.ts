// The story of a lesson on the page: it goes on when a person acts, that is told once, and a person can end it.
import { describe, expect, it, vi } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { builtIn } from "../../../src/data/scenarios/lessons.ts";
import { endScript, restartRun, startLesson, undoRun } from "../../../src/view/page/runChanges.ts";
import { tryCommand } from "../../../src/view/page/tryCommand.ts";
import { actionById } from "../../../src/view/ui/actions.ts";
import { lessonOf } from "../../../src/view/ui/lessons.ts";
import { everyCase } from "../../support/cases.ts";
import { pictureLessPage } from "../../support/pictureLessPage.ts";

const quorum = { kind: "setMode", mode: "quorum" } as const;

/** “2 AM”, standing before anything has happened. */
async function aLesson() {
  const page = await pictureLessPage();
  const found = builtIn("two-am");
  if (!found.ok) throw new Error(found.problem);
  await startLesson(page, lessonOf(found.value));
  await page.session.pause();
  await page.session.seek(seconds(6.5));
  await vi.waitFor(() => expect(page.store.getState().travelled.scriptEnd).toBe(seconds(20)));
  return { ...page, script: found.value.inputs.commands };
}

describe("the story of a lesson", () => {
  it("is to come after a person has acted, which is told once", async () => {
    const page = await aLesson();
    await tryCommand(page, quorum);
    expect(page.store.getState().notice).toMatchObject({ text: "The story goes on.", offers: "endScript" });
    expect((await page.session.inputs()).inputs.commands.slice(1)).toEqual(page.script);
    page.store.getState().dismissNotice();
    await tryCommand(page, { kind: "crash", replicaId: replicaId(3) });
    expect(page.store.getState().notice).toBeUndefined();
  });

  it("ends when a person goes on without it; undo and its branch bring it back", async () => {
    const page = await aLesson();
    expect(actionById("endScript")?.isAllowed(page.store.getState())).toBe(true);
    await endScript(page);
    expect((await page.session.inputs()).inputs.commands).toEqual([]);
    expect(page.store.getState().branches).toMatchObject([{ inputs: { commands: page.script } }]);
    await vi.waitFor(() => expect(actionById("endScript")?.isAllowed(page.store.getState())).toBe(false));
    await undoRun(page);
    expect((await page.session.inputs()).inputs.commands).toEqual(page.script);
  });

  it.runIf(everyCase)("is whole again when the run is restarted, as that of a link is", async () => {
    const page = await aLesson();
    page.store.setState({ lesson: undefined });
    await tryCommand(page, quorum);
    await restartRun(page);
    expect((await page.session.inputs()).inputs.commands).toEqual(page.script);
  });
});
