/**
 * Writes down the events of a past span of the open run, and finds the reasons for an event. Both are computed in
 * slices from copies of the run, which itself goes on meanwhile.
 */
import { Turns } from "../base/turns.ts";
import { earlier, type Micros, micros, seconds, ZERO } from "../base/units.ts";
import { everyFewEvents } from "../model/cluster/run.ts";
import type { ClusterState } from "../model/cluster/state.ts";
import type { Chronicler } from "../model/history/chronicle.ts";
import { Recording, type WrittenChronicle } from "../model/history/recording.ts";
import type { Timeline } from "../model/history/timeline.ts";
import { explain } from "../model/history/why.ts";
import type { ChronicleSpan, Explanation, WhyQuestion } from "../model/protocol/chronicle.ts";
import { monitorOf } from "../model/watch/monitor.ts";
import { afterOtherWork, type RealClock } from "./realClock.ts";

/** Milliseconds of real time for one slice of work: shorter than the time between two frames. */
const SLICE = 6;
/** Number of events between two looks at the clock of real time. */
const EVENTS_PER_LOOK = 32;
/** Spans of virtual time before an event in which its reasons are looked for, the shortest first. */
const REACHES: readonly Micros[] = [seconds(1), seconds(5), seconds(25), seconds(125)];
/** Shortest span of virtual time before an event in which its reasons are looked for. */
const LEAST_REACH = seconds(1);
/**
 * Largest number of events before an event among which its reasons are looked for: usually, and after a person has
 * asked to look further back.
 */
const WHY_LIMIT = 40_000;
const FAR_LIMIT = 300_000;

export class Chronicles {
  readonly #timeline: Timeline;
  readonly #clock: RealClock;
  readonly #turns = new Turns();
  /** The chronicler that wrote the last span. A span that begins where that one ended need not be replayed. */
  #near: Chronicler | undefined;

  constructor(timeline: Timeline, clock: RealClock) {
    this.#timeline = timeline;
    this.#clock = clock;
  }

  /** Forgets the last span, because the commands of the run have changed. */
  branched(): void {
    this.#near = undefined;
  }

  /** The events of `span`, as far as the run has been: up to `end`. */
  record(span: ChronicleSpan, end: Micros): Promise<WrittenChronicle> {
    return this.#turns.take(() => this.#write(withinRun(span, end)));
  }

  /** A copy of the run at `at`: everything before has happened, and the commands of `at` have taken effect. */
  standing(at: Micros): Promise<ClusterState> {
    return this.#turns.take(async () => {
      const way = this.#timeline.replayTo(at);
      const { state } = way.run;
      monitorOf(state).endWaiting();
      await this.#inSlices((enough) => way.advance(enough));
      return state;
    });
  }

  /** The reasons for an event, looked for as far back as necessary; undefined if the event did not happen. */
  why(question: WhyQuestion): Promise<Explanation | undefined> {
    return this.#turns.take(async () => {
      if (question.reach !== undefined) return await this.#far(question, question.reach);
      let found: Explanation | undefined;
      for (const reach of REACHES) {
        const looked = await this.#look(question, reach, WHY_LIMIT);
        // A chronicle that was cut short may end before the event in question.
        if (looked === "too much") break;
        found = looked ?? found;
        if (question.at <= reach || (looked !== undefined && looked.lookedBack === undefined)) break;
      }
      return found;
    });
  }

  /** Looks for reasons within `reach` before the event. The span is halved as long as it has too many events. */
  async #far(question: WhyQuestion, reach: Micros): Promise<Explanation | undefined> {
    let isLess = false;
    for (let tried = reach; tried >= LEAST_REACH; tried = micros(Math.floor(tried / 2))) {
      const looked = await this.#look(question, tried, FAR_LIMIT);
      if (looked === "too much") {
        isLess = true;
        continue;
      }
      const { lookedBack } = looked ?? {};
      return isLess && looked && lookedBack ? { ...looked, lookedBack: { ...lookedBack, goesOn: false } } : looked;
    }
    return undefined;
  }

  async #look(question: WhyQuestion, reach: Micros, limit: number): Promise<Explanation | "too much" | undefined> {
    const from = micros(Math.max(ZERO, question.at - reach));
    const written = await this.#write({ from, to: micros(question.at + 1), limit });
    if (written.isCut) return "too much";
    const explained = explain(written, question);
    if (explained === undefined || from === ZERO || !explained.isShort) return explained?.explanation;
    return { ...explained.explanation, lookedBack: { to: from, goesOn: true } };
  }

  async #write(span: ChronicleSpan): Promise<WrittenChronicle> {
    const near = this.#near;
    this.#near = undefined;
    const recording = new Recording(this.#timeline, span, near);
    const { inputs } = this.#timeline;
    await this.#inSlices((enough) => recording.advance(enough));
    if (inputs === this.#timeline.inputs) this.#near = recording.chronicler;
    return recording.result();
  }

  /** Calls `advance` until it returns true. Other work of this thread runs between the slices. */
  async #inSlices(advance: (enough: () => boolean) => boolean): Promise<void> {
    let end = this.#clock.now() + SLICE;
    const enough = everyFewEvents(() => this.#clock.now() >= end, EVENTS_PER_LOOK);
    while (!advance(enough)) {
      await afterOtherWork(this.#clock);
      end = this.#clock.now() + SLICE;
    }
  }
}

/** The part of `span` that is not after `end`, the latest instant that the run has reached. */
function withinRun({ from, to, limit }: ChronicleSpan, end: Micros): ChronicleSpan {
  const until = earlier(to, micros(end + 1));
  return { from: earlier(from, until), to: until, limit };
}
