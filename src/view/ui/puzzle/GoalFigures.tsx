/** The numbers of a puzzle's goal at the playhead, large enough for the back of a lecture hall. */
import { Check, X } from "lucide-react";
import { useState } from "react";
import type { Puzzle, PuzzleOutcome } from "../../../model/protocol/puzzle.ts";
import { useView } from "../appContext.ts";
import { type GoalFigure, goalFigure, readingAt } from "./puzzleWords.ts";

function Figure({ figure, isOver }: { readonly figure: GoalFigure; readonly isOver: boolean }) {
  const { value, label, wanted, isMet, isLoss, share } = figure;
  const isMissed = isOver && !isMet;
  return (
    <li className="puzzle-figure" data-missed={isMissed ? "" : undefined}>
      <strong className={`puzzle-value bold digits unbroken ${isLoss ? "lost" : "ink"}`}>{value}</strong>{" "}
      <span className="puzzle-label">
        <span className="strong ink block">{label}</span>{" "}
        <span className="quiet">
          goal: <span className="unbroken">{wanted}</span>
        </span>
      </span>
      <span className="puzzle-sign rows centre">
        {isMet ? <Check aria-hidden="true" /> : null}
        {isMissed ? <X aria-hidden="true" /> : null}
        <span className="only-read">{`, ${isMet ? "met" : "not met"}${isOver ? "" : " so far"}`}</span>
      </span>
      {share === undefined ? null : <span className="puzzle-meter" style={{ scale: `${share} 1` }} />}
    </li>
  );
}

interface GoalProps {
  readonly puzzle: Puzzle;
  readonly outcome: PuzzleOutcome | undefined;
}

/** The goal. While a new outcome is being computed, the numbers stay as they were. */
export function GoalFigures({ puzzle, outcome }: GoalProps) {
  const fresh = useView(({ virtualNow }) => outcome && readingAt(outcome, virtualNow));
  const [last, setLast] = useState(fresh);
  if (outcome !== undefined && fresh !== last) setLast(fresh);
  const isPast = useView(({ virtualNow }) => last !== undefined && last.at <= virtualNow);
  const reading = isPast ? last : undefined;
  const isOver = reading?.at === puzzle.until;
  return (
    <ul
      className="puzzle-goal rows gap-1"
      aria-label="Goal"
      data-count={puzzle.goal.length}
      data-solved={isOver && outcome?.isSolved ? "" : undefined}
    >
      {puzzle.goal.map((requirement, place) => (
        <Figure key={place} figure={goalFigure(puzzle, requirement, reading?.values[place])} isOver={isOver} />
      ))}
    </ul>
  );
}
