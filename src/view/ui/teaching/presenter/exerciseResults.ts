/** Groups an exercise's results into chart marks, and summarizes them as text. */

import { capitalize, plural } from "../../../../base/formatText.ts";
import type { ExercisePress } from "../../../../data/classroom/classMessages.ts";
import {
  describeExerciseOutcome,
  describePress,
  type ScheduledExercise,
} from "../../../../data/scenarios/lessons/exerciseRuns.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { getSceneSentence } from "../lessons/LessonNarration.tsx";
import {
  type ClassExercise,
  getProjectedExercise,
  getShownSubmissions,
  getSubmissionKey,
  listPendingSubmissions,
  SAMPLES_PER_ACTION,
} from "./classExercise.ts";
import { describeTradeOff, listActionOutcomes } from "./compareActions.ts";
import { buildPhoneExercise } from "./exerciseHost.ts";
import type { LectureView } from "./windowChannel.ts";

/** All the runs that share an action and an outcome. */
export interface ExerciseMark {
  /** The earliest submission in the group. */
  readonly press: ExercisePress;
  readonly runCount: number;
  readonly values: readonly number[];
}

/** Sorted by action and then time. Runs without an action come last. */
function computedRuns(exercise: ClassExercise): readonly ExerciseMark[] {
  const runs = getShownSubmissions(exercise).flatMap((press) => {
    const values = exercise.outcomes[getSubmissionKey(press)];
    return values === undefined ? [] : [{ press, runCount: 1, values }];
  });
  const actionIndexOf = ({ press }: ExerciseMark) => press.action ?? exercise.scheduled.actions.length;
  return runs.toSorted((a, b) => actionIndexOf(a) - actionIndexOf(b) || a.press.step - b.press.step);
}

export function groupExerciseResults(exercise: ClassExercise): readonly ExerciseMark[] {
  const marks = new Map<string, ExerciseMark>();
  for (const run of computedRuns(exercise)) {
    const key = `${run.press.action} ${run.values}`;
    const existing = marks.get(key);
    marks.set(key, existing === undefined ? run : { ...existing, runCount: existing.runCount + 1 });
  }
  return [...marks.values()];
}

export function describeExerciseMark(exercise: ScheduledExercise, { press, runCount, values }: ExerciseMark): string {
  const othersSuffix = runCount === 1 ? "" : `, and ${runCount - 1} more with this outcome`;
  return `${describePress(exercise, press)}${othersSuffix}. ${describeExerciseOutcome(exercise, values)}`;
}

function valuesAt(runs: readonly ExerciseMark[], measure: number): readonly number[] {
  return runs.map(({ values }) => values[measure] ?? 0);
}

function formatRange(values: readonly number[]): string {
  const [min, max] = [Math.min(...values), Math.max(...values)];
  return min === max ? String(min) : `${min} to ${max}`;
}

/** The summary covers every run, so it reports progress until they are all computed. */
export function summarizeExercise(exercise: ClassExercise): Pick<LectureView, "title" | "more" | "actions"> {
  const { scheduled, presses } = exercise;
  const pending = listPendingSubmissions(exercise).length;
  if (pending > 0) return { title: "Simulating the actions…", more: `${plural(pending, "run")} to go.`, actions: [] };
  const [runs, phones] = [computedRuns(exercise), Object.keys(presses).length];
  const ranges = scheduled.measures.map((_, index) => formatRange(valuesAt(runs, index)));
  const sourceText = phones === 0 ? "sample runs" : `results from ${plural(phones, "phone")}`;
  return {
    title: describeTradeOff(exercise) ?? describeExerciseOutcome(scheduled, ranges),
    more: `The chart shows ${sourceText}. The list averages each action over the same ${SAMPLES_PER_ACTION} start times.`,
    actions: listActionOutcomes(exercise),
  };
}

/** The totals cover the whole exercise, so even a safe setting shows the losses from before it was chosen. */
function describeEarlierWrites({ measures }: ScheduledExercise): string {
  const lostMeasure = measures.find(({ of }) => of === "lost");
  return lostMeasure === undefined
    ? ""
    : `“${capitalize(lostMeasure.label)}” includes those acknowledged before you acted.`;
}

/** Overrides the lecture's text while the current scene is an exercise. */
export function withExerciseText(state: ViewState, lecture: LectureView): LectureView {
  const exercise = getProjectedExercise(state);
  if (exercise === undefined || state.isAwaitingView) return lecture;
  const { room: classSession, notes } = lecture;
  if (exercise.isRevealed) {
    const { title, more, actions } = summarizeExercise(exercise);
    const hint = "To replay a run, click its mark, or use Tab and the arrow keys. Back reopens the exercise.";
    const premise = describeEarlierWrites(exercise.scheduled);
    return { ...lecture, premise, title, actions, more: state.notice?.text ?? more, notes: `${notes} ${hint}`.trim() };
  }
  const actions = exercise.scheduled.actions.map(({ say }) => say);
  const more = state.notice?.text ?? "Choose one action, and when to take it.";
  const waits = {
    ...lecture,
    premise: getSceneSentence(exercise.progress, exercise.progress.sceneIndex),
    title: exercise.task,
    more,
    actions,
    next: "Reveal",
  };
  if (classSession === null || buildPhoneExercise(state) === null) {
    const reason = classSession === null ? "" : "Phones cannot simulate this run.";
    return { ...waits, notes: `${reason} ${notes}`.trim() };
  }
  const answered = Object.keys(exercise.presses).length;
  const session = { ...classSession, answered, here: Math.max(classSession.here, answered), isPlaying: true };
  return { ...waits, room: session };
}
