/** Runs a state machine over a span of virtual time, in the total order of events: by time, then by source. */
import type { Micros } from "./units.ts";

/** An input with its place in the order of events; `counter` is its number among the inputs of its source. */
export interface TimedInput<Input> {
  readonly at: Micros;
  readonly source: number;
  readonly counter: number;
  readonly input: Input;
}

/** The methods of a state machine that {@link interleave} calls. */
export interface Machine<Input, Processed> {
  /** The machine's id, which is also the source of its timers. */
  readonly address: number;
  /** The time at which the next timer fires; `NEVER` when none is set. */
  nextTimerAt(): Micros;
  /** The input that tells the machine that its next timer fires. */
  dueTimer(): Input;
  process(input: Input, at: Micros, source: number): Processed;
}

/**
 * Lets `machine` process `inputs`, which are in order and due before `until`, and its timers that fire before `until`,
 * but at most `limit` events. Returns the results, and how many of the inputs were `inputCount`.
 */
export function interleave<Input, Processed>(
  machine: Machine<Input, Processed>,
  inputs: readonly TimedInput<Input>[],
  until: Micros,
  limit: number,
): { readonly processed: readonly Processed[]; readonly inputCount: number } {
  const processedSteps: Processed[] = [];
  let inputCount = 0;
  while (processedSteps.length < limit) {
    const next = inputs[inputCount];
    const timerAt = machine.nextTimerAt();
    const isTimerFirst =
      next === undefined || timerAt < next.at || (timerAt === next.at && machine.address < next.source);
    if (isTimerFirst && timerAt < until) {
      processedSteps.push(machine.process(machine.dueTimer(), timerAt, machine.address));
    } else if (next !== undefined) {
      inputCount += 1;
      processedSteps.push(machine.process(next.input, next.at, next.source));
    } else {
      break;
    }
  }
  return { processed: processedSteps, inputCount };
}
