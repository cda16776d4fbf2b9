import { expect, onTestFinished, vi } from "vitest";
import { assertDefined } from "../../../../../src/base/assert.ts";
import { replicaId } from "../../../../../src/base/ids.ts";
import { startLesson } from "../../../../../src/view/controllers/runLifecycle.ts";
import { isLoadedPuzzle } from "../../../../../src/view/ui/files/scenarios/loadedPuzzle.ts";
import { type PuzzleAttempt, watchPuzzleAttempts } from "../../../../../src/view/ui/teaching/puzzle/attempts.ts";
import { explainPuzzleFailure } from "../../../../../src/view/ui/teaching/puzzle/explainFailure.ts";
import { loadBuiltInPuzzle } from "../../../../../src/view/ui/teaching/puzzle/puzzleLoading.ts";
import { getPuzzleStage } from "../../../../../src/view/ui/teaching/puzzle/puzzleText.ts";
import { createHeadlessPage, type HeadlessPage } from "../../../../support/headlessPage.ts";

export const [r1, r2] = [replicaId(1), replicaId(2)];

export const puzzle = (name: string) => assertDefined(loadBuiltInPuzzle(name), "a puzzle");

/** Follows the puzzle that is open on `page`, as its panel does. */
export function followed(page: HeadlessPage) {
  const { scenario } = page.store.getState();
  if (!isLoadedPuzzle(scenario)) throw new Error("No puzzle is open.");
  let tried: PuzzleAttempt = { moves: [] };
  onTestFinished(watchPuzzleAttempts(page, scenario, (next) => (tried = next)));
  const stands = (stage: string, moves: number) =>
    vi.waitFor(() => {
      expect([getPuzzleStage(scenario.puzzle, tried, page.store.getState()), tried.outcome?.moveCount]).toEqual([
        stage,
        moves,
      ]);
    });
  const notice = () => page.store.getState().notice?.text;
  return {
    ...page,
    page,
    scenario,
    stands,
    notice,
    why: () => explainPuzzleFailure(scenario.puzzle, tried, page.store.getState()),
  };
}

export async function opened(name: string) {
  const page = await createHeadlessPage();
  await page.session.play();
  await startLesson(page, puzzle(name));
  const open = followed(page);
  await open.stands("waiting", 0);
  return open;
}
