/**
 * Autosaves the open run after each action and about once a second, and saves named runs. An autosave overwrites only
 * an earlier state of the same run. If another run has been opened, the former run stays as an autosave of its own.
 */

import { deepEqual } from "../../../../base/equality.ts";
import { errorMessage } from "../../../../base/formatText.ts";
import type { HashText } from "../../../../base/hash.ts";
import { createPausedRunContent, type RunContent } from "../../../../data/link/runContent.ts";
import { serializeRunDocument } from "../../../../data/link/runDocument.ts";
import type { DatasetName } from "../../../../model/protocol/dataset.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { selectDistinctRuns } from "../../../storage/eviction.ts";
import { requestPersistentStorage } from "../../../storage/persistence.ts";
import type { DetailedRun, StoredRun } from "../../../storage/storedWork.ts";
import {
  claimTabId,
  createRandomId,
  createTabIdStorage,
  listOpenTabIds,
  storeTabId,
  type TabPlatform,
  tryLockId,
} from "../../../storage/tabId.ts";
import type { WorkStorage } from "../../../storage/workStorage.ts";
import { selectDrillResult } from "../../../store/drillResult.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { storeVectorsIfMissing } from "../../files/importVectors/storedVectors.ts";
import { getWorkStorage } from "../../shared/browser/pageStorage.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { attachLessonProgress } from "../../teaching/lessons/savedProgress.ts";
import { captureOpenRun } from "./runContent.ts";
import { deriveRunDetails, sharedInputs, withDetails } from "./runDetails.ts";

export const AUTOSAVE_INTERVAL_MS = 900;

/** The wait after an action that has only moved the playhead, so that a drag is not saved at every step. */
export const PLAYHEAD_SAVE_DELAY_MS = 50;

export function describeStorageUnavailable(error: unknown): string {
  return `This browser cannot save runs, so reloading will start over. Use Share to keep yours as a link or file. (${errorMessage(error)})`;
}

export interface RunSaverPlatform extends TabPlatform {
  /** Requests persistent storage. Resolves to true if the browser grants it. */
  readonly requestPersistence: () => Promise<boolean>;
}

/** The browser APIs that saving depends on. Tests supply their own. */
function createBrowserPlatform(): RunSaverPlatform {
  return {
    requestPersistence: requestPersistentStorage,
    storage: createTabIdStorage(),
    locks: globalThis.navigator?.locks,
    freshId: createRandomId,
  };
}

/** True if the user has neither changed nor replaced the run between the two states. */
function hasSameWork(a: ViewState, b: ViewState | undefined): boolean {
  return a.undoRuns === b?.undoRuns && a.branches === b.branches && a.currentBranch === b.currentBranch;
}

/**
 * A run that is rewound to a violation is not at the user's position, and a lesson that is loading has no progress yet.
 * A reload returns from an unchanged run of the drill to its table, where the user's own run must still be behind it.
 */
function isSavable(state: ViewState): boolean {
  return state.shownViolation === undefined && !isLessonLoading(state) && selectDrillResult(state) === undefined;
}

/** The ids of a run's branches, the open one first. Every run that the page opens gets new ids. */
function listBranchIds({ currentBranch, branches }: ViewState): readonly number[] {
  return [currentBranch, ...branches].map(({ id }) => id);
}

/** The last autosave that a tab has written. */
interface WrittenAutosave {
  readonly id: string;
  /** Undefined if the next autosave must be written even if it is equal. */
  readonly text: string | undefined;
  readonly digest: HashText;
  /** The id of its open branch. Undefined for a run that was not open yet. */
  readonly branchId: number | undefined;
}

/** Manages this browser's saved runs and this tab's autosave. */
export class RunSaver {
  readonly storage: WorkStorage;
  readonly #services: AppServices;
  readonly #platform: RunSaverPlatform;
  /** Id of the autosave to which this tab writes the open run. */
  #tab: string;
  #written: WrittenAutosave | undefined;
  /** The frame and the view state at the start of the last autosave. */
  #captured: { readonly frame: Frame; readonly state: ViewState } | undefined;
  /** The last capture of the present work, whose details need not be computed again. */
  #capturedRun: DetailedRun | undefined;
  /** The view state of the last autosave that succeeded. */
  #savedState: ViewState | undefined;
  /** The dataset of the last autosave, whose vectors have been stored. */
  #dataset: DatasetName | undefined;
  /** Why the open run cannot be saved, and the work that the user has been warned about. */
  #failure: { readonly message: string; readonly digest: HashText | undefined } | undefined;
  /** Resolves when all autosaves so far have been written, in the order of their capture. */
  #writes = Promise.resolve();
  #hasRequestedPersistence = false;
  readonly #lifetime = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;

  private constructor(services: AppServices, platform: RunSaverPlatform, storage: WorkStorage, tab: string) {
    this.#services = services;
    this.#platform = platform;
    this.storage = storage;
    this.#tab = tab;
  }

  /** With `shouldResume`, the tab continues its previous autosave. Otherwise it starts a new one. */
  static async open(
    services: AppServices,
    shouldResume: boolean,
    platform = createBrowserPlatform(),
  ): Promise<RunSaver> {
    const storage = await getWorkStorage(services.store);
    return new RunSaver(services, platform, storage, await claimTabId(platform, shouldResume));
  }

  get tab(): string {
    return this.#tab;
  }

  get saveError(): string | undefined {
    return this.#failure?.message;
  }

  /** Switches to a new autosave id, leaving the current autosave untouched. Call this only in an intention. */
  async renew(): Promise<void> {
    this.#tab = await claimTabId(this.#platform, false);
  }

  /** Continues the autosave `id`, which this tab had before. Call this only in an intention. */
  async continueAutosave(id: string): Promise<void> {
    this.#tab = id;
    storeTabId(this.#platform.storage, id);
    await tryLockId(id, this.#platform.locks);
  }

  /** Starts autosaves, which continue until {@link stop}. */
  start(): void {
    const { signal } = this.#lifetime;
    const { intentions, store } = this.#services;
    intentions.afterEach(async () => {
      if (signal.aborted) return;
      if (hasSameWork(store.getState(), this.#captured?.state)) this.#schedule(PLAYHEAD_SAVE_DELAY_MS);
      // The next action may replace the run, so it waits for the capture, but not for the write.
      else await this.#capture();
    });
    // Another tab may have deleted this autosave, so it is written even if nothing has changed.
    const rewrite = (): void => {
      this.#written &&= { ...this.#written, text: undefined };
      if (!intentions.isBusy) void this.autosave();
    };
    document.addEventListener("visibilitychange", rewrite, { signal });
    const warnIfUnsaved = (event: Event): void => {
      const state = store.getState();
      const isUnsaved = state.undoRuns.length > 0 && isSavable(state) && !hasSameWork(state, this.#savedState);
      if (isUnsaved || state.hasBacklog) event.preventDefault();
    };
    addEventListener("beforeunload", warnIfUnsaved, { signal });
    this.#schedule(0);
  }

  #schedule(delayMs: number): void {
    const saveIfStale = async (): Promise<void> => {
      const { frames, store, intentions } = this.#services;
      // An idle page need not ask the session again.
      const isStale = this.#captured?.frame !== frames.latest || this.#captured?.state !== store.getState();
      const timer = this.#timer;
      if (isStale && !intentions.isBusy) await this.autosave();
      if (timer === this.#timer && !this.#lifetime.signal.aborted) this.#schedule(AUTOSAVE_INTERVAL_MS);
    };
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void saveIfStale(), delayMs);
  }

  /** Stops autosaving permanently. Only tests need this, because their worker goes on to run other files. */
  stop(): void {
    this.#lifetime.abort();
    clearTimeout(this.#timer);
  }

  /** Writes the open run if it has changed. A failure becomes a notice. */
  async autosave(): Promise<void> {
    await this.#capture();
    await this.#writes;
  }

  /** Saves a run that is about to open, or that has been replaced. The next autosave keeps it if it is another run. */
  async saveOtherRun(content: RunContent, scenario?: LoadedScenario): Promise<void> {
    const run = this.#toAutosave(this.#tab, content, scenario);
    this.#enqueue(run, () => this.#write(run, []));
    await this.#writes;
    // Opening a run clears a warning, so the next failure must repeat it.
    this.#failure = undefined;
    this.#dataset = undefined;
  }

  #toAutosave(id: string, content: RunContent, scenario?: LoadedScenario, earlier?: DetailedRun): DetailedRun {
    const { config, commands } = content.inputs;
    const given = [scenario?.isChanged ? undefined : scenario?.inputs, sharedInputs.get(this.#services.store)];
    return {
      id,
      kind: "auto",
      name: scenario?.title ?? `Seed ${config.seed}`,
      savedAt: Date.now(),
      seed: config.seed,
      at: content.moment.at,
      actions: commands.length,
      text: serializeRunDocument(content),
      details: earlier?.actions === commands.length ? earlier.details : deriveRunDetails(content, given),
    };
  }

  /** Reads the open run, and queues its write. */
  async #capture(): Promise<void> {
    const { frames, store } = this.#services;
    const [frame, state, id] = [frames.latest, store.getState(), this.#tab];
    if (frame === undefined || frame.loadProgress !== undefined || !isSavable(state)) return;
    // The user may have replaced a run while this script was loading.
    for (const { inputs, at, siblings, scenario } of this.#captured === undefined ? state.undoRuns : [])
      if (siblings) void this.saveOtherRun({ ...createPausedRunContent(inputs, at), branches: siblings }, scenario);
    if (!hasSameWork(state, this.#captured?.state)) this.#capturedRun = undefined;
    this.#captured = { frame, state };
    try {
      const content = await this.#readOpenRun();
      // The action that has come in between is followed by a capture of its own.
      if (!hasSameWork(store.getState(), state)) return;
      const run = this.#toAutosave(id, content, state.scenario, this.#capturedRun);
      this.#capturedRun = run;
      this.#enqueue(run, async () => {
        await this.#write(run, listBranchIds(state));
        this.#savedState = state;
        await this.#storeDataset(content.inputs.config.workload.dataset);
      });
    } catch (error) {
      this.#reportFailure(error, undefined);
    }
  }

  /** Captures the run with its lesson progress or, outside a lesson, the furthest time it has reached. */
  async #readOpenRun(): Promise<RunContent> {
    const { store, frames } = this.#services;
    const content = attachLessonProgress(await captureOpenRun(this.#services), store.getState());
    const furthestAt = frames.realFrame?.extent.end ?? content.moment.at;
    return content.lessonDefinition !== undefined || furthestAt <= content.moment.at
      ? content
      : { ...content, furthestAt };
  }

  #enqueue({ details }: DetailedRun, write: () => Promise<void>): void {
    this.#writes = this.#writes
      .then(write)
      .catch((error: unknown) => this.#reportFailure(error, details.isOwn ? details.digest : undefined));
  }

  async #write(run: DetailedRun, branchIds: readonly number[]): Promise<void> {
    const { id, text, details } = run;
    const last = this.#written?.id === id ? this.#written : undefined;
    const isContinued = branchIds.some((branchId) => branchId === last?.branchId);
    if (last?.text !== text) await this.storage.putAutosave(run, isContinued ? last?.digest : undefined);
    this.#written = { id, text, digest: details.digest, branchId: branchIds[0] };
    this.#failure = undefined;
  }

  /** Undo can bring back a run whose import has been evicted or deleted. */
  async #storeDataset(dataset: DatasetName): Promise<void> {
    if (deepEqual(dataset, this.#dataset)) return;
    this.#dataset = dataset;
    await storeVectorsIfMissing(this.#services, dataset);
  }

  /** Warns once, and again after each action whose result is not saved. */
  #reportFailure(error: unknown, digest: HashText | undefined): void {
    const message = `This run is not being saved. ${errorMessage(error)}`;
    const { notifyWithOffer, openDialog } = this.#services.store.getState();
    if (this.#failure === undefined || (digest !== undefined && digest !== this.#failure.digest))
      notifyWithOffer(message, { name: "Download…", perform: () => openDialog({ kind: "share" }) });
    this.#failure = { message, digest };
  }

  /** Saves the open run under a name. The first time, this also asks the browser not to delete saved runs. */
  async saveAs(name: string): Promise<void> {
    const { store } = this.#services;
    const run = this.#toAutosave(createRandomId(), await this.#readOpenRun(), store.getState().scenario);
    await this.storage.putNamedRun({ ...run, kind: "named", name });
    if (this.#hasRequestedPersistence) return;
    this.#hasRequestedPersistence = true;
    if (await this.#platform.requestPersistence()) return;
    const { notify } = store.getState();
    notify(`Saved “${name}”. The browser may delete it to free up space, so use Share to keep it as a file.`);
  }

  /** An autosave that gets a name is copied to a named run, because a tab may still need it. */
  async rename(run: StoredRun, name: string): Promise<void> {
    await this.storage.putNamedRun({
      ...run,
      id: run.kind === "named" ? run.id : createRandomId(),
      kind: "named",
      name,
    });
  }

  /** An autosave is deleted with its copies, which the list does not show. */
  async delete({ id, kind, details }: DetailedRun): Promise<void> {
    if (kind === "named") return await this.storage.deleteRun(id);
    const runs = (await this.storage.listRuns()).map(withDetails);
    const ids = runs.filter((run) => run.kind === "auto" && run.details.digest === details.digest).map((run) => run.id);
    if ((await listOpenTabIds()).some((tabId) => ids.includes(tabId)))
      throw new Error("A tab has that run open, or can go back to it. Close that tab first.");
    for (const copyId of ids) await this.storage.deleteRun(copyId);
  }

  /** Lists the named runs, and the autosaves with other work than the open run's. The newest comes first. */
  async listOtherRuns(): Promise<readonly DetailedRun[]> {
    await this.#writes;
    const runs = (await this.storage.listRuns()).map(withDetails);
    const openDigest = runs.find(({ id }) => id === this.#tab)?.details.digest;
    return selectDistinctRuns(runs).filter(({ kind, details }) => kind === "named" || details.digest !== openDigest);
  }
}

const savers = new WeakMap<AppServices["store"], Promise<RunSaver>>();

/** Returns the page's single `RunSaver`, creating it on the first call. */
export function getRunSaver(
  services: AppServices,
  shouldResume = true,
  platform?: RunSaverPlatform,
): Promise<RunSaver> {
  let saver = savers.get(services.store);
  if (saver === undefined) {
    saver = RunSaver.open(services, shouldResume, platform);
    savers.set(services.store, saver);
    // Do not cache a failure, because the user may allow storage later.
    saver.catch(() => savers.delete(services.store));
  }
  return saver;
}
