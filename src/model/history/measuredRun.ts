/** Computes one run along its commands, and measures it over a span. Checkpoints stay, to show the run afterwards. */
import type { ReplicaId } from "../../base/ids.ts";
import { after, earlier, type Micros, NEVER } from "../../base/units.ts";
import { clusterNow } from "../cluster/group.ts";
import { runWithIndexes } from "../cluster/indexes.ts";
import { everyFewEvents, type Run } from "../cluster/run.ts";
import type { TimedCommand } from "../protocol/commands.ts";
import { type AimFound, type ComparedRun, type ComparedSpan, settingsOf } from "../protocol/comparison.ts";
import type { RunInputs } from "../protocol/session.ts";
import { pointSpacing, RunMeter } from "../watch/meter.ts";
import { SAMPLE_INTERVAL } from "../watch/outbox.ts";
import { replicaHitBy } from "./aims.ts";
import type { Timeline } from "./timeline.ts";

interface MeasuredParts {
  readonly name: string;
  readonly inputs: RunInputs;
  /** For each command, the replica that it hit in the run from which it comes; undefined if that does not matter. */
  readonly was: readonly (ReplicaId | undefined)[];
  readonly span: ComparedSpan;
  /** The run that is to be computed. It stands before the span or at the span's beginning. */
  readonly run: Run;
  /** The meter that has observed this run so far, or the run that this run is a copy of. */
  readonly meter?: RunMeter | undefined;
  readonly timeline: Timeline;
}

export class MeasuredRun {
  readonly #parts: MeasuredParts;
  readonly #aims: AimFound[] = [];
  #meter: RunMeter;
  #nextSampleAt: Micros;
  #hasBegun = false;
  #hasEnded = false;

  constructor(parts: MeasuredParts) {
    const { run, span, meter } = parts;
    this.#parts = parts;
    this.#meter = new RunMeter(run, pointSpacing(span), meter);
    this.#nextSampleAt = span.from;
  }

  get now(): Micros {
    return this.#parts.run.at;
  }

  /** Computes the run to the end of the span, or until `enough` returns true. Returns true if the end is reached. */
  advance(enough: () => boolean): boolean {
    const { run, span, timeline, inputs } = this.#parts;
    const pauses = everyFewEvents(enough);
    const looks = everyFewEvents(() => {
      timeline.look(run);
      return enough();
    });
    while (!this.#hasEnded) {
      const next = inputs.commands[run.commands.length];
      const goal = earlier(earlier(next?.at ?? NEVER, this.#nextSampleAt), span.to);
      if (!runWithIndexes(run, goal, looks, pauses)) return false;
      if (goal === this.#nextSampleAt) this.#sample();
      if (next?.at === goal) this.#take(next);
      else if (goal === span.to) {
        this.#hasEnded = true;
        this.#meter.end();
      }
    }
    return true;
  }

  #sample(): void {
    const { run, span, timeline } = this.#parts;
    if (!this.#hasBegun) {
      this.#hasBegun = true;
      this.#meter = new RunMeter(run, pointSpacing(span), this.#meter);
      timeline.look(run);
    }
    this.#meter.sample();
    this.#nextSampleAt = after(this.#nextSampleAt, SAMPLE_INTERVAL);
  }

  #take(timed: TimedCommand): void {
    const { run, was } = this.#parts;
    const { at, command } = timed;
    const before = was[run.commands.length];
    run.take(timed);
    if (before === undefined || command.kind !== "aimed") return;
    this.#aims.push({ at, verb: command.verb.kind, was: before, found: replicaHitBy(run.state, command) });
  }

  /** The run with its measured numbers. Call this when the end of the span is reached. */
  result(): ComparedRun {
    const { name, inputs, run } = this.#parts;
    const cluster = clusterNow(run.state);
    return {
      name,
      settings: settingsOf(cluster),
      voters: cluster.replicaCount,
      inputs,
      runHash: run.hash(),
      measures: this.#meter.measures(),
      points: this.#meter.points,
      aims: this.#aims,
    };
  }
}
