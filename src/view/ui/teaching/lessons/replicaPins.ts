/** The labels that a lesson pins beside replicas, and their places on the stage. */
import type { Address } from "../../../../base/ids.ts";
import type { Box } from "../../../layout/geometry.ts";
import { findSpaceBeside } from "../../../layout/stage/replicaAnnotations.ts";
import type { StageLayout } from "../../../layout/stage/stageLayout.ts";
import { getSceneAnswer, getSceneQuestion, type LessonProgress } from "../../../store/lessons/lessonProgress.ts";

/** A label on a replica, after a question was answered. */
interface Pin {
  readonly replica: number;
  readonly label: string;
  readonly isCorrect: boolean;
}

/**
 * Labels the guessed and the correct replica. They appear only after the reveal, so the class cannot see the guess
 * early.
 */
export function getAnswerPins(progress: LessonProgress): readonly Pin[] {
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  if (progress.step !== "answered" || question?.kind !== "pick" || truth === undefined) return [];
  const guess = progress.guesses[progress.sceneIndex];
  const right = { replica: truth.value, label: guess === truth.value ? "✓ your guess" : "✓ leader", isCorrect: true };
  if (typeof guess !== "number" || guess === truth.value) return [right];
  return [right, { replica: guess, label: "your guess", isCorrect: false }];
}

/** One pin for each replica that has what-if values. */
export function getNumberPins(
  parameters: readonly { readonly look?: Address | undefined }[] = [],
): readonly { readonly replica: Address }[] {
  return [...new Set(parameters.flatMap(({ look }) => look ?? []))].map((replica) => ({ replica }));
}

/** The space reserved for a label, in stage units. */
const PIN_SIZE = { width: 132, height: 30 };

/** Positions labels beside their replicas, dropping any that do not fit. The answer list has the same information. */
export function placePins<PinType extends Pick<Pin, "replica">>(layout: StageLayout, pins: readonly PinType[]) {
  const placedBoxes: Box[] = [];
  return pins.flatMap((pin) => {
    const replicaLayout = layout.replicas.find(({ replicaId }) => replicaId === pin.replica);
    const box = replicaLayout && findSpaceBeside(layout, replicaLayout, PIN_SIZE, placedBoxes);
    if (box === undefined) return [];
    placedBoxes.push(box);
    return [{ ...pin, box }];
  });
}
