// The run in progress is kept: written when it changes, found again as it stood, and never over another one.
import "fake-indexeddb/auto";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import { builtIn } from "../../../../src/data/scenarios/lessons.ts";
import { defaultRun, MODEL_VERSION } from "../../../../src/model/protocol/config.ts";
import { leaveLessons, startLesson } from "../../../../src/view/page/runChanges.ts";
import { lessonOf } from "../../../../src/view/ui/lessons.ts";
import { INTERVAL, Keeper, type KeeperPlatform } from "../../../../src/view/ui/share/keeper.ts";
import { contentAtRest, openContent } from "../../../../src/view/ui/share/runContent.ts";
import { type PictureLessPage, pictureLessPage } from "../../../support/pictureLessPage.ts";

let tabs = 0;

/** A tab of its own, with a storage that outlives a reload. */
function aTab(): KeeperPlatform {
  const stored = new Map<string, string>();
  return {
    storage: { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => void stored.set(key, value) },
    locks: undefined,
    askToKeep: () => Promise.resolve(true),
    freshId: () => {
      tabs += 1;
      return `tab-${tabs}`;
    },
  };
}

/** Something is done, and the page has seen it. */
async function crash(page: PictureLessPage): Promise<void> {
  await page.session.command({ kind: "crash", replicaId: replicaId(1) });
  await contentAtRest(page);
}

describe("the keeper", () => {
  it("finds the run of a tab again as it stood, with the same hash", async () => {
    const [page, tab] = [await pictureLessPage(), aTab()];
    const keeper = await Keeper.open(page, true, tab);
    await crash(page);
    await keeper.autosave();
    const { content } = await contentAtRest(page);

    const reloaded = await pictureLessPage();
    const again = await Keeper.open(reloaded, true, tab);
    expect(again.tab).toBe(keeper.tab);
    const found = await again.read(again.tab);
    expect(found.place).toEqual(content.place);
    expect(await openContent(reloaded, found, false)).toEqual({ isOpen: true, hash: "same" });
    // One's own run is not among those that can be opened.
    expect((await again.others()).map(({ id }) => id)).not.toContain(again.tab);
  });

  it("finds a run whose past was looked at again there, with all that came after it", async () => {
    const [page, tab] = [await pictureLessPage(), aTab()];
    const keeper = await Keeper.open(page, true, tab);
    await crash(page);
    await page.session.runTo(seconds(8));
    await contentAtRest(page);
    await page.session.seek(seconds(3));
    const { content } = await contentAtRest(page);
    await keeper.autosave();

    const reloaded = await pictureLessPage();
    const found = await (await Keeper.open(reloaded, true, tab)).read(keeper.tab);
    expect(await openContent(reloaded, found, false)).toEqual({ isOpen: true, hash: "same" });
    expect((await contentAtRest(reloaded)).content).toEqual(content);
    expect(reloaded.frames.latest).toMatchObject({ virtualNow: seconds(3), travelled: { end: seconds(8) } });
  });

  it("keeps a run in which something was done when another takes its place", async () => {
    const page = await pictureLessPage();
    const keeper = await Keeper.open(page, true, aTab());
    await crash(page);
    await keeper.autosave();
    const first = keeper.tab;
    await page.session.open({ modelVersion: MODEL_VERSION, config: defaultRun(8), commands: [] }, seconds(1));
    await contentAtRest(page);
    await keeper.autosave();
    expect(keeper.tab).not.toBe(first);
    expect(await keeper.runs.get(first)).toMatchObject({ seed: 47, actions: 1 });
    expect(await keeper.runs.get(keeper.tab)).toMatchObject({ seed: 8, actions: 0 });
    expect((await keeper.others()).map(({ id }) => id)).toContain(first);
  });

  it("keeps the run that a lesson takes the place of, although nothing was done in it", async () => {
    const page = await pictureLessPage();
    const keeper = await Keeper.open(page, true, aTab());
    await contentAtRest(page);
    await keeper.autosave();
    const { at } = await page.session.inputs();
    const found = builtIn("two-am");
    if (!found.ok) throw new Error(found.problem);
    await startLesson(page, lessonOf(found.value));
    await contentAtRest(page);
    await keeper.autosave();
    const kept = (await keeper.others()).filter(({ name }) => name.endsWith("before the lessons"));
    expect(kept).toHaveLength(1);
    expect(kept[0]?.at).toBe(at);

    await leaveLessons(page);
    expect(page.store.getState().lesson).toBeUndefined();
    expect((await page.session.inputs()).inputs.config.cluster.replicaCount).toBe(3);
  });

  it("saves under a name, and says which run is not there any more", async () => {
    const page = await pictureLessPage();
    const keeper = await Keeper.open(page, false, aTab());
    await keeper.saveAs("For Monday");
    const named = (await keeper.others()).find(({ name }) => name === "For Monday");
    expect(named).toMatchObject({ kind: "named", seed: 47, actions: 0 });
    await expect(keeper.read("nobody")).rejects.toThrow("That run is not kept any more.");
    const kept = await keeper.runs.get(named?.id ?? "");
    if (kept === undefined) throw new Error("the run was to be kept");
    await keeper.runs.put({ ...kept, text: kept.text.slice(0, -5) });
    await expect(keeper.read(kept.id)).rejects.toThrow("That run cannot be opened. What is inside cannot be read.");
  });

  it("asks the browser once to keep what a person saved, and says when it promises nothing", async () => {
    const page = await pictureLessPage();
    let asked = 0;
    const askToKeep = () => {
      asked += 1;
      return Promise.resolve(false);
    };
    const keeper = await Keeper.open(page, false, { ...aTab(), askToKeep });
    await keeper.saveAs("For Monday");
    expect(page.store.getState().notice?.text).toContain("This browser may delete it when it needs room");
    await keeper.saveAs("For Tuesday");
    expect(asked).toBe(1);
  });

  it.each(["between two saves", "during a save"])("saves by itself until it is stopped %s", async (when) => {
    const keeper = await Keeper.open(await pictureLessPage(), true, aTab());
    const autosave = vi.spyOn(keeper, "autosave").mockResolvedValue();
    const leaveTab = () => document.dispatchEvent(new Event("visibilitychange"));
    vi.stubGlobal("document", new EventTarget());
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
    keeper.start();
    await vi.advanceTimersByTimeAsync(2 * INTERVAL);
    leaveTab();
    expect(autosave).toHaveBeenCalledTimes(4);
    // The save that this begins ends only after the stop.
    if (when === "during a save") vi.advanceTimersByTime(INTERVAL);
    keeper.stop();
    autosave.mockClear();
    await vi.advanceTimersByTimeAsync(2 * INTERVAL);
    leaveTab();
    expect(autosave).not.toHaveBeenCalled();
  });

  it("says once that a run is not kept, and leaves it alone", async () => {
    const page = await pictureLessPage();
    const keeper = await Keeper.open(page, true, aTab());
    keeper.runs.close();
    await contentAtRest(page);
    await keeper.autosave();
    expect(page.store.getState().notice?.text).toMatch(/^This run is not being kept: /);
    page.store.getState().dismissNotice();
    await keeper.autosave();
    expect(page.store.getState().notice).toBeUndefined();
  });
});
