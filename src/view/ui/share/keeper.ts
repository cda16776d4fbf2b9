/** Saves the open run about once per second, so that a reload or a crash of the tab loses no more. */

import { errorWords } from "../../../base/wording.ts";
import type { RunContent } from "../../../data/link/content.ts";
import { documentText, readDocument } from "../../../data/link/document.ts";
import { inputsDigest } from "../../../data/scenarios/scenarioOf.ts";
import type { WantedData } from "../../../model/protocol/dataset.ts";
import { askToKeep } from "../../storage/persistence.ts";
import { RunStorage } from "../../storage/runStorage.ts";
import type { StoredKind, StoredRun, StoredRunSummary } from "../../storage/storedRun.ts";
import { claimTab, freshId, storeTabId, type TabPlatform, tabStorage } from "../../storage/tab.ts";
import type { AppServices } from "../appContext.ts";
import { withPlace } from "../course/keptPlace.ts";
import { dropOldestVectors } from "../load/storedVectors.ts";
import { contentNow } from "./runContent.ts";

/** Real milliseconds between two autosaves. */
export const INTERVAL = 900;

function nameOf({ store }: AppServices): string {
  const { lesson, config } = store.getState();
  return lesson?.title ?? `Seed ${config?.seed ?? 0}`;
}

/** The sentence that tells people that their browser does not allow storage. */
export function refusalWords(error: unknown): string {
  return `This browser keeps no runs here: loading the page anew begins anew. Save yours as a link or a file under Share. (${errorWords(error)})`;
}

export interface KeeperPlatform extends TabPlatform {
  /** Asks the browser not to delete saved runs. Returns true if it promises that. */
  readonly askToKeep: () => Promise<boolean>;
}

/** The storage of this browser for runs. Tests replace it. */
export function browserStorage(): KeeperPlatform {
  return { askToKeep, storage: tabStorage(), locks: globalThis.navigator?.locks, freshId };
}

/** The error when a stored run needs vectors whose file has to be opened first. */
export class WantedError extends Error {
  override readonly name = "WantedError";
  readonly wanted: WantedData;

  constructor(message: string, wanted: WantedData) {
    super(message);
    this.wanted = wanted;
  }
}

interface LastWritten {
  readonly config: string;
  readonly isTouched: boolean;
  /** The run, unless it is a lesson. */
  readonly own: StoredRun | undefined;
}

/** A copy of the run that a lesson replaces. It overwrites the copy from before the last lesson. */
function beforeLessons(run: StoredRun): StoredRun {
  return { ...run, id: "before-lessons", kind: "named", name: `${run.name}, before the lessons` };
}

/** The stored runs of this browser, and the autosave of this tab. */
export class Keeper {
  readonly runs: RunStorage;
  readonly #services: AppServices;
  readonly #platform: KeeperPlatform;
  /** Id of the autosave to which this tab writes the open run. */
  #tab: string;
  /** The last written text, so that a paused run is written only once. */
  #written = "";
  #last: LastWritten | undefined;
  /** The reason why the open run cannot be saved. */
  #complaint: string | undefined;
  /** Resolves when the present autosave has been written. */
  #writing: Promise<void> | undefined;
  /** Number of runs that are being opened. Meanwhile the open run may not match the id of its autosave. */
  #openings = 0;
  /** True after the browser was asked not to delete saved runs. */
  #isAsked = false;
  readonly #stopping = new AbortController();
  /** The wait for the next autosave. */
  #timer: ReturnType<typeof setTimeout> | undefined;

  private constructor(services: AppServices, platform: KeeperPlatform, runs: RunStorage, tab: string) {
    this.#services = services;
    this.#platform = platform;
    this.runs = runs;
    this.#tab = tab;
  }

  /** With `goesOn`, this tab continues its former autosave; otherwise it starts a new one. */
  static async open(services: AppServices, goesOn: boolean, platform = browserStorage()): Promise<Keeper> {
    const runs = await RunStorage.open(undefined, dropOldestVectors);
    return new Keeper(services, platform, runs, await claimTab(platform, goesOn));
  }

  get tab(): string {
    return this.#tab;
  }

  get complaint(): string | undefined {
    return this.#complaint;
  }

  /** Starts another autosave. The present one stays as it is. */
  async renew(): Promise<void> {
    this.#tab = await claimTab(this.#platform, false);
    this.#written = "";
    this.#last = undefined;
  }

  /** Continues the autosave `id`, which this tab had before. */
  goOnWith(id: string): void {
    this.#tab = id;
    storeTabId(this.#platform.storage, id);
    this.#written = "";
    this.#last = undefined;
  }

  /** Starts autosaves, which go on until {@link stop}. */
  start(): void {
    const { signal } = this.#stopping;
    const again = async () => {
      await this.autosave();
      if (!signal.aborted) this.#timer = setTimeout(() => void again(), INTERVAL);
    };
    document.addEventListener("visibilitychange", () => void this.autosave(), { signal });
    void again();
  }

  /** Ends autosaves for good. A page never does that, but a test must: its worker goes on with other files. */
  stop(): void {
    this.#stopping.abort();
    clearTimeout(this.#timer);
  }

  /** Writes the open run if it has changed, but not while a run is being computed or replaced. */
  async autosave(): Promise<void> {
    // An unfinished autosave may be older than the state to save.
    while (this.#writing !== undefined) await this.#writing;
    const { frames, store } = this.#services;
    if (this.#openings > 0 || frames.latest === undefined || frames.latest.opening !== undefined) return;
    // While a broken promise is shown again, the run is not at the instant where the person left it.
    if (store.getState().lookBack !== undefined) return;
    this.#writing = this.#save();
    await this.#writing;
  }

  /** Stops autosaves while `open` changes the run and its id, so that neither run is written as the other. */
  async whileOpening<Result>(open: () => Promise<Result>): Promise<Result> {
    this.#openings += 1;
    try {
      await this.#writing;
      return await open();
    } finally {
      this.#openings -= 1;
    }
  }

  async #save(): Promise<void> {
    const { store } = this.#services;
    try {
      await this.#write(await this.#content());
      this.#complaint = undefined;
    } catch (error) {
      const complaint = `This run is not being kept: ${errorWords(error)}`;
      if (this.#complaint === undefined) store.getState().notify(complaint);
      this.#complaint = complaint;
    } finally {
      this.#writing = undefined;
    }
  }

  /** The open run with its position in a lesson, or with the latest instant that it has reached. */
  async #content(): Promise<RunContent> {
    const { store, frames } = this.#services;
    const content = withPlace(await contentNow(this.#services), store.getState());
    const reached = frames.own?.travelled.end ?? content.place.at;
    return content.chapter !== undefined || reached <= content.place.at ? content : { ...content, reached };
  }

  async #write(content: RunContent): Promise<void> {
    const config = inputsDigest({ config: content.inputs.config, commands: [] });
    // A run in which a person has done something keeps its autosave, and another run gets a new one.
    const isLesson = this.#services.store.getState().lesson !== undefined;
    if (this.#last?.isTouched === true && this.#last.config !== config) await this.renew();
    else if (isLesson && this.#last?.own !== undefined) await this.runs.put(beforeLessons(this.#last.own));
    const run = this.#runOf(this.#tab, "auto", nameOf(this.#services), content);
    if (run.text === this.#written) return;
    await this.runs.put(run);
    this.#written = run.text;
    this.#last = { config, isTouched: run.actions > 0 || content.branches.length > 0, own: isLesson ? undefined : run };
  }

  #runOf(id: string, kind: StoredKind, name: string, content: RunContent): StoredRun {
    const { inputs, place } = content;
    return {
      id,
      kind,
      name,
      savedAt: Date.now(),
      seed: inputs.config.seed,
      at: place.at,
      actions: inputs.commands.length,
      text: documentText(content),
    };
  }

  /** Saves the open run under a name. The first time, this also asks the browser not to delete saved runs. */
  async saveAs(name: string): Promise<void> {
    await this.runs.put(this.#runOf(freshId(), "named", name, await this.#content()));
    if (this.#isAsked) return;
    this.#isAsked = true;
    if (await this.#platform.askToKeep()) return;
    const { notify } = this.#services.store.getState();
    notify(`“${name}” is saved. This browser may delete it when it needs room; a file under Share stays.`);
  }

  /** The stored runs without the open one, and without autosaves in which a person did nothing. */
  async others(): Promise<readonly StoredRunSummary[]> {
    const runs = await this.runs.list();
    return runs.filter(({ id, kind, actions }) => id !== this.#tab && (kind === "named" || actions > 0));
  }

  /** The content of a stored run. Throws a {@link WantedError} when its vectors are missing. */
  async read(id: string): Promise<RunContent> {
    const run = await this.runs.get(id);
    if (run === undefined) throw new Error("That run is not kept any more.");
    const read = readDocument(run.text);
    if (read.ok) return read.content;
    if (read.wanted !== undefined) throw new WantedError(read.problem, read.wanted);
    throw new Error(`That run cannot be opened. ${read.problem}`);
  }
}

const keepers = new WeakMap<AppServices, Promise<Keeper>>();

/** The only `Keeper` on this page, which is created by the first call. */
export function keeperOf(services: AppServices, goesOn = true): Promise<Keeper> {
  let keeper = keepers.get(services);
  if (keeper === undefined) {
    keeper = Keeper.open(services, goesOn);
    keepers.set(services, keeper);
    // After a failure the next call tries again, because the person may have allowed storage.
    keeper.catch(() => keepers.delete(services));
  }
  return keeper;
}
