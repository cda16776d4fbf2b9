/**
 * Tracks the user's attempt at a puzzle. The moves are simply the run's unscripted commands, so undo, branching and
 * reloading need no special handling. A worker computes the outcome in advance.
 */

import { errorMessage } from "../../../../base/formatText.ts";
import { inputsDigest } from "../../../../data/scenarios/exportScenario.ts";
import { withoutMoves } from "../../../../data/scenarios/lessons/puzzleFile.ts";
import type { PuzzleOutcome } from "../../../../model/protocol/lessons/puzzle.ts";
import { movesIn, type PuzzleMove } from "../../../../model/protocol/lessons/puzzleMoves.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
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
function mayDiffer(current: ViewState, previous: ViewState): boolean {
  const isOtherRun = current.runId !== previous.runId || current.extent.branch !== previous.extent.branch;
  return isOtherRun || current.undoRuns !== previous.undoRuns || current.search.sent?.at !== previous.search.sent?.at;
}

/** Calls `onAttempt` when the moves or outcome change. Returns a cleanup function. */
export function watchPuzzleAttempts(
  services: AppServices,
  { puzzle }: LoadedPuzzle,
  onAttempt: (attempt: PuzzleAttempt) => void,
): () => void {
  const { session, store } = services;
  let judgement: { readonly digest: string; readonly controller: AbortController } | undefined;
  let isCancelled = false;
  const isOpen = () => !isCancelled && store.getState().scenario?.puzzle === puzzle;
  const judgeIfChanged = async () => {
    if (!isOpen()) return;
    const { inputs } = await session.inputs();
    const digest = inputsDigest(inputs);
    if (!isOpen() || digest === judgement?.digest) return;
    judgement?.controller.abort();
    judgement = { digest, controller: new AbortController() };
    const { signal } = judgement.controller;
    const moves = movesIn(inputs);
    onAttempt({ moves });
    const result = await services.judgePuzzle(inputs, puzzle, signal).then(
      (outcome) => ({ outcome }),
      (error: unknown) => ({ failure: errorMessage(error) }),
    );
    if (signal.aborted) return;
    // Forget a failed computation, so that the next attempt retries it.
    if ("failure" in result) judgement = undefined;
    onAttempt({ moves, ...result });
  };
  void notifyOnError(services, judgeIfChanged);
  const stop = store.subscribe((current, previous) => {
    if (mayDiffer(current, previous)) void notifyOnError(services, judgeIfChanged);
  });
  return () => {
    isCancelled = true;
    stop();
    judgement?.controller.abort();
  };
}

/** Removes the move at `moveIndex` and all later moves, and rewinds to the time of that move. */
export const takeBackMove = intention(async (turn, scenario: LoadedPuzzle, moveIndex: number): Promise<void> => {
  const { inputs } = await turn.session.inputs();
  const move = movesIn(inputs)[moveIndex];
  if (move === undefined) return;
  await startLesson(turn, scenario, {
    inputs: withoutMoves(inputs, movesIn(inputs).slice(moveIndex)),
    at: move[0].at,
  });
});
