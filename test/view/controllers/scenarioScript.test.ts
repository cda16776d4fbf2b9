// A scenario's script continues after the user acts, until the user ends it.
import { describe, expect, it, vi } from "vitest";
import { replicaId } from "../../../src/base/ids.ts";
import { seconds } from "../../../src/base/units.ts";
import { loadBuiltInScenario } from "../../../src/data/scenarios/loadBuiltIn.ts";
import { tryCommand } from "../../../src/view/controllers/dispatchCommand.ts";
import { intention } from "../../../src/view/controllers/intentions/intention.ts";
import { builtInToLoadedScenario } from "../../../src/view/controllers/lessons/builtInScenario.ts";
import { endScriptedElections } from "../../../src/view/controllers/replication/undoTimeouts.ts";
import { endScript, restartRun, startLesson, undoRun } from "../../../src/view/controllers/runLifecycle.ts";
import { actionById } from "../../../src/view/ui/shared/actions/actions.ts";
import { loadBuiltInPuzzle } from "../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import { compileInputs } from "../../support/compileInputs.ts";
import { createHeadlessPage } from "../../support/headlessPage.ts";

const quorum = { kind: "setMode", mode: "quorum" } as const;

/** Opens the “2 AM” scenario, paused before its first fault. */
async function aLesson() {
  const page = await createHeadlessPage();
  const found = loadBuiltInScenario("two-am");
  if (!found.ok) throw new Error(found.problem);
  await startLesson(page, builtInToLoadedScenario(found.value));
  await page.session.pause();
  await page.session.seek(seconds(6.5));
  await vi.waitFor(() => expect(page.store.getState().extent.scriptEnd).toBe(seconds(20)));
  return { ...page, script: found.value.inputs.commands };
}

describe("a scenario's script", () => {
  it("continues after a user command, with a one-time notification", async () => {
    const page = await aLesson();
    await tryCommand(page, quorum);
    expect(page.store.getState().notice).toMatchObject({ text: "Scripted events will continue.", action: "endScript" });
    expect((await page.session.inputs()).inputs.commands.slice(1)).toEqual(page.script);
    page.store.getState().dismissNotice();
    await tryCommand(page, { kind: "crash", replicaId: replicaId(3) });
    expect(page.store.getState().notice).toBeUndefined();
  });

  it("can be ended, and is preserved by undo and as a branch", async () => {
    const page = await aLesson();
    expect(actionById("endScript").isAllowed(page.store.getState())).toBe(true);
    await endScript(page);
    expect((await page.session.inputs()).inputs.commands).toEqual([]);
    expect(page.store.getState().branches).toMatchObject([{ inputs: { commands: page.script } }]);
    await vi.waitFor(() => expect(actionById("endScript").isAllowed(page.store.getState())).toBe(false));
    await undoRun(page);
    expect((await page.session.inputs()).inputs.commands).toEqual(page.script);
  });

  it.each([
    ["off", "manual", undefined, 0],
    ["on", undefined, undefined, 1],
    ["off in a puzzle", "manual", loadBuiltInPuzzle("two-leaders"), 1],
  ])(
    "gives way to the user's candidate only with the election timers off: %s",
    async (_, electionTimers, scenario, count) => {
      const page = await createHeadlessPage();
      const inputs = compileInputs({
        cluster: { electionTimers },
        actions: [{ at: "5s", do: "timeOut", replica: "r2" }],
      });
      await page.session.open(
        { ...inputs, commands: inputs.commands.map((timed) => ({ ...timed, script: true })) },
        seconds(1),
      );
      await vi.waitFor(() => expect(page.store.getState().virtualNow).toBe(seconds(1)));
      page.store.patchState({ scenario });
      await intention(endScriptedElections)(page);
      expect((await page.session.inputs()).inputs.commands).toHaveLength(count);
    },
  );

  it("is restored in full on restart, even for a run opened from a link", async () => {
    const page = await aLesson();
    page.store.patchState({ scenario: undefined });
    await tryCommand(page, quorum);
    await restartRun(page);
    expect((await page.session.inputs()).inputs.commands).toEqual(page.script);
  });
});
