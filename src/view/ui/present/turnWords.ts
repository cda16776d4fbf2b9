/** The marks of a turn, and the sentences that are computed from them. */
import type { TurnPress } from "../../../data/class/classMessages.ts";
import { TURN_STEPS_A_SECOND } from "../../../data/class/limits.ts";
import { outcomeSentences, type PlacedTurn, pressWords } from "../../../data/scenarios/turnRuns.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { type ClassTurn, pressKey, SAMPLE_MOMENTS, shownPresses, turnOnStage } from "./classTurn.ts";
import type { LectureView } from "./messages.ts";
import { offeredTurnOf } from "./turnLead.ts";

/** The runs of one action that have one outcome. */
export interface TurnMark {
  /** The earliest of their presses. */
  readonly press: TurnPress;
  readonly runs: number;
  readonly values: readonly number[];
}

/** The runs that have been computed, by action and moment. Those without a press come last. */
function computedRuns(turn: ClassTurn): readonly TurnMark[] {
  const runs = shownPresses(turn).flatMap((press) => {
    const values = turn.outcomes[pressKey(press)];
    return values === undefined ? [] : [{ press, runs: 1, values }];
  });
  const place = ({ press }: TurnMark) => press.action ?? turn.placed.actions.length;
  return runs.toSorted((one, other) => place(one) - place(other) || one.press.step - other.press.step);
}

export function turnMarksOf(turn: ClassTurn): readonly TurnMark[] {
  const marks = new Map<string, TurnMark>();
  for (const run of computedRuns(turn)) {
    const key = `${run.press.action} ${run.values}`;
    const known = marks.get(key);
    marks.set(key, known === undefined ? run : { ...known, runs: known.runs + 1 });
  }
  return [...marks.values()];
}

export function turnMarkWords(placed: PlacedTurn, { press, runs, values }: TurnMark): string {
  const others = runs === 1 ? "" : `, and ${runs - 1} more with this outcome`;
  return `${pressWords(placed, press)}${others}. ${outcomeSentences(placed, values)}`;
}

function valuesAt(runs: readonly TurnMark[], measure: number): readonly number[] {
  return runs.map(({ values }) => values[measure] ?? 0);
}

function rangeWords(values: readonly number[]): string {
  const [least, most] = [Math.min(...values), Math.max(...values)];
  return least === most ? String(least) : `${least} to ${most}`;
}

/** The presses in the first half of the span beside the others, by their means; undefined unless there are both. */
function timingWords({ pressSteps, measures }: PlacedTurn, runs: readonly TurnMark[]) {
  const pressed = runs.filter(({ press }) => press.action !== null);
  const early = pressed.filter(({ press }) => press.step < pressSteps / 2);
  const late = pressed.filter((run) => !early.includes(run));
  if (early.length === 0 || late.length === 0) return undefined;
  const mean = (some: readonly TurnMark[], at: number) =>
    Math.round(valuesAt(some, at).reduce((sum, value) => sum + value, 0) / some.length);
  const means = measures.map(({ label }, at) => ({ label, first: mean(early, at), second: mean(late, at) }));
  const trends = means.map(
    ({ label, first, second }) => `${first === second ? "as many" : first < second ? "fewer" : "more"} ${label}`,
  );
  const numbers = means.map(({ label, first, second }) => `${first} against ${second} ${label}`);
  const half = pressSteps / 2 / TURN_STEPS_A_SECOND;
  return {
    title: `Early presses: ${trends.join(", ")}.`,
    more: `On average, presses in the first ${half} s against later ones: ${numbers.join(", ")}.`,
  };
}

function playerWords(phones: number): string {
  if (phones === 0) return `No phone has played, so this page tried each action at ${SAMPLE_MOMENTS} moments.`;
  return phones === 1 ? "1 phone has played." : `${phones} phones played from the same moment on.`;
}

/** The sentences under the marks. They speak of all runs, so they wait for the last one. */
export function turnSentences(turn: ClassTurn): Pick<LectureView, "title" | "more"> {
  const { placed, presses } = turn;
  const [runs, all, phones] = [computedRuns(turn), shownPresses(turn).length, Object.keys(presses).length];
  if (runs.length < all)
    return { title: "This page computes each run anew.", more: `${runs.length} of ${all} are done.` };
  const ranges = placed.measures.map((_, at) => rangeWords(valuesAt(runs, at)));
  const who = playerWords(phones);
  const timing = timingWords(placed, runs);
  if (timing === undefined) return { title: outcomeSentences(placed, ranges), more: who };
  return { title: timing.title, more: `${who} ${timing.more}` };
}

/** The texts of a lecture that stands at a turn, in place of those of `lecture`. */
export function withTurnWords(state: ViewState, lecture: LectureView): LectureView {
  const turn = turnOnStage(state);
  if (turn === undefined || state.awaitsPicture) return lecture;
  const { room, notes } = lecture;
  if (turn.isRevealed) {
    const { title, more } = turnSentences(turn);
    const how = "Click a mark to play its run, or reach it with Tab and the arrows. Back opens the turn again.";
    return { ...lecture, title, more: state.notice?.text ?? more, notes: `${notes} ${how}`.trim() };
  }
  const waits = { ...lecture, next: "Reveal" };
  if (room === null || offeredTurnOf(state) === null) {
    const actions = turn.placed.actions.map(({ say }) => say).join(" · ");
    const why = room === null ? "" : "Phones cannot play this run.";
    return { ...waits, more: state.notice?.text ?? actions, notes: `${why} ${notes}`.trim() };
  }
  const answered = Object.keys(turn.presses).length;
  const counted = { ...room, answered, here: Math.max(room.here, answered), isPlaying: true };
  return { ...waits, title: turn.task, more: state.notice?.text ?? lecture.title, room: counted };
}
