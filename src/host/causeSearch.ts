/** Searches for the causes of an outcome in time slices. To cancel a search, stop calling `advance`. */
import { deepEqual } from "../base/equality.ts";
import { addTime, type Micros, maxTime, micros } from "../base/units.ts";
import { findCauses } from "../model/causes/findCauses.ts";
import { identifyOutcome } from "../model/causes/outcome.ts";
import { Replayer, type Work } from "../model/causes/replayer.ts";
import type { Timeline } from "../model/history/checkpointTimeline.ts";
import type { DatasetContent } from "../model/protocol/dataset.ts";
import type { CauseSearchState, OutcomeCauses, OutcomeEvent } from "../model/protocol/events/outcomeCauses.ts";
import type { RealClock } from "./realClock.ts";
import { advanceInSlices } from "./timeSlices.ts";

/** The real time after which an unfinished search reports its progress. */
const PROGRESS_INTERVAL_MS = 100;

export class CauseSearch {
  readonly #event: OutcomeEvent;
  readonly #replayer: Replayer;
  readonly #work: Work<OutcomeCauses | undefined>;
  #result: CauseSearchState | undefined;

  constructor(event: OutcomeEvent, playhead: Micros, timeline: Timeline, dataset: DatasetContent) {
    this.#event = event;
    this.#replayer = new Replayer(timeline.forkFor(timeline.inputs), dataset);
    this.#work = this.#search(addTime(maxTime(playhead, event.at), micros(1)));
  }

  isUnfinished(event: OutcomeEvent): boolean {
    return this.#result === undefined && deepEqual(event, this.#event);
  }

  async advance(clock: RealClock): Promise<CauseSearchState> {
    const deadline = clock.now() + PROGRESS_INTERVAL_MS;
    await advanceInSlices(clock, (shouldStop) => {
      this.#replayer.shouldPause = shouldStop;
      const step = this.#work.next();
      if (step.done) this.#result ??= { isDone: true, causes: step.value };
      return step.done === true || clock.now() >= deadline;
    });
    return this.#result ?? { isDone: false, replayCount: this.#replayer.replayCount };
  }

  *#search(now: Micros): Work<OutcomeCauses | undefined> {
    const outcome = yield* identifyOutcome(this.#replayer, this.#event, now);
    return outcome && (yield* findCauses(this.#replayer, outcome, now));
  }
}
