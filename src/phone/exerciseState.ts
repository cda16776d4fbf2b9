/** Pure state updates for a class exercise, in which each student watches a run and chooses when to take one action. */
import type {
  ExercisePress,
  OfferedExercise,
  PhoneEvent,
  PhoneExerciseAnswer,
} from "../data/classroom/classMessages.ts";
import type { ExerciseRequest, SimulatedExercise } from "./run/simulateExercise.ts";

/** How much faster the run plays once the student has nothing left to decide. */
const FAST_FORWARD_FACTOR = 3;

export interface ExerciseState {
  readonly exercise: OfferedExercise | null;
  /** The action chosen on this phone. It may belong to an earlier exercise. */
  readonly ownAction: PhoneExerciseAnswer | undefined;
  /** True once the server has recorded the action for the current exercise. */
  readonly isCounted: boolean;
  /** The step on screen. Undefined until the student starts. */
  readonly step: number | undefined;
  readonly isPaused: boolean;
  /** Set during a practice run, whose action is never submitted. */
  readonly practice?: { readonly press?: ExercisePress } | undefined;
  /** The worker's last run. */
  readonly simulation?: SimulatedExercise | undefined;
}

export function createExerciseState(ownAction: ExerciseState["ownAction"]): ExerciseState {
  return { exercise: null, ownAction, isCounted: false, step: undefined, isPaused: false };
}

export function getChosenAction({ exercise, ownAction, practice }: ExerciseState): ExercisePress | undefined {
  if (practice !== undefined) return practice.press;
  return ownAction !== undefined && ownAction.turn === exercise?.id ? ownAction.press : undefined;
}

/** The server's record of the action takes precedence, because it may have come from another tab. */
export function applyExerciseEvent(player: ExerciseState, event: PhoneEvent): ExerciseState {
  if (event.kind !== "turn") return player;
  const { turn, press } = event;
  const current =
    turn?.id === player.exercise?.id
      ? player
      : { ...createExerciseState(player.ownAction), simulation: player.simulation };
  const ownAction = turn !== null && press !== null ? { turn: turn.id, press } : player.ownAction;
  const updated = {
    ...current,
    exercise: turn,
    ownAction,
    isCounted: press !== null,
    practice: press === null ? current.practice : undefined,
  };
  // A phone that reconnects after choosing its action skips to the outcome.
  return getChosenAction(updated) === undefined
    ? updated
    : { ...updated, step: updated.step ?? turn?.steps, isPaused: false };
}

/** If time ran out without an action, the baseline run is reused. */
export function buildExerciseRequest(player: ExerciseState): ExerciseRequest | undefined {
  const press = getChosenAction(player);
  return player.exercise === null
    ? undefined
    : { turn: player.exercise, press: press?.action === null ? undefined : press };
}

/** Returns the metrics at the current step, or undefined until the worker has computed them. */
export function getCurrentMetrics(player: ExerciseState): readonly number[] | undefined {
  const { exercise, simulation, step = 0 } = player;
  if (simulation === undefined || simulation.id !== exercise?.id) return undefined;
  const [ownPress, computedPress] = [buildExerciseRequest(player)?.press, simulation.press];
  const isOwnAction = ownPress?.action === computedPress?.action && ownPress?.step === computedPress?.step;
  // The baseline run is identical up to the step of the action.
  return isOwnAction || (computedPress === undefined && step <= (ownPress?.step ?? 0))
    ? simulation.readings[step]
    : undefined;
}

/** A student who has already started may finish even after the exercise is closed. */
export function canChooseAction(player: ExerciseState): boolean {
  return player.step !== undefined && getChosenAction(player) === undefined;
}

export function chooseExerciseAction(player: ExerciseState, action: number | null): ExerciseState {
  const { exercise, step = 0 } = player;
  if (exercise === null || !canChooseAction(player)) return player;
  const press = { action, step: action === null ? 0 : step };
  return {
    ...player,
    isPaused: false,
    ...(player.practice ? { practice: { press } } : { ownAction: { turn: exercise.id, press } }),
  };
}

/** True before the first attempt, and once a practice run has its action. */
export function canStartExercise(player: ExerciseState): boolean {
  if (player.exercise?.isOpen !== true) return false;
  return player.step === undefined ? getCurrentMetrics(player) !== undefined : player.practice?.press !== undefined;
}

export function startPractice(player: ExerciseState): ExerciseState {
  return canStartExercise(player) ? { ...player, step: 0, practice: {} } : player;
}

/** Handles the button that starts, pauses and resumes the exercise. */
export function toggleExercisePlayback(player: ExerciseState): ExerciseState {
  if (canChooseAction(player)) return { ...player, isPaused: !player.isPaused };
  return canStartExercise(player) ? { ...player, step: 0, practice: undefined } : player;
}

/** Advances by one timer tick. If time runs out, "no action" is submitted. */
export function advanceExercise(player: ExerciseState): ExerciseState {
  const { exercise, step, isPaused } = player;
  if (exercise === null || step === undefined || isPaused || step === exercise.steps) return player;
  if (canChooseAction(player) && step + 1 >= exercise.pressSteps) return chooseExerciseAction(player, null);
  const updated = {
    ...player,
    step: Math.min(exercise.steps, step + (canChooseAction(player) ? 1 : FAST_FORWARD_FACTOR)),
  };
  return getCurrentMetrics(updated) === undefined ? player : updated;
}

/** Returns the action to keep resending until the server has it or the exercise closes. */
export function getUnsentAction(player: ExerciseState): PhoneExerciseAnswer | undefined {
  return player.exercise?.isOpen === true &&
    !player.isCounted &&
    !player.practice &&
    getChosenAction(player) !== undefined
    ? player.ownAction
    : undefined;
}
