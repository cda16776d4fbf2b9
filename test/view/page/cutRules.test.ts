// Another rule for the texts that both sides of a cut wrote: the run goes on from where the cut ended, and undo leads back.

import { describe, expect, it, vi } from "vitest";
import { clientId } from "../../../src/base/ids.ts";
import { after, seconds } from "../../../src/base/units.ts";
import type { Command, TimedCommand } from "../../../src/model/protocol/commands.ts";
import { defaultRun } from "../../../src/model/protocol/config.ts";
import { leaderlessOf } from "../../../src/model/protocol/inForce.ts";
import { DEFAULT_LEADERLESS } from "../../../src/model/protocol/leaderless.ts";
import { chooseMode } from "../../../src/view/page/changeCluster.ts";
import { chooseRule, giveNewerModel, withNewerModel, withRule } from "../../../src/view/page/cutRules.ts";
import { undoRun } from "../../../src/view/page/runChanges.ts";
import { writeTwice } from "../../../src/view/page/writeTwice.ts";
import { freshRun } from "../../../src/view/store/runChange.ts";
import { chapterLesson } from "../../../src/view/ui/course/chapters.ts";
import { decidesByModel } from "../../../src/view/words/ruleOutcomes.ts";
import { storyOf } from "../../../src/view/words/story.ts";
import { pictureLessPage } from "../../support/pictureLessPage.ts";

/** The lesson of the two regions, a second after their cut ended. */
async function afterTheCut() {
  const page = await pictureLessPage();
  const lesson = chapterLesson("one-shoe-twice");
  if ("problem" in lesson) throw new Error(lesson.problem);
  await page.session.open(lesson.inputs, seconds(7));
  await vi.waitFor(() => expect(page.store.getState().conflict?.id).toBe("shoe-1"));
  return page;
}

describe("the rule for the texts of a cut that is over", () => {
  it("is named by the story, and can be another: the run goes on from there, and undo leads back", async () => {
    const page = await afterTheCut();
    const { session, store } = page;
    expect(storyOf(store.getState())).toMatchObject({
      sentence: "One shoe, two texts.",
      reason: "Ireland made it a winter boot, Virginia a beach sandal. Only the later one stays.",
      question: "Who still finds it?",
    });
    const { inputs: before } = await session.inputs();
    await chooseRule(page, "siblings");
    await session.pause();
    const { inputs, at } = await session.inputs();
    expect(at).toBeGreaterThanOrEqual(seconds(6));
    expect(at).toBeLessThan(seconds(7));
    expect(inputs.commands).toHaveLength(before.commands.length + 1);
    const ruleNow = async () => leaderlessOf((await session.pull()).config.cluster).conflictRule;
    expect(await ruleNow()).toBe("siblings");
    await vi.waitFor(() => expect(storyOf(store.getState()).reason).toMatch(/Both stay\.$/));
    await undoRun(page);
    expect((await session.inputs()).inputs).toEqual(before);
    expect(await ruleNow()).toBe("lastWrite");
  });

  it("is the one that was chosen last, also while another is on its way", async () => {
    const page = await afterTheCut();
    await Promise.all([chooseRule(page, "siblings"), chooseRule(page, "lastWrite")]);
    expect(leaderlessOf((await page.session.pull()).config.cluster).conflictRule).toBe("lastWrite");
  });

  it("decides by the model once one side has a newer one", async () => {
    const page = await afterTheCut();
    const { session } = page;
    const asked = { at: seconds(6), id: "shoe-1" };
    const before = (await session.ask("conflicts", asked)).shown;
    expect(before && decidesByModel(before)).toBe(false);
    await giveNewerModel(page, [clientId(1), clientId(2)], "Ireland");
    const { shown } = await session.ask("conflicts", asked);
    expect(shown && decidesByModel(shown)).toBe(true);
    expect(shown?.texts.map(({ model }) => model)).toEqual([2, 1]);
  });

  it("is set at once while the network is cut", async () => {
    const page = await afterTheCut();
    await page.session.seek(seconds(5));
    await vi.waitFor(() => expect(page.store.getState().cuts.length).toBeGreaterThan(0));
    await chooseRule(page, "mean");
    const { inputs, at } = await page.session.inputs();
    expect(at).toBeLessThan(seconds(6));
    expect(inputs.commands.some(({ command }) => command.kind === "setLeaderless")).toBe(true);
  });
});

describe("inputs with another end of a cut", () => {
  const own = (at: number, command: Command): TimedCommand => ({ at: seconds(at), command });
  const settings = { ...DEFAULT_LEADERLESS, readRepair: "off" } as const;
  const cut = own(2, { kind: "partition", groups: [[clientId(1)]] });
  const heal = own(6, { kind: "heal" });
  const scripted: TimedCommand = { ...own(9, { kind: "heal" }), script: true };
  const commands = [
    own(1, { kind: "setLeaderless", settings }),
    cut,
    own(6, { kind: "setLeaderless", settings: { ...settings, conflictRule: "mean" } }),
    heal,
    own(8, { kind: "heal" }),
    scripted,
  ];
  const inputs = { ...freshRun(defaultRun(1)), commands };

  it("have the rule right before it, all other settings as they were, and the script behind it", () => {
    const chosen = own(6, { kind: "setLeaderless", settings: { ...settings, conflictRule: "siblings" } });
    expect(withRule(inputs, seconds(6), "siblings").commands).toEqual([commands[0], cut, chosen, heal, scripted]);
  });

  it("have the newer model since the cut, and everything else as it was", () => {
    const reembed = own(2, { kind: "reembed", clients: [clientId(1)], perSecond: 1 });
    const told = withNewerModel(inputs, seconds(2), [clientId(1)]).commands;
    expect(told).toEqual([...commands.slice(0, 2), reembed, ...commands.slice(2)]);
  });
});

describe("a run without a conflict", () => {
  it("gets one within three seconds: a cut, a text from each side, and the healing", async () => {
    const page = await pictureLessPage();
    const { session, store } = page;
    await vi.waitFor(() => expect(store.getState().config).toBeDefined());
    await chooseMode(page, "leaderless");
    await vi.waitFor(() => expect(store.getState().config?.cluster.mode).toBe("leaderless"));
    await writeTwice(page);
    const { at } = await session.inputs();
    await session.seek(after(at, seconds(3.5)));
    await vi.waitFor(() => expect(store.getState().conflict?.id).toBe("shoe-1"));
    expect(storyOf(store.getState()).sentence).toBe("One shoe, two texts.");
    await undoRun(page);
    expect((await session.inputs()).inputs.commands.some(({ command }) => command.kind === "write")).toBe(false);
  });
});
