/** The labels that a lesson pins on replicas. */
import type { Address } from "../../../../base/ids.ts";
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
