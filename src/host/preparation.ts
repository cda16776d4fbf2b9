/**
 * Builds a search index before the command that sets it takes effect, in slices, while the run stands still. If the
 * building is given up, nothing has changed.
 */
import type { Turns } from "../base/turns.ts";
import type { PersonalCommand } from "../model/protocol/commands.ts";
import type { SearchIndexConfig } from "../model/protocol/config.ts";
import type { Indexing } from "../model/protocol/frame.ts";
import type { IndexProgress } from "../model/protocol/searchIndex.ts";
import { afterOtherWork, type RealClock } from "./realClock.ts";
import type { RecordedOutcome } from "./steerable.ts";

/** Builds the index for `budget` milliseconds of real time. Returns its progress; undefined without a run for it. */
export type BuildSlice = (index: SearchIndexConfig, budget: number) => Promise<IndexProgress | undefined>;

/** Milliseconds of real time for one slice of work. Frames are pulled between two slices. */
const SLICE = 40;

const GIVEN_UP: RecordedOutcome = {
  taken: false,
  problem: { field: "index", message: "Building the index was given up: nothing has changed." },
};

export class Preparation {
  readonly #turns: Turns;
  readonly #clock: RealClock;
  readonly #build: BuildSlice;
  readonly #goOn: () => void;
  /** Number of preparations begun or given up so far: only the latest one continues. */
  #count = 0;
  #underWay = 0;
  #progress: IndexProgress | undefined;

  /** `goOn` is called whenever the run may go on. */
  constructor(turns: Turns, clock: RealClock, build: BuildSlice, goOn: () => void) {
    this.#turns = turns;
    this.#clock = clock;
    this.#build = build;
    this.#goOn = goOn;
  }

  /** True while the run has to stand still because an index is being built for it. */
  get isOn(): boolean {
    return this.#underWay > 0;
  }

  cancel(): void {
    this.#count += 1;
  }

  /** Calls `take`, which carries out `command`. If the command sets a search index, that index is built first. */
  async before(command: PersonalCommand, take: () => Promise<RecordedOutcome>): Promise<RecordedOutcome> {
    if (command.kind !== "setSearchIndex" || command.index === undefined) return await take();
    const { index } = command;
    this.#count += 1;
    const count = this.#count;
    this.#underWay += 1;
    try {
      for (let isBuilt = false; !isBuilt; ) {
        if (count !== this.#count) return GIVEN_UP;
        const progress = await this.#turns.take(() => this.#build(index, SLICE));
        this.#progress = progress;
        isBuilt = progress === undefined || progress.done === progress.total;
        // Other work of this thread runs between two slices.
        if (!isBuilt) await afterOtherWork(this.#clock);
      }
      return count === this.#count ? await take() : GIVEN_UP;
    } finally {
      this.#underWay -= 1;
      if (this.#underWay === 0) {
        this.#progress = undefined;
        this.#goOn();
      }
    }
  }

  /**
   * The progress of search indexes that the frame shows: the indexes of a replay under way, else the index that a
   * command sets, else the indexes that the run waits for. Only the first two can be cancelled.
   */
  indexing(ofWay: IndexProgress | undefined, ofRun: IndexProgress | undefined): Indexing | undefined {
    const given = ofWay ?? this.#progress;
    if (given !== undefined) return { ...given, canCancel: true };
    return ofRun && { ...ofRun, canCancel: false };
  }
}
