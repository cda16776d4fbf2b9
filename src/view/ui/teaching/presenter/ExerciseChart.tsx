/**
 * A scatter plot of a class exercise's results, with one mark for each outcome of each action. It replaces the stage.
 */
import { scaleLinear } from "d3";
import { type KeyboardEvent, useState } from "react";
import { createPortal } from "react-dom";
import { useEqualViewState, useServices } from "../../shared/hooks/appContext.ts";
import { useRootAttribute } from "../../shared/hooks/useRootAttribute.ts";
import { type ClassExercise, getProjectedExercise, getSubmissionKey, playSubmission } from "./classExercise.ts";
import { describeExerciseMark, type ExerciseMark, groupExerciseResults } from "./exerciseResults.ts";
import "./exerciseChart.css";

/** SVG paths for each action, by index, in a 20×20 box. */
const SHAPES = [
  "M3 0L10 7L17 0L20 3L13 10L20 17L17 20L10 13L3 20L0 17L7 10L0 3z",
  "M2 2h16v16H2z",
  "M10 0L20 19H0z",
  "M1 10a9 9 0 1 0 18 0a9 9 0 1 0-18 0",
];
const NO_ACTION_SHAPE = "M0 7h20v6H0z";

const ARROWS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** A mark grows with its number of runs, up to this limit. Smaller marks are drawn on top, so that none is hidden. */
const MAX_SCALED_RUNS = 12;

function getMarkScale(runs: number): number {
  return Math.cbrt(Math.min(runs, MAX_SCALED_RUNS));
}

function Shape({ action }: { readonly action: number | null }) {
  return (
    <svg className="exercise-shape" viewBox="0 0 20 20" data-action={action ?? undefined} aria-hidden="true">
      <path d={action === null ? NO_ACTION_SHAPE : SHAPES[action]} />
    </svg>
  );
}

/** Maps values from 0 up to a round number onto percentages, with integer ticks. */
function createAxis(marks: readonly ExerciseMark[], measure: number, ticks: number) {
  const maxValue = Math.max(ticks, ...marks.map(({ values }) => values[measure] ?? 0));
  const scale = scaleLinear([0, maxValue], [0, 100]).nice(ticks);
  return { positionOf: (value = 0) => `${scale(value)}%`, ticks: scale.ticks(ticks).filter(Number.isInteger) };
}

function Legend({ exercise, marks }: { readonly exercise: ClassExercise; readonly marks: readonly ExerciseMark[] }) {
  const actions = [
    ...exercise.scheduled.actions.map(({ say }, action) => ({ say, action })),
    { say: "No action", action: null },
  ];
  return (
    <ul className="exercise-legend" aria-label="Runs per action">
      {actions.map(({ say, action }) => (
        <li key={action ?? "none"}>
          <Shape action={action} />
          <span className="grow">{say} </span>
          <strong className="tabular-nums">
            {marks.reduce((sum, { press, runCount }) => sum + (press.action === action ? runCount : 0), 0)}
          </strong>
        </li>
      ))}
    </ul>
  );
}

function Chart({ exercise }: { readonly exercise: ClassExercise }) {
  const services = useServices();
  useRootAttribute("exerciseChart", "");
  const [selectedKey, setSelectedKey] = useState<string>();
  const { scheduled } = exercise;
  const marks = groupExerciseResults(exercise);
  const [yAxis, xAxis] = [createAxis(marks, 0, 4), createAxis(marks, 1, 6)];
  const selectedMark = marks.find(({ press }) => getSubmissionKey(press) === selectedKey);
  const createKeyHandler = (index: number) => (event: KeyboardEvent<HTMLElement>) => {
    const delta = ARROWS[event.key];
    if (delta === undefined) return;
    event.preventDefault();
    event.currentTarget.parentElement
      ?.querySelectorAll("button")
      [(index + delta + marks.length) % marks.length]?.focus();
  };
  return (
    <section className="exercise-chart" aria-label="Exercise results">
      <p className="exercise-up bold">↑ {scheduled.measures[0]?.label}</p>
      <div className="exercise-field">
        <div className="muted tabular-nums" aria-hidden="true">
          {yAxis.ticks.map((tick) => (
            <span key={tick} className="exercise-level" style={{ bottom: yAxis.positionOf(tick) }} data-tick={tick} />
          ))}
          {xAxis.ticks.map((tick) => (
            <span key={tick} className="exercise-tick" style={{ left: xAxis.positionOf(tick) }} data-tick={tick} />
          ))}
        </div>
        {marks.map((mark, index) => {
          const { press, runCount, values } = mark;
          // Marks at the same point are placed side by side.
          const overlapping = marks.filter((otherMark) => String(otherMark.values) === String(values));
          const offset = overlapping.indexOf(mark) - (overlapping.length - 1) / 2;
          return (
            <button
              key={getSubmissionKey(press)}
              type="button"
              className="exercise-mark"
              style={{
                bottom: yAxis.positionOf(values[0]),
                left: `calc(${xAxis.positionOf(values[1])} + ${offset} * var(--unit))`,
                fontSize: `${getMarkScale(runCount)}em`,
                zIndex: MAX_SCALED_RUNS - Math.min(runCount, MAX_SCALED_RUNS),
              }}
              tabIndex={mark === (selectedMark ?? marks[0]) ? 0 : -1}
              aria-label={`${describeExerciseMark(scheduled, mark)} Play this run.`}
              onFocus={() => setSelectedKey(getSubmissionKey(press))}
              onPointerEnter={() => setSelectedKey(getSubmissionKey(press))}
              onKeyDown={createKeyHandler(index)}
              onClick={() => void playSubmission(services, exercise, press)}
            >
              <Shape action={press.action} />
            </button>
          );
        })}
      </div>
      <p className="exercise-across bold">{scheduled.measures[1]?.label} →</p>
      <div className="exercise-side">
        <Legend exercise={exercise} marks={marks} />
        <p className="exercise-caption muted" aria-hidden="true">
          {selectedMark === undefined
            ? "Select a mark to replay it. Larger marks represent more runs."
            : describeExerciseMark(scheduled, selectedMark)}
        </p>
      </div>
    </section>
  );
}

export function ExerciseChart() {
  const exercise = useEqualViewState((state) => {
    const projected = getProjectedExercise(state);
    return projected?.isRevealed === true ? projected : undefined;
  });
  const stage = document.querySelector(".app-stage");
  return exercise === undefined || stage === null ? null : createPortal(<Chart exercise={exercise} />, stage);
}
