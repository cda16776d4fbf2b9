/** Builds the view model of the exercise screen. */
import type { ExercisePress, OfferedExercise } from "../data/classroom/classMessages.ts";
import { EXERCISE_STEPS_PER_SECOND } from "../data/classroom/limits.ts";
import {
  canChooseAction,
  canStartExercise,
  type ExerciseState,
  getChosenAction,
  getCurrentMetrics,
} from "./exerciseState.ts";
import type { ClusterSketch } from "./run/clusterSketch.ts";

export interface ExerciseScreen {
  readonly title: string;
  readonly subtitle: string;
  readonly cluster: ClusterSketch;
  readonly figures: readonly { readonly value: string; readonly label: string }[];
  /** The fraction of the allowed time that has passed. `time` gives the same as text. */
  readonly elapsedFraction: number;
  readonly time: string;
  /** The label of the start/pause button. Empty when the button is hidden. */
  readonly control: string;
  readonly isReady: boolean;
  readonly actions: readonly string[];
  readonly chosenIndex: number | null;
  readonly canPress: boolean;
  readonly footer: string;
  readonly isWarning: boolean;
}

const PAUSE_HINT = "You can pause while you choose.";

const formatSeconds = (steps: number) => (steps / EXERCISE_STEPS_PER_SECOND).toFixed(1);

function buildHeader(
  player: ExerciseState,
  exercise: OfferedExercise,
  press: ExercisePress | undefined,
): readonly [string, string] {
  if (press === undefined)
    return [exercise.isOpen || canChooseAction(player) ? exercise.task : "The exercise is over.", exercise.more];
  const actionLabel = press.action === null ? undefined : exercise.actions[press.action]?.say;
  const choiceText =
    actionLabel === undefined
      ? "You took no action."
      : `You chose “${actionLabel}” after ${formatSeconds(press.step)} s.`;
  const values = player.step === exercise.steps ? getCurrentMetrics(player) : undefined;
  if (values === undefined) return [choiceText, "Watch what happens."];
  return [
    choiceText,
    `At the end, ${exercise.measures.map(({ label }, index) => `${label}:\u00a0${values[index]}`).join(", ")}.`,
  ];
}

function buildFooter(player: ExerciseState, { isOpen }: OfferedExercise, isLost: boolean): readonly [string, boolean] {
  const hasPressed = getChosenAction(player) !== undefined;
  if (player.isCounted) return [isOpen ? "Result submitted." : "Result submitted. Watch the screen.", false];
  if (!isOpen && player.step === undefined) return ["Watch the screen.", false];
  if (!isOpen) return ["The exercise has closed, so your result is not on the projector.", true];
  if (player.practice)
    return [`This is a practice run. ${hasPressed ? "Tap Start for the run that counts." : PAUSE_HINT}`, false];
  if (hasPressed) return [isLost ? "Your result has not arrived yet. Retrying…" : "", isLost];
  return [
    canChooseAction(player)
      ? `You get one action. ${PAUSE_HINT}`
      : "Practise as often as you like, then tap Start for the run that counts.",
    false,
  ];
}

function getControlLabel(player: ExerciseState, { isOpen }: OfferedExercise): string {
  if (canChooseAction(player)) return player.isPaused ? "Resume" : "Pause";
  if (canStartExercise(player)) return "Start";
  return isOpen && player.step === undefined ? "Loading" : "";
}

/** `isLost` is true while the server is unreachable. */
export function buildExerciseScreen(player: ExerciseState, exercise: OfferedExercise, isLost: boolean): ExerciseScreen {
  const [press, values] = [getChosenAction(player), getCurrentMetrics(player)];
  const [title, subtitle] = buildHeader(player, exercise, press);
  const [footerText, isWarning] = buildFooter(player, exercise, isLost);
  const elapsedSteps = Math.min(player.step ?? 0, exercise.pressSteps);
  const control = getControlLabel(player, exercise);
  return {
    title,
    subtitle,
    cluster: (player.simulation?.id === exercise.id && player.simulation.sketches[player.step ?? 0]) || [],
    figures: exercise.measures.map(({ label }, index) => ({ value: String(values?.[index] ?? "–"), label })),
    elapsedFraction: elapsedSteps / exercise.pressSteps,
    time: `${formatSeconds(elapsedSteps)} of ${exercise.pressSteps / EXERCISE_STEPS_PER_SECOND} s`,
    control,
    isReady: control === "Start",
    actions: exercise.actions.map(({ say }) => say),
    chosenIndex: press?.action ?? null,
    canPress: canChooseAction(player),
    footer: footerText,
    isWarning,
  };
}
