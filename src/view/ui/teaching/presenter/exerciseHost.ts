/** Sends an exercise to the phones, collects their submissions, and simulates each one in a worker. */
import type { OfferedExercise, Roster } from "../../../../data/classroom/classMessages.ts";
import { MAX_EXERCISE_LINK_LENGTH } from "../../../../data/classroom/limits.ts";
import { createPhoneRunLink } from "../../../../data/link/followedRun.ts";
import { inputsWithPress, toMeasurementPlan } from "../../../../data/scenarios/lessons/exerciseRuns.ts";
import type { RunInputs } from "../../../../model/protocol/session.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { ViewState, ViewStore } from "../../../store/viewStore.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { getSceneSentence } from "../lessons/LessonNarration.tsx";
import { type ClassExercise, getPhoneExercise, listPendingSubmissions } from "./classExercise.ts";

/** Small batches let results appear while a large class is still being computed. */
const RUNS_PER_BATCH = 24;

const links = new WeakMap<RunInputs, string>();

/** Returns null if there is no exercise, or if the phones cannot simulate its run. */
export function buildPhoneExercise(state: ViewState): OfferedExercise | null {
  const exercise = getPhoneExercise(state);
  const classSession = state.lecture?.classSession;
  if (exercise === undefined || classSession === undefined || classSession.whyVotesOnly !== undefined) return null;
  const { id, task, progress, isRevealed } = exercise;
  const { inputs, from, pressSteps, steps } = exercise.scheduled;
  const link = links.get(inputs) ?? createPhoneRunLink(inputs);
  links.set(inputs, link);
  if (link.length > MAX_EXERCISE_LINK_LENGTH) return null;
  const actions = exercise.scheduled.actions.map((action) => ({ ...action, actions: [...action.actions] }));
  const texts = {
    task,
    more: getSceneSentence(progress, progress.sceneIndex),
    actions,
    measures: [...exercise.scheduled.measures],
  };
  return { id, isOpen: !isRevealed, link, from, pressSteps, steps, ...texts };
}

export function recordSubmissions(store: ViewStore, { turn: id, phones }: Roster): void {
  if (id === undefined) return;
  const submissions = phones.flatMap(({ tag, press }) => (press === undefined ? [] : [[tag, press] as const]));
  store.getState().submissionsArrived(id, Object.fromEntries(submissions));
}

/** Simulates submissions as they arrive. Returns a function that stops doing so. */
export function computeExerciseOutcomes(services: Pick<AppServices, "store" | "measureExercises">): () => void {
  const { store } = services;
  let isBusy = false;
  /** A failure is reported once, and retried on the next submission or reveal. */
  let failedAt = "";
  const stateOf = ({ id, isRevealed, presses }: ClassExercise) => `${id} ${isRevealed} ${Object.keys(presses).length}`;
  const computeDue = async (): Promise<void> => {
    const exercise = isBusy ? undefined : getPhoneExercise(store.getState());
    if (exercise === undefined || stateOf(exercise) === failedAt) return;
    const { id, scheduled } = exercise;
    const due = listPendingSubmissions(exercise).slice(0, RUNS_PER_BATCH);
    if (due.length === 0) return;
    isBusy = true;
    const outcomes = await notifyOnError(services, () => {
      const runs = due.map(([, press]) => inputsWithPress(scheduled, press));
      return services.measureExercises(runs, toMeasurementPlan(scheduled));
    });
    isBusy = false;
    failedAt = outcomes === undefined ? stateOf(exercise) : "";
    if (outcomes === undefined) return;
    const ends = Object.fromEntries(due.map(([key], index) => [key, outcomes[index]?.readings.at(-1) ?? []]));
    store.getState().exerciseOutcomesComputed(id, ends);
  };
  void computeDue();
  return store.subscribe(() => void computeDue());
}
