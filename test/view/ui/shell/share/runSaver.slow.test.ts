// Checks that runs are autosaved, restored exactly, and never overwrite each other.
import "fake-indexeddb/auto";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { loadBuiltInScenario } from "../../../../../src/data/scenarios/loadBuiltIn.ts";
import { defaultRun } from "../../../../../src/model/protocol/config/defaults.ts";
import { builtInToLoadedScenario } from "../../../../../src/view/controllers/lessons/builtInScenario.ts";
import { leaveLessons, startLesson } from "../../../../../src/view/controllers/runLifecycle.ts";
import { openRunContent } from "../../../../../src/view/ui/shell/share/runContent.ts";
import {
  AUTOSAVE_INTERVAL_MS,
  RunSaver,
  type RunSaverPlatform,
} from "../../../../../src/view/ui/shell/share/runSaver.ts";
import { captureRun } from "../../../../support/captureRun.ts";
import { aDrillResult } from "../../../../support/drillResults.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";

let tabs = 0;

/** A fake tab whose storage survives a reload. */
function aTab(): RunSaverPlatform {
  const stored = new Map<string, string>();
  return {
    storage: { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => void stored.set(key, value) },
    locks: undefined,
    requestPersistence: () => Promise.resolve(true),
    freshId: () => {
      tabs += 1;
      return `tab-${tabs}`;
    },
  };
}

/** Crashes r1 and waits until the page shows the result. */
async function crash(page: HeadlessPage): Promise<void> {
  await page.session.command({ kind: "crash", replicaId: replicaId(1) });
  await captureRun(page);
}

describe("RunSaver", () => {
  it("restores a tab's run at the same position with the same hash", async () => {
    const [page, tab] = [await createHeadlessPage(), aTab()];
    const saver = await RunSaver.open(page, true, tab);
    await crash(page);
    await saver.autosave();
    const content = await captureRun(page);

    const reloaded = await createHeadlessPage();
    const again = await RunSaver.open(reloaded, true, tab);
    expect(again.tab).toBe(saver.tab);
    const found = await again.load(again.tab);
    expect(found.moment).toEqual(content.moment);
    expect(await openRunContent(reloaded, found, false)).toEqual({ isOpen: true, history: "same" });
    // The open run is not listed among the saved runs.
    expect((await again.listOtherRuns()).map(({ id }) => id)).not.toContain(again.tab);
  });

  it("restores a rewound run together with its later history", async () => {
    const [page, tab] = [await createHeadlessPage(), aTab()];
    const saver = await RunSaver.open(page, true, tab);
    await crash(page);
    await page.session.runTo(seconds(8));
    await captureRun(page);
    await page.session.seek(seconds(3));
    const content = await captureRun(page);
    await saver.autosave();

    const reloaded = await createHeadlessPage();
    const found = await (await RunSaver.open(reloaded, true, tab)).load(saver.tab);
    expect(await openRunContent(reloaded, found, false)).toEqual({ isOpen: true, history: "same" });
    expect(await captureRun(reloaded)).toEqual(content);
    expect(reloaded.frames.latest).toMatchObject({ virtualNow: seconds(3), extent: { end: seconds(8) } });
  });

  it("keeps the user's run as the tab's autosave while a run of the drill is open", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    await crash(page);
    await saver.autosave();
    const own = await saver.load(saver.tab);
    const inputs = { ...own.inputs, commands: [] };
    await startLesson(page, {
      inputs,
      at: seconds(1),
      name: "",
      title: "",
      about: "",
      speed: 1,
      drillResult: aDrillResult,
    });
    await captureRun(page);
    await saver.autosave();
    expect(await saver.load(saver.tab)).toEqual(own);
  });

  it("keeps a changed run's autosave when another run replaces it", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    await crash(page);
    await saver.autosave();
    const first = saver.tab;
    await page.session.open({ config: defaultRun(8), commands: [] }, seconds(1));
    await captureRun(page);
    await saver.autosave();
    expect(saver.tab).not.toBe(first);
    expect(await saver.runs.get(first)).toMatchObject({ seed: 47, actions: 1 });
    expect(await saver.runs.get(saver.tab)).toMatchObject({ seed: 8, actions: 0 });
    expect((await saver.listOtherRuns()).map(({ id }) => id)).toContain(first);
  });

  it("backs up the run that a lesson replaces, even if it is unchanged", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    await captureRun(page);
    await saver.autosave();
    const { at } = await page.session.inputs();
    const found = loadBuiltInScenario("two-am");
    if (!found.ok) throw new Error(found.problem);
    await startLesson(page, builtInToLoadedScenario(found.value));
    await captureRun(page);
    await saver.autosave();
    const kept = (await saver.listOtherRuns()).filter(({ name }) => name.endsWith("before the lessons"));
    expect(kept).toHaveLength(1);
    expect(kept[0]?.at).toBe(at);

    await leaveLessons(page);
    expect(page.store.getState().scenario).toBeUndefined();
    expect((await page.session.inputs()).inputs.config.cluster.replicaCount).toBe(3);
  });

  it("saves a named run, and reports missing or damaged runs", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, false, aTab());
    await saver.saveAs("For Monday");
    const named = (await saver.listOtherRuns()).find(({ name }) => name === "For Monday");
    expect(named).toMatchObject({ kind: "named", seed: 47, actions: 0 });
    await expect(saver.load("nobody")).rejects.toThrow("That run is no longer saved.");
    const kept = await saver.runs.get(named?.id ?? "");
    if (kept === undefined) throw new Error("the run was to be kept");
    await saver.runs.put({ ...kept, text: kept.text.slice(0, -5) });
    await expect(saver.load(kept.id)).rejects.toThrow("That run cannot be opened. Its contents cannot be read.");
  });

  it("requests persistent storage once, and warns if it is refused", async () => {
    const page = await createHeadlessPage();
    let asked = 0;
    const requestPersistence = () => {
      asked += 1;
      return Promise.resolve(false);
    };
    const saver = await RunSaver.open(page, false, { ...aTab(), requestPersistence });
    await saver.saveAs("For Monday");
    expect(page.store.getState().notice?.text).toContain("The browser may delete it to free up space");
    await saver.saveAs("For Tuesday");
    expect(asked).toBe(1);
  });

  it.each(["between two saves", "during a save"])("autosaves until it is stopped %s", async (when) => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    // The page would pull a frame for every millisecond of the fake clock.
    vi.spyOn(page.session, "pull").mockReturnValue(new Promise(() => {}));
    onTestFinished(() => page.session.close());
    const autosave = vi.spyOn(saver, "autosave").mockResolvedValue();
    const leaveTab = () => document.dispatchEvent(new Event("visibilitychange"));
    vi.stubGlobal("document", new EventTarget());
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers().unstubAllGlobals());
    saver.start();
    await vi.advanceTimersByTimeAsync(2 * AUTOSAVE_INTERVAL_MS);
    leaveTab();
    expect(autosave).toHaveBeenCalledTimes(4);
    // This starts a save that finishes only after the stop.
    if (when === "during a save") vi.advanceTimersByTime(AUTOSAVE_INTERVAL_MS);
    saver.stop();
    autosave.mockClear();
    await vi.advanceTimersByTimeAsync(2 * AUTOSAVE_INTERVAL_MS);
    leaveTab();
    expect(autosave).not.toHaveBeenCalled();
  });

  it("reports an autosave failure once, without affecting the run", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    saver.runs.close();
    await captureRun(page);
    await saver.autosave();
    expect(page.store.getState().notice?.text).toMatch(/^This run is not being saved: /);
    page.store.getState().dismissNotice();
    await saver.autosave();
    expect(page.store.getState().notice).toBeUndefined();
  });
});
