/** The puzzles in the list of lessons, each with its number of moves, and a mark once it is solved. */
import { Check } from "lucide-react";
import { type Ref, useMemo } from "react";
import { puzzleNames } from "../../../data/puzzles/puzzles.ts";
import { startLesson } from "../../page/runChanges.ts";
import { solvedPuzzles } from "../../storage/solvedPuzzles.ts";
import { useCloseDialog, useServices } from "../appContext.ts";
import { builtInPuzzle, type PuzzleLesson } from "../share/puzzleLessons.ts";
import { movesWords } from "./puzzleWords.ts";
import "./puzzle.css";

interface PuzzleListProps {
  /** Gets the card of the first puzzle that is not solved, so that the list can open there. */
  readonly next: Ref<HTMLButtonElement>;
}

export function PuzzleList({ next }: PuzzleListProps) {
  const services = useServices();
  const close = useCloseDialog();
  const lessons = useMemo(() => puzzleNames.flatMap((name) => builtInPuzzle(name) ?? []), []);
  const solved = useMemo(solvedPuzzles, []);
  const firstOpen = lessons.find(({ name }) => !solved.has(name)) ?? lessons[0];
  const start = (lesson: PuzzleLesson) => {
    close();
    void startLesson(services, lesson);
  };
  return (
    <>
      <h3 className="large">Puzzles</h3>
      <ul className="puzzles rows gap-3" aria-label="Puzzles">
        {lessons.map((lesson) => {
          const needed = solved.get(lesson.name);
          return (
            <li key={lesson.name}>
              <button
                ref={lesson === firstOpen ? next : undefined}
                type="button"
                className="puzzle-card column apart gap-1 box wide tall pad-y-2 pad-x-3"
                onClick={() => start(lesson)}
              >
                <span className="strong ink">{lesson.title}</span>{" "}
                <span className={needed === undefined ? "note" : "row gap-1 small strong ink"}>
                  {needed === undefined ? null : <Check size={16} aria-hidden="true" />}
                  {needed === undefined ? `in ${movesWords(lesson.puzzle.moves)}` : `solved in ${movesWords(needed)}`}
                </span>
              </button>
            </li>
          );
        })}
      </ul>
    </>
  );
}
