/** The moves of a puzzle: those that are made, each with a button that takes it back, and those that are left. */
import { Undo2 } from "lucide-react";
import type { PuzzleMove } from "../../../model/protocol/puzzleMoves.ts";
import { useServices, useView } from "../appContext.ts";
import { IconButton } from "../controls/IconButton.tsx";
import type { PuzzleLesson } from "../share/puzzleLessons.ts";
import { takeBack } from "./attempts.ts";
import { moveName } from "./puzzleWords.ts";

const HOW = "Your move: press a server, drag a cut across links, or change the kind of store or a setting.";
const HOW_IN_STORE = "Your move: press a machine or a zone, cut the network, or change the kind of store.";

interface MovesProps {
  readonly lesson: PuzzleLesson;
  readonly moves: readonly PuzzleMove[];
  /** True at the end of the run, where no move can be made. */
  readonly isOver: boolean;
}

export function MoveSlots({ lesson, moves, isOver }: MovesProps) {
  const services = useServices();
  const presents = useView((state) => state.presents);
  const how = useView(({ store }) => (store === undefined ? HOW : HOW_IN_STORE));
  const { puzzle } = lesson;
  const numbers = Array.from({ length: Math.max(moves.length, isOver ? 0 : puzzle.moves) }, (_, place) => place + 1);
  if (numbers.length === 0) return null;
  return (
    <ol className="puzzle-moves rows gap-1" aria-label="Moves">
      {numbers.map((number) => {
        const move = moves[number - 1];
        const free = number === moves.length + 1 && !presents ? how : `Move ${number} of ${puzzle.moves}`;
        return (
          <li key={number} className="puzzle-move row target" data-made={move && ""}>
            <span className="puzzle-number rows centre fixed bold" aria-hidden="true">
              {number}
            </span>
            <span className={move === undefined ? "grow quiet" : "grow strong ink"}>
              {move === undefined ? free : moveName(move, puzzle, services.store.getState())}
            </span>
            {number === moves.length ? (
              <IconButton
                className="fixed"
                name="Take this move back"
                title="Take this move back"
                Icon={Undo2}
                onClick={() => void takeBack(services, lesson, number - 1)}
              />
            ) : null}
          </li>
        );
      })}
    </ol>
  );
}
