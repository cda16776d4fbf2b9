/** Shows a puzzle's goal metrics at the playhead. The final outcome is known in advance, but is never shown early. */
import { Check, X } from "lucide-react";
import { useState } from "react";
import type { Puzzle, PuzzleOutcome } from "../../../../model/protocol/lessons/puzzle.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { formatGoalMetric, type GoalMetric, getGoalReadingAt } from "./puzzleText.ts";

function GoalRow({ figure, hasEnded }: { readonly figure: GoalMetric; readonly hasEnded: boolean }) {
  const { value, label, targetText, isMet, isLoss, progress } = figure;
  const isMissed = hasEnded && !isMet;
  return (
    <li className="puzzle-figure" data-missed={isMissed ? "" : undefined}>
      <strong className={`puzzle-value bold tabular-nums nowrap ${isLoss ? "lost" : "text-main"}`}>{value}</strong>{" "}
      <span className="puzzle-label">
        <span className="strong text-main block">{label}</span>{" "}
        <span className="muted">
          goal: <span className="nowrap">{targetText}</span>
        </span>
      </span>
      <span className="puzzle-sign stack place-centre">
        {isMet ? <Check aria-hidden="true" /> : null}
        {isMissed ? <X aria-hidden="true" /> : null}
        <span className="sr-only">{`, ${isMet ? "met" : "not met"}${hasEnded ? "" : " so far"}`}</span>
      </span>
      {progress === undefined ? null : <span className="puzzle-meter" style={{ scale: `${progress} 1` }} />}
    </li>
  );
}

interface GoalProps {
  readonly puzzle: Puzzle;
  readonly outcome: PuzzleOutcome | undefined;
}

/** Keeps the previous values while a new outcome is being computed. */
export function GoalMetrics({ puzzle, outcome }: GoalProps) {
  const currentReading = useViewState(({ virtualNow }) => outcome && getGoalReadingAt(outcome, virtualNow));
  const [last, setLast] = useState(currentReading);
  if (outcome !== undefined && currentReading !== last) setLast(currentReading);
  const isPast = useViewState(({ virtualNow }) => last !== undefined && last.at <= virtualNow);
  const reading = isPast ? last : undefined;
  const hasEnded = reading?.at === puzzle.until;
  return (
    <ul
      className="puzzle-goal stack gap-1"
      aria-label="Goal"
      data-count={puzzle.goal.length}
      data-solved={hasEnded && outcome?.isSolved ? "" : undefined}
    >
      {puzzle.goal.map((requirement, index) => (
        <GoalRow
          key={index}
          figure={formatGoalMetric(puzzle, requirement, reading?.values[index])}
          hasEnded={hasEnded}
        />
      ))}
    </ul>
  );
}
