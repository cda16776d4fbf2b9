/** Messages between an experiment and its child processes. */
import type { Flags } from "./experiments/experiment.ts";

/** An experiment to be run, with everything on which the results of its trials depend. */
export interface ExperimentOrder {
  readonly experiment: string;
  readonly subject?: string | undefined;
  readonly flags: Flags;
  /** Number of seeds for each case. */
  readonly trials: number;
  readonly seed: number;
}

/** Work for one child process: trials with consecutive seeds of the case at `position`, counted from 0. */
export interface Piece {
  readonly order: ExperimentOrder;
  readonly position: number;
  readonly firstSeed: number;
  readonly count: number;
}

/** Divides the trials from number `from` up to, but without, `to` into pieces of at most `size` trials of one case. */
export function piecesOf(order: ExperimentOrder, from: number, to: number, size: number): readonly Piece[] {
  const pieces: Piece[] = [];
  for (let at = from; at < to; at += pieces.at(-1)?.count ?? 1) {
    const position = Math.floor(at / order.trials);
    const done = at - position * order.trials;
    const count = Math.min(size, order.trials - done, to - at);
    pieces.push({ order, position, firstSeed: order.seed + done, count });
  }
  return pieces;
}
