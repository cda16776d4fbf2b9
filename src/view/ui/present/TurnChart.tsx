/** The revealed turn, in place of the stage: one measure against the other, with a mark for each outcome of each action. */
import { scaleLinear } from "d3";
import { type KeyboardEvent, useState } from "react";
import { createPortal } from "react-dom";
import { useEqualView, useServices } from "../appContext.ts";
import { type ClassTurn, openPress, pressKey, turnOnStage } from "./classTurn.ts";
import { type TurnMark, turnMarksOf, turnMarkWords } from "./turnWords.ts";
import "./turnChart.css";

/** The shapes of the actions by their place, and that of no press. Each is 20 wide. */
const SHAPES = [
  "M3 0L10 7L17 0L20 3L13 10L20 17L17 20L10 13L3 20L0 17L7 10L0 3z",
  "M2 2h16v16H2z",
  "M10 0L20 19H0z",
  "M1 10a9 9 0 1 0 18 0a9 9 0 1 0-18 0",
];
const NO_PRESS = "M0 7h20v6H0z";

const ARROWS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/** A mark grows with its runs up to this number. Smaller marks lie on top, so that none is covered. */
const MOST_GROWN = 12;

function grownBy(runs: number): number {
  return Math.cbrt(Math.min(runs, MOST_GROWN));
}

function Shape({ action }: { readonly action: number | null }) {
  return (
    <svg className="turn-shape" viewBox="0 0 20 20" data-action={action ?? undefined} aria-hidden="true">
      <path d={action === null ? NO_PRESS : SHAPES[action]} />
    </svg>
  );
}

/** An axis from 0 to a round number, in per cent of the field, with whole numbers as its ticks. */
function axisOf(marks: readonly TurnMark[], measure: number, ticks: number) {
  const most = Math.max(ticks, ...marks.map(({ values }) => values[measure] ?? 0));
  const scale = scaleLinear([0, most], [0, 100]).nice(ticks);
  return { place: (value = 0) => `${scale(value)}%`, ticks: scale.ticks(ticks).filter(Number.isInteger) };
}

function Legend({ turn, marks }: { readonly turn: ClassTurn; readonly marks: readonly TurnMark[] }) {
  const all = [...turn.placed.actions.map(({ say }, action) => ({ say, action })), { say: "No press", action: null }];
  return (
    <ul className="turn-legend" aria-label="Runs by their action">
      {all.map(({ say, action }) => (
        <li key={action ?? "none"}>
          <Shape action={action} />
          <span className="grow">{say} </span>
          <strong className="digits">
            {marks.reduce((sum, { press, runs }) => sum + (press.action === action ? runs : 0), 0)}
          </strong>
        </li>
      ))}
    </ul>
  );
}

function Chart({ turn }: { readonly turn: ClassTurn }) {
  const services = useServices();
  const [chosen, setChosen] = useState<string>();
  const { placed } = turn;
  const marks = turnMarksOf(turn);
  const [up, across] = [axisOf(marks, 0, 4), axisOf(marks, 1, 6)];
  const pointed = marks.find(({ press }) => pressKey(press) === chosen);
  const moveOn = (at: number) => (event: KeyboardEvent<HTMLElement>) => {
    const by = ARROWS[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.currentTarget.parentElement?.querySelectorAll("button")[(at + by + marks.length) % marks.length]?.focus();
  };
  return (
    <section className="turn-chart" aria-label="The runs of the turn">
      <p className="turn-up bold">↑ {placed.measures[0]?.label}</p>
      <div className="turn-field">
        <div className="quiet digits" aria-hidden="true">
          {up.ticks.map((tick) => (
            <span key={tick} className="turn-level" style={{ bottom: up.place(tick) }} data-tick={tick} />
          ))}
          {across.ticks.map((tick) => (
            <span key={tick} className="turn-tick" style={{ left: across.place(tick) }} data-tick={tick} />
          ))}
        </div>
        {marks.map((mark, at) => {
          const { press, runs, values } = mark;
          // Marks of several actions at one point stand side by side.
          const here = marks.filter((other) => String(other.values) === String(values));
          const aside = here.indexOf(mark) - (here.length - 1) / 2;
          return (
            <button
              key={pressKey(press)}
              type="button"
              className="turn-mark"
              style={{
                bottom: up.place(values[0]),
                left: `calc(${across.place(values[1])} + ${aside} * var(--unit))`,
                fontSize: `${grownBy(runs)}em`,
                zIndex: MOST_GROWN - Math.min(runs, MOST_GROWN),
              }}
              tabIndex={mark === (pointed ?? marks[0]) ? 0 : -1}
              aria-label={`${turnMarkWords(placed, mark)} Play this run.`}
              onFocus={() => setChosen(pressKey(press))}
              onPointerEnter={() => setChosen(pressKey(press))}
              onKeyDown={moveOn(at)}
              onClick={() => void openPress(services, turn, press)}
            >
              <Shape action={press.action} />
            </button>
          );
        })}
      </div>
      <p className="turn-across bold">{placed.measures[1]?.label} →</p>
      <div className="turn-side">
        <Legend turn={turn} marks={marks} />
        <p className="turn-caption quiet" aria-hidden="true">
          {pointed === undefined
            ? "Choose a mark to play its run. A larger mark stands for more runs."
            : turnMarkWords(placed, pointed)}
        </p>
      </div>
    </section>
  );
}

export function TurnChart() {
  const turn = useEqualView((state) => {
    const found = turnOnStage(state);
    return found?.isRevealed === true ? found : undefined;
  });
  const stage = document.querySelector(".app-stage");
  return turn === undefined || stage === null ? null : createPortal(<Chart turn={turn} />, stage);
}
