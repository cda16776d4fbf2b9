/** Lists the moves made and remaining in a puzzle, with a button that takes back the last one. */

import { Undo2 } from "lucide-react";
import { isOverloadPuzzle } from "../../../../model/protocol/lessons/puzzle.ts";
import type { PuzzleMove } from "../../../../model/protocol/lessons/puzzleMoves.ts";
import type { LoadedPuzzle } from "../../files/scenarios/loadedPuzzle.ts";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { takeBackMove } from "./attempts.ts";
import { describePuzzleMove } from "./puzzleText.ts";

const MOVE_HINT = "Your move: click a replica, drag across links to partition them, or change the mode or a setting.";
const SHARDED_MOVE_HINT = "Your move: click a machine or zone, partition the network, or change the replication mode.";
const OVERLOAD_MOVE_HINT = "Your move: turn on one of the remedies below, or change a setting.";

interface MovesProps {
  readonly scenario: LoadedPuzzle;
  readonly moves: readonly PuzzleMove[];
  /** True at the end of the run, where no move can be made. */
  readonly hasEnded: boolean;
}

export function MoveList({ scenario, moves, hasEnded }: MovesProps) {
  const services = useServices();
  const isPresenting = useViewState((state) => state.isPresenting);
  const hint = isOverloadPuzzle(scenario.puzzle) ? OVERLOAD_MOVE_HINT : MOVE_HINT;
  const moveHint = useViewState(({ sharded }) => (sharded === undefined ? hint : SHARDED_MOVE_HINT));
  const { puzzle } = scenario;
  const numbers = Array.from({ length: Math.max(moves.length, hasEnded ? 0 : puzzle.moves) }, (_, index) => index + 1);
  if (numbers.length === 0) return null;
  return (
    <ol className="puzzle-moves stack gap-1" aria-label="Moves">
      {numbers.map((number) => {
        const move = moves[number - 1];
        const emptySlotText =
          number === moves.length + 1 && !isPresenting ? moveHint : `Move ${number} of ${puzzle.moves}`;
        return (
          <li key={number} className="puzzle-move row tap-target" data-made={move && ""}>
            <span className="puzzle-number stack place-centre flex-none bold" aria-hidden="true">
              {number}
            </span>
            <span className={move === undefined ? "grow muted" : "grow strong text-main"}>
              {move === undefined ? emptySlotText : describePuzzleMove(move, puzzle, services.store.getState())}
            </span>
            {number === moves.length ? (
              <IconButton
                className="flex-none"
                name="Undo this move"
                title="Undo this move"
                Icon={Undo2}
                onClick={() => void takeBackMove(services, scenario, number - 1)}
              />
            ) : null}
          </li>
        );
      })}
    </ol>
  );
}
