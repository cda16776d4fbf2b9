/** Computes a run before it opens: in slices, so that frames can be pulled meanwhile and the opening cancelled. */
import type { Turns } from "../base/turns.ts";
import { everyFewEvents } from "../model/cluster/run.ts";
import type { Replay } from "../model/history/replay.ts";
import type { Opening } from "../model/protocol/frame.ts";
import type { IndexProgress } from "../model/protocol/searchIndex.ts";
import { afterOtherWork, type RealClock } from "./realClock.ts";
import type { Travel } from "./travel.ts";

/** Milliseconds of real time for the first slice of work: enough for an ordinary opening. */
const FIRST_SLICE = 80;
/** Milliseconds of real time for every other slice. The page shows the progress thirty times a second. */
const SLICE = 30;

/** A replay to another instant or to another run, and the action at its end. */
export interface Journey {
  readonly way: Replay;
  readonly travel: Travel;
  readonly arrive: () => Promise<unknown>;
}

export class Opener {
  readonly #turns: Turns;
  readonly #clock: RealClock;
  readonly #goOn: () => void;
  /** The last journey that was begun. An earlier one that ends later has no effect. */
  #last: Journey | undefined;
  /** The journey that is being computed in slices. */
  #underWay: Journey | undefined;
  #isClosed = false;

  /** `goOn` is called when the run that stood still meanwhile may go on. */
  constructor(turns: Turns, clock: RealClock, goOn: () => void) {
    this.#turns = turns;
    this.#clock = clock;
    this.#goOn = goOn;
  }

  /** Progress of the run that is being computed; undefined while there is none. */
  get progress(): Opening | undefined {
    const way = this.#underWay?.way;
    return way === undefined ? undefined : { reached: way.run.at, end: way.end };
  }

  /** Progress of the search indexes that this run waits for; undefined while it waits for none. */
  get indexing(): IndexProgress | undefined {
    return this.#underWay?.way.indexing;
  }

  /** Computes the replay that `plan` returns, then does the action at its end. False if cancelled or replaced. */
  async go(plan: () => Promise<Journey | undefined>): Promise<boolean> {
    const journey = await this.#turns.take(async () => {
      const planned = await plan();
      // The session may have closed while the journey was planned.
      if (planned === undefined || this.#isClosed) return undefined;
      this.#last = planned;
      this.#underWay = undefined;
      if (!this.#slice(planned, FIRST_SLICE)) {
        this.#underWay = planned;
        return planned;
      }
      await planned.arrive();
      return "arrived";
    });
    if (journey === "arrived") return true;
    if (journey === undefined) return false;
    try {
      if (!(await this.#finish(journey))) return false;
      return await this.#turns.take(async () => {
        // While this journey waited for its turn, another may have begun and ended.
        if (this.#last !== journey) return false;
        await journey.arrive();
        return true;
      });
    } finally {
      this.#goOn();
    }
  }

  /** Computes the rest of the journey. Returns false if it was cancelled or another one was begun. */
  async #finish(journey: Journey): Promise<boolean> {
    try {
      while (this.#underWay === journey) {
        if (this.#slice(journey, SLICE)) return true;
        await afterOtherWork(this.#clock);
      }
      return false;
    } finally {
      if (this.#underWay === journey) this.#underWay = undefined;
    }
  }

  cancel(): void {
    this.#underWay = undefined;
  }

  /** Gives up every journey for good. */
  close(): void {
    this.#isClosed = true;
    this.#last = undefined;
    this.cancel();
  }

  #slice({ way, travel }: Journey, budget: number): boolean {
    const until = this.#clock.now() + budget;
    const look = () => {
      travel.look(way);
      return this.#clock.now() >= until;
    };
    return way.advance(everyFewEvents(look));
  }
}
