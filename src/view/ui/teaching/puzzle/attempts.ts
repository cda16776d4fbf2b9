/**
 * Tracks the user's attempt at a puzzle. The moves are simply the run's unscripted commands, so undo, branching and
 * reloading need no special handling. A worker computes the outcome in advance.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import { withoutMoves } from "../../../../data/scenarios/lessons/puzzleFile.ts";
import type { PuzzleOutcome } from "../../../../model/protocol/lessons/puzzle.ts";
import { movesIn, type PuzzleMove } from "../../../../model/protocol/lessons/puzzleMoves.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { startLesson } from "../../../controllers/runLifecycle.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { LoadedPuzzle } from "../../files/scenarios/loadedPuzzle.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

export interface PuzzleAttempt {
  readonly moves: readonly PuzzleMove[];
  /** Undefined while it is being computed, and after a failure. */
  readonly outcome?: PuzzleOutcome;
  /** The reason why the outcome could not be computed. */
  readonly failure?: string;
}

/**
 * True if the run's commands may have changed. A cross-shard search is checked separately, because it adds no undo
 * step.
 */
function mayDiffer(now: ViewState, before: ViewState): boolean {
  const isOther = now.runId !== before.runId || now.travelled.branch !== before.travelled.branch;
  return isOther || now.undoRuns !== before.undoRuns || now.search.sent?.at !== before.search.sent?.at;
}

/**
 * Stops the run at the puzzle's end time, and calls `onAttempt` when the moves or outcome change. Returns a cleanup
 * function.
 */
export function watchPuzzleAttempts(
  services: AppServices,
  { puzzle }: LoadedPuzzle,
  onAttempt: (attempt: PuzzleAttempt) => void,
): () => void {
  const { session, store } = services;
  let judged: { readonly digest: string; readonly judging: AbortController } | undefined;
  let isOver = false;
  const isOpen = () => !isOver && store.getState().scenario?.puzzle === puzzle;
  const look = async () => {
    if (!isOpen()) return;
    // Set the limit every time, because a newly opened run has none, even after undo.
    const [, { inputs }] = await Promise.all([session.hold(puzzle.until), session.inputs()]);
    const digest = inputsDigest(inputs);
    if (!isOpen() || digest === judged?.digest) return;
    judged?.judging.abort();
    judged = { digest, judging: new AbortController() };
    const { signal } = judged.judging;
    const moves = movesIn(inputs);
    onAttempt({ moves });
    const found = await services.judgePuzzle(inputs, puzzle, signal).then(
      (outcome) => ({ outcome }),
      (error: unknown) => ({ failure: errorMessage(error) }),
    );
    if (signal.aborted) return;
    // Forget a failed computation, so that the next attempt retries it.
    if ("failure" in found) judged = undefined;
    onAttempt({ moves, ...found });
  };
  void notifyOnError(services, look);
  const stop = store.subscribe((now, before) => {
    if (mayDiffer(now, before)) void notifyOnError(services, look);
    // Release the limit, which may have been set on a run that opened just as the user left the puzzle.
    if (now.scenario?.puzzle === undefined && before.scenario?.puzzle !== undefined) void session.hold(undefined);
  });
  return () => {
    isOver = true;
    stop();
    judged?.judging.abort();
  };
}

/** Removes the move at index `place` and all later moves, and rewinds to the time of that move. */
export async function takeBackMove(services: AppServices, scenario: LoadedPuzzle, place: number): Promise<void> {
  await notifyOnError(services, async () => {
    const { inputs } = await services.session.inputs();
    const move = movesIn(inputs)[place];
    if (move === undefined) return;
    await startLesson(services, scenario, {
      inputs: withoutMoves(inputs, movesIn(inputs).slice(place)),
      at: move[0].at,
    });
  });
}
