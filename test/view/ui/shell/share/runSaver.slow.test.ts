// Checks that runs are autosaved, restored exactly, and never overwrite each other.
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { openDB } from "idb";
import { beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { replicaId } from "../../../../../src/base/ids.ts";
import { seconds } from "../../../../../src/base/units.ts";
import { parseRunDocument } from "../../../../../src/data/link/runDocument.ts";
import { loadBuiltInScenario } from "../../../../../src/data/scenarios/loadBuiltIn.ts";
import { dispatchCommand } from "../../../../../src/view/controllers/dispatchCommand.ts";
import { builtInToLoadedScenario } from "../../../../../src/view/controllers/lessons/builtInScenario.ts";
import { leaveLessons, restartRun, startLesson, undoRun } from "../../../../../src/view/controllers/runLifecycle.ts";
import { openSavedRun } from "../../../../../src/view/ui/shell/share/openSavedRun.ts";
import { openRunContent, openSharedRun } from "../../../../../src/view/ui/shell/share/runContent.ts";
import {
  AUTOSAVE_INTERVAL_MS,
  RunSaver,
  type RunSaverPlatform,
} from "../../../../../src/view/ui/shell/share/runSaver.ts";
import { contentOf } from "../../../../released/storedRuns.ts";
import { createProfile } from "../../../../support/browserStorage.ts";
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

/** The content of the tab's autosave. */
async function loadAutosave({ storage, tab }: RunSaver) {
  return contentOf(parseRunDocument((await storage.getRun(tab))?.text ?? ""));
}

const listDescriptions = async (saver: RunSaver) =>
  (await saver.listOtherRuns()).map(({ details }) => details.description);

beforeEach(() => {
  vi.stubGlobal("indexedDB", new IDBFactory());
  return () => void vi.unstubAllGlobals();
});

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
    const found = await loadAutosave(again);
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
    const found = await loadAutosave(await RunSaver.open(reloaded, true, tab));
    expect(await openRunContent(reloaded, found, false)).toEqual({ isOpen: true, history: "same" });
    expect(await captureRun(reloaded)).toEqual(content);
    expect(reloaded.frames.latest).toMatchObject({ virtualNow: seconds(3), extent: { end: seconds(8) } });
  });

  it("keeps the user's run as the tab's autosave until the user changes a run of the drill", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    await crash(page);
    await saver.autosave();
    const own = await loadAutosave(saver);
    const inputs = { ...own.inputs, commands: [] };
    await startLesson(page, {
      inputs,
      at: seconds(1),
      name: "Failover drill",
      title: "The leader dies",
      about: "",
      speed: 1,
      drillResult: aDrillResult,
    });
    await captureRun(page);
    await saver.autosave();
    expect(await loadAutosave(saver)).toEqual(own);
    await dispatchCommand(page, { kind: "setMode", mode: "synchronous" });
    await saver.autosave();
    expect((await loadAutosave(saver)).inputs.commands).toMatchObject([{ command: { kind: "setMode" } }]);
    expect(await saver.listOtherRuns()).toMatchObject([{ actions: 1 }]);
  });

  it("keeps the run before a restart, and takes it back on Undo", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    await dispatchCommand(page, { kind: "setMode", mode: "synchronous" });
    await crash(page);
    await saver.autosave();
    await restartRun(page);
    await saver.autosave();
    expect(await listDescriptions(saver)).toEqual(["3 replicas, Synchronous, products. Killed r1, at 2.000 s."]);
    await undoRun(page);
    await saver.autosave();
    expect(await saver.storage.listRuns()).toMatchObject([{ id: saver.tab, actions: 2 }]);
  });

  it("keeps the run that a lesson replaces, and no copy of the lesson", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    await crash(page);
    await saver.autosave();
    const found = loadBuiltInScenario("two-am");
    if (!found.ok) throw new Error(found.problem);
    await startLesson(page, builtInToLoadedScenario(found.value));
    await saver.autosave();
    expect(await listDescriptions(saver)).toEqual(["3 replicas, Quorum, products. Killed r1, at 2.000 s."]);
    await leaveLessons(page);
    await saver.autosave();
    expect(await saver.storage.listRuns()).toMatchObject([{ id: saver.tab, actions: 1 }]);
  });

  it("stores no copy of a named run that is opened again and again, and reports a damaged run", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, false, aTab());
    await crash(page);
    await saver.saveAs("For Monday");
    const [named] = await saver.listOtherRuns();
    if (named === undefined) throw new Error("the run was to be kept");
    expect(named).toMatchObject({ kind: "named", name: "For Monday", seed: 47, actions: 1 });
    for (let round = 0; round < 3; round += 1) {
      await openSavedRun(page, named, true);
      await saver.autosave();
      await restartRun(page);
      await saver.autosave();
    }
    expect(await saver.storage.listRuns()).toHaveLength(2);
    await openSavedRun(page, { ...named, text: named.text.slice(0, -5) }, true);
    expect(page.store.getState().notice?.text).toBe("The saved run cannot be opened. Its contents cannot be read.");
  });

  it("turns an autosave that is renamed into a named run", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, false, aTab());
    await crash(page);
    await saver.autosave();
    await restartRun(page);
    await saver.autosave();
    for (const run of await saver.listOtherRuns()) await saver.rename(run, "Kept");
    expect(await saver.listOtherRuns()).toMatchObject([{ kind: "named", name: "Kept" }]);
  });

  it("deletes an autosave with its copies from an earlier release, but not while a tab has it", async () => {
    const profile = createProfile();
    onTestFinished(profile.close);
    const page = await createHeadlessPage();
    const tab = profile.openTab();
    const first = await RunSaver.open(page, false, tab);
    await crash(page);
    await first.autosave();
    const database = await openDB("replicascope");
    await database.put("runs", { ...(await first.storage.getRun(first.tab)), id: "copy", details: undefined });
    const second = await RunSaver.open(await createHeadlessPage(), false, profile.openTab());
    const [run, ...others] = await second.listOtherRuns();
    if (run === undefined) throw new Error("the run was to be listed");
    expect(others).toEqual([]);
    await expect(second.delete(run)).rejects.toThrow("A tab has that run open");
    tab.close();
    await second.delete(run);
    expect(await second.storage.listRuns()).toEqual([]);
  });

  it("keeps no copy of a link's run that was only watched", async () => {
    const sender = await createHeadlessPage();
    await crash(sender);
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, false, aTab());
    await openSharedRun(page, await captureRun(sender), true);
    await saver.autosave();
    await restartRun(page);
    await saver.autosave();
    expect(await saver.storage.listRuns()).toMatchObject([{ id: saver.tab, actions: 0 }]);
  });

  it("saves a run that was replaced before autosaves had started", async () => {
    const page = await createHeadlessPage();
    await crash(page);
    await restartRun(page);
    const saver = await RunSaver.open(page, false, aTab());
    vi.stubGlobal("document", new EventTarget());
    vi.stubGlobal("addEventListener", vi.fn());
    saver.start();
    onTestFinished(() => saver.stop());
    await saver.autosave();
    expect(await listDescriptions(saver)).toEqual(["3 replicas, Quorum, products. Killed r1, at 2.000 s."]);
  });

  it("asks before the page is left only while an action is not saved", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, false, aTab());
    const window = new EventTarget();
    vi.stubGlobal("document", new EventTarget());
    vi.stubGlobal("addEventListener", window.addEventListener.bind(window));
    saver.start();
    onTestFinished(() => saver.stop());
    const canLeave = () => window.dispatchEvent(new Event("beforeunload", { cancelable: true }));
    expect(canLeave()).toBe(true);
    await dispatchCommand(page, { kind: "setMode", mode: "synchronous" });
    expect(canLeave()).toBe(false);
    await vi.waitFor(() => expect(canLeave()).toBe(true));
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
    vi.stubGlobal("addEventListener", vi.fn());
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

  it("reports a failure once, and again with each action that is not saved", async () => {
    const page = await createHeadlessPage();
    const saver = await RunSaver.open(page, true, aTab());
    saver.storage.close();
    await captureRun(page);
    await saver.autosave();
    expect(page.store.getState().notice?.text).toMatch(/^This run is not being saved\. /);
    page.store.getState().dismissNotice();
    await saver.autosave();
    expect(page.store.getState().notice).toBeUndefined();
    await crash(page);
    await saver.autosave();
    page.store.getState().notice?.offer?.perform();
    expect(page.store.getState().dialog).toEqual({ kind: "share" });
  });
});
