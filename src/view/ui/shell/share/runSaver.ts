/**
 * Autosaves the open run about once a second, and saves named runs. A run is never written under another run's autosave
 * id, even while one is replacing the other.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { parseRunDocument, serializeRunDocument } from "../../../../data/link/runDocument.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import type { RequiredDataset } from "../../../../model/protocol/dataset.ts";
import type { Frame } from "../../../../model/protocol/frame.ts";
import { requestPersistentStorage } from "../../../storage/persistence.ts";
import { RunStorage } from "../../../storage/runStorage.ts";
import type { StoredRun, StoredRunKind, StoredRunSummary } from "../../../storage/storedRun.ts";
import {
  claimTabId,
  createRandomId,
  createTabIdStorage,
  storeTabId,
  type TabPlatform,
} from "../../../storage/tabId.ts";
import { dropStoredTrials } from "../../../storage/trialDatabase.ts";
import { isLessonLoading } from "../../../store/lessons/lectureState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { dropOldestVectors } from "../../files/importVectors/storedVectors.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { attachLessonProgress } from "../../teaching/lessons/savedProgress.ts";
import { captureOpenRun } from "./runContent.ts";

export const AUTOSAVE_INTERVAL_MS = 900;

function getAutosaveName({ store }: AppServices): string {
  const { scenario, config } = store.getState();
  return scenario?.title ?? `Seed ${config?.seed ?? 0}`;
}

export function describeStorageUnavailable(error: unknown): string {
  return `This browser cannot save runs, so reloading will start over. Use Share to keep yours as a link or file. (${errorMessage(error)})`;
}

export interface RunSaverPlatform extends TabPlatform {
  /** Requests persistent storage. Resolves to true if the browser grants it. */
  readonly requestPersistence: () => Promise<boolean>;
}

/** The browser APIs that saving depends on. Tests supply their own. */
export function createBrowserPlatform(): RunSaverPlatform {
  return {
    requestPersistence: requestPersistentStorage,
    storage: createTabIdStorage(),
    locks: globalThis.navigator?.locks,
    freshId: createRandomId,
  };
}

/** Thrown when a saved run needs a vector file that has not been imported. */
export class MissingVectorsError extends Error {
  override readonly name = "MissingVectorsError";
  readonly requiredDataset: RequiredDataset;

  constructor(message: string, requiredDataset: RequiredDataset) {
    super(message);
    this.requiredDataset = requiredDataset;
  }
}

interface LastWritten {
  readonly config: string;
  readonly isModified: boolean;
  /** The run, unless it is a lesson. */
  readonly run: StoredRun | undefined;
}

/** Backs up the run that a lesson replaces. There is only one such backup. */
function createPreLessonBackup(run: StoredRun): StoredRun {
  return { ...run, id: "before-lessons", kind: "named", name: `${run.name}, before the lessons` };
}

/** Manages this browser's saved runs and this tab's autosave. */
export class RunSaver {
  readonly runs: RunStorage;
  readonly #services: AppServices;
  readonly #platform: RunSaverPlatform;
  /** Id of the autosave to which this tab writes the open run. */
  #tab: string;
  /** The last written text, so that a paused run is written only once. */
  #lastText = "";
  #last: LastWritten | undefined;
  /** The frame and the view state at the start of the last autosave. */
  #savedFrom: { readonly frame: Frame; readonly state: ViewState } | undefined;
  /** The reason why the open run cannot be saved. */
  #saveError: string | undefined;
  /** The autosave in progress, if any. */
  #pendingWrite: Promise<void> | undefined;
  /** Number of runs that are being opened. Meanwhile the open run may not match the id of its autosave. */
  #openings = 0;
  #hasRequestedPersistence = false;
  readonly #lifetime = new AbortController();
  #timer: ReturnType<typeof setTimeout> | undefined;

  private constructor(services: AppServices, platform: RunSaverPlatform, runs: RunStorage, tab: string) {
    this.#services = services;
    this.#platform = platform;
    this.runs = runs;
    this.#tab = tab;
  }

  /** With `shouldResume`, the tab continues its previous autosave. Otherwise it starts a new one. */
  static async open(
    services: AppServices,
    shouldResume: boolean,
    platform = createBrowserPlatform(),
  ): Promise<RunSaver> {
    const runs = await RunStorage.open(undefined, async () => (await dropStoredTrials()) || dropOldestVectors());
    return new RunSaver(services, platform, runs, await claimTabId(platform, shouldResume));
  }

  get tab(): string {
    return this.#tab;
  }

  get saveError(): string | undefined {
    return this.#saveError;
  }

  /** Switches to a new autosave id, leaving the current autosave untouched. */
  async renew(): Promise<void> {
    this.#tab = await claimTabId(this.#platform, false);
    this.#lastText = "";
    this.#last = undefined;
  }

  /** Continues the autosave `id`, which this tab had before. */
  continueAutosave(id: string): void {
    this.#tab = id;
    storeTabId(this.#platform.storage, id);
    this.#lastText = "";
    this.#last = undefined;
  }

  /** Starts autosaves, which continue until {@link stop}. */
  start(): void {
    const { signal } = this.#lifetime;
    const saveIfStale = async () => {
      if (!this.#isUpToDate()) await this.autosave();
      if (!signal.aborted) this.#timer = setTimeout(() => void saveIfStale(), AUTOSAVE_INTERVAL_MS);
    };
    document.addEventListener("visibilitychange", () => void this.autosave(), { signal });
    void saveIfStale();
  }

  /** True if nothing has changed since the last autosave, so that an idle page need not ask the session again. */
  #isUpToDate(): boolean {
    const { frames, store } = this.#services;
    const savedSource = this.#savedFrom;
    if (savedSource === undefined || this.#lastText === "" || this.#saveError !== undefined) return false;
    return savedSource.frame === frames.latest && savedSource.state === store.getState();
  }

  /** Stops autosaving permanently. Only tests need this, because their worker goes on to run other files. */
  stop(): void {
    this.#lifetime.abort();
    clearTimeout(this.#timer);
  }

  /** Writes the open run if it has changed, but not while a run is being computed or replaced. */
  async autosave(): Promise<void> {
    // An unfinished autosave may be older than the state to save.
    while (this.#pendingWrite !== undefined) await this.#pendingWrite;
    const { frames, store } = this.#services;
    if (this.#openings > 0 || frames.latest === undefined || frames.latest.loadProgress !== undefined) return;
    // Do not save while the run is rewound to a violation, because that is not the user's real position.
    if (store.getState().shownViolation !== undefined) return;
    this.#savedFrom = { frame: frames.latest, state: store.getState() };
    this.#pendingWrite = this.#save();
    await this.#pendingWrite;
  }

  /** Suspends autosaves while `open` switches the run and its id, so that neither run overwrites the other. */
  async withAutosavePaused<Result>(open: () => Promise<Result>): Promise<Result> {
    this.#openings += 1;
    try {
      await this.#pendingWrite;
      return await open();
    } finally {
      this.#openings -= 1;
    }
  }

  async #save(): Promise<void> {
    const { store } = this.#services;
    try {
      const content = await this.#content();
      // A reload returns from a run of the drill to its table, and the user's own run must still be behind it.
      const isDrillRun = store.getState().scenario?.drillResult !== undefined;
      // A lesson that is loading has no progress yet, so its run would reopen without the lesson.
      if (!isDrillRun && !isLessonLoading(store.getState())) await this.#write(content);
      this.#saveError = undefined;
    } catch (error) {
      const complaint = `This run is not being saved: ${errorMessage(error)}`;
      if (this.#saveError === undefined) store.getState().notify(complaint);
      this.#saveError = complaint;
    } finally {
      this.#pendingWrite = undefined;
    }
  }

  /** Captures the run with its lesson progress or, outside a lesson, the furthest time it has reached. */
  async #content(): Promise<RunContent> {
    const { store, frames } = this.#services;
    const content = attachLessonProgress(await captureOpenRun(this.#services), store.getState());
    const furthestAt = frames.realFrame?.extent.end ?? content.moment.at;
    return content.lessonDefinition !== undefined || furthestAt <= content.moment.at
      ? content
      : { ...content, furthestAt };
  }

  async #write(content: RunContent): Promise<void> {
    const config = inputsDigest({ config: content.inputs.config, commands: [] });
    // If the user changed the previous run, keep its autosave and give the new run another id.
    const isLesson = this.#services.store.getState().scenario !== undefined;
    if (this.#last?.isModified === true && this.#last.config !== config) await this.renew();
    else if (isLesson && this.#last?.run !== undefined) await this.runs.put(createPreLessonBackup(this.#last.run));
    const run = this.#toStoredRun(this.#tab, "auto", getAutosaveName(this.#services), content);
    if (run.text === this.#lastText) return;
    await this.runs.put(run);
    this.#lastText = run.text;
    this.#last = {
      config,
      isModified: run.actions > 0 || content.branches.length > 0,
      run: isLesson ? undefined : run,
    };
  }

  #toStoredRun(id: string, kind: StoredRunKind, name: string, content: RunContent): StoredRun {
    const { inputs, moment } = content;
    return {
      id,
      kind,
      name,
      savedAt: Date.now(),
      seed: inputs.config.seed,
      at: moment.at,
      actions: inputs.commands.length,
      text: serializeRunDocument(content),
    };
  }

  /** Saves the open run under a name. The first time, this also asks the browser not to delete saved runs. */
  async saveAs(name: string): Promise<void> {
    await this.runs.put(this.#toStoredRun(createRandomId(), "named", name, await this.#content()));
    if (this.#hasRequestedPersistence) return;
    this.#hasRequestedPersistence = true;
    if (await this.#platform.requestPersistence()) return;
    const { notify } = this.#services.store.getState();
    notify(`Saved “${name}”. The browser may delete it to free up space, so use Share to keep it as a file.`);
  }

  /** Lists the saved runs, except the open run and autosaves without any commands. */
  async listOtherRuns(): Promise<readonly StoredRunSummary[]> {
    const runs = await this.runs.list();
    return runs.filter(({ id, kind, actions }) => id !== this.#tab && (kind === "named" || actions > 0));
  }

  /** Loads a saved run. Throws a {@link MissingVectorsError} if its vectors are missing. */
  async load(id: string): Promise<RunContent> {
    const run = await this.runs.get(id);
    if (run === undefined) throw new Error("That run is no longer saved.");
    const parsed = parseRunDocument(run.text);
    if (parsed.ok) return parsed.content;
    if (parsed.missingDataset !== undefined) throw new MissingVectorsError(parsed.problem, parsed.missingDataset);
    throw new Error(`That run cannot be opened. ${parsed.problem}`);
  }
}

const savers = new WeakMap<AppServices["store"], Promise<RunSaver>>();

/** Returns the page's single `RunSaver`, creating it on the first call. */
export function getRunSaver(services: AppServices, shouldResume = true): Promise<RunSaver> {
  let saver = savers.get(services.store);
  if (saver === undefined) {
    saver = RunSaver.open(services, shouldResume);
    savers.set(services.store, saver);
    // Do not cache a failure, because the user may allow storage later.
    saver.catch(() => savers.delete(services.store));
  }
  return saver;
}
