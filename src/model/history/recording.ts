/** Writes a chronicle a part at a time, from a copy of the run. Between two parts the thread can do other work. */
import { earlier, type Micros } from "../../base/units.ts";
import { runWithIndexes } from "../cluster/indexes.ts";
import type { Run } from "../cluster/run.ts";
import type { Chronicle, ChronicleSpan } from "../protocol/chronicle.ts";
import type { RunInputs } from "../protocol/session.ts";
import { monitorOf } from "../watch/monitor.ts";
import { Chronicler } from "./chronicle.ts";
import type { Timeline } from "./timeline.ts";

/** A chronicle without the ids of its run and branch, which the caller adds. */
export type WrittenChronicle = Omit<Chronicle, "runId" | "branch">;

export class Recording {
  readonly chronicler: Chronicler;
  readonly #commands: RunInputs["commands"];
  readonly #span: ChronicleSpan;
  #hasBegun = false;
  #isCut = false;

  /**
   * Begins a chronicle of the run of `timeline`. `near` has written an earlier span: if this span begins where that one
   * ended, its copy of the run goes on. The timeline's inputs must be the same as then.
   */
  constructor(timeline: Timeline, span: ChronicleSpan, near?: Chronicler) {
    const goesOn = near !== undefined && near.run.at === span.from;
    this.chronicler = goesOn ? near : new Chronicler(runBefore(timeline, span.from));
    this.#commands = timeline.inputs.commands;
    this.#span = span;
  }

  /** Writes on until the chronicle is complete, or until `enough` returns true. Returns true if it is complete. */
  advance(enough: () => boolean = () => false): boolean {
    const { from, to, limit } = this.#span;
    const { chronicler } = this;
    if (!this.#hasBegun) {
      if (!this.#goTo(from, enough)) return false;
      chronicler.begin();
      this.#hasBegun = true;
    }
    const isFull = () => chronicler.size >= limit;
    const arrived = this.#goTo(to, () => isFull() || enough());
    this.#isCut = !arrived && isFull();
    return arrived || this.#isCut;
  }

  /** The written chronicle. Call this when it is complete. */
  result(): WrittenChronicle {
    const { from, to } = this.#span;
    const written = this.chronicler.end();
    const last = written.events.at(-1)?.at ?? from;
    return { from, to: this.#isCut ? last : to, isCut: this.#isCut, ...written };
  }

  /** Computes the run up to `until`, before the events and commands of that instant. Returns true if it got there. */
  #goTo(until: Micros, enough: () => boolean): boolean {
    const { run } = this.chronicler;
    for (;;) {
      const next = this.#commands[run.commands.length];
      if (!runWithIndexes(run, earlier(next?.at ?? until, until), enough)) return false;
      if (next === undefined || next.at >= until) return true;
      run.take(next);
    }
  }
}

/** A separate run that stands before `from`, or at virtual time 0. No view gets facts from that run. */
function runBefore(timeline: Timeline, from: Micros): Run {
  const { run } = timeline.replayTo(from);
  monitorOf(run.state).endWaiting();
  return run;
}
