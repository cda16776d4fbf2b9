/** Follows a person's attempt at a puzzle: the moves in the open run, and the outcome that they will have. */
import { errorWords } from "../../../base/wording.ts";
import { withoutMoves } from "../../../data/scenarios/puzzleFile.ts";
import { inputsDigest } from "../../../data/scenarios/scenarioOf.ts";
import type { PuzzleOutcome } from "../../../model/protocol/puzzle.ts";
import { movesIn, type PuzzleMove } from "../../../model/protocol/puzzleMoves.ts";
import { attempt } from "../../page/attempt.ts";
import { startLesson } from "../../page/runChanges.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { AppServices } from "../appContext.ts";
import type { PuzzleLesson } from "../share/puzzleLessons.ts";

export interface PuzzleAttempt {
  readonly moves: readonly PuzzleMove[];
  /** Undefined while it is being computed, and after a failure. */
  readonly outcome?: PuzzleOutcome;
  /** The reason why the outcome could not be computed. */
  readonly failure?: string;
}

/** True if the commands of the run may differ between the two states. A search in all shards is no step of undo. */
function mayDiffer(now: ViewState, before: ViewState): boolean {
  const isOther = now.runId !== before.runId || now.travelled.branch !== before.travelled.branch;
  return isOther || now.undoRuns !== before.undoRuns || now.storeSearch?.at !== before.storeSearch?.at;
}

/** Holds the run at the end of the puzzle, and calls `tell` with each attempt, until the returned function is called. */
export function followAttempts(
  services: AppServices,
  { puzzle }: PuzzleLesson,
  tell: (attempt: PuzzleAttempt) => void,
): () => void {
  const { session, store } = services;
  let judged: { readonly digest: string; readonly judging: AbortController } | undefined;
  let isOver = false;
  const isOpen = () => !isOver && store.getState().lesson?.puzzle === puzzle;
  const look = async () => {
    if (!isOpen()) return;
    // Each run that opens has no limit, also after undo.
    const [, { inputs }] = await Promise.all([session.hold(puzzle.until), session.inputs()]);
    const digest = inputsDigest(inputs);
    if (!isOpen() || digest === judged?.digest) return;
    judged?.judging.abort();
    judged = { digest, judging: new AbortController() };
    const { signal } = judged.judging;
    const moves = movesIn(inputs);
    tell({ moves });
    const found = await services.judgePuzzle(inputs, puzzle, signal).then(
      (outcome) => ({ outcome }),
      (error: unknown) => ({ failure: errorWords(error) }),
    );
    if (signal.aborted) return;
    // The next try computes the same run again.
    if ("failure" in found) judged = undefined;
    tell({ moves, ...found });
  };
  void attempt(services, look);
  const stop = store.subscribe((now, before) => {
    if (mayDiffer(now, before)) void attempt(services, look);
    // A look may have held a run that opened just before the page heard that the puzzle is left.
    if (now.lesson?.puzzle === undefined && before.lesson?.puzzle !== undefined) void session.hold(undefined);
  });
  return () => {
    isOver = true;
    stop();
    judged?.judging.abort();
  };
}

/** Opens the run without its move at `place`, at the instant of that move. Later moves go with it. */
export async function takeBack(services: AppServices, lesson: PuzzleLesson, place: number): Promise<void> {
  await attempt(services, async () => {
    const { inputs } = await services.session.inputs();
    const move = movesIn(inputs)[place];
    if (move === undefined) return;
    await startLesson(services, lesson, { inputs: withoutMoves(inputs, movesIn(inputs).slice(place)), at: move[0].at });
  });
}
