/** Decides which parts of the ring diagram a lesson may show without giving away an answer. */
import { getCurrentScene, getSceneQuestion, type LessonProgress } from "../../../store/lessons/lessonProgress.ts";

/** True if the visible text measures modulo placement, and no question about modulo placement is still to come. */
export function showsModulo(progress: LessonProgress | undefined): boolean {
  const scene = progress && getCurrentScene(progress);
  if (progress === undefined || scene === undefined) return false;
  const isAnswered = progress.step === "answered" || progress.step === "over";
  const unansweredScenes = progress.lesson.scenes.slice(progress.sceneIndex + (isAnswered ? 1 : 0));
  if (unansweredScenes.some(({ ask }) => ask?.measure.of === "moduloMoves")) return false;
  const { ask, provided = [] } = scene;
  const answeredQuestions = ask !== undefined && isAnswered ? [ask, ...(ask.provided ?? [])] : [];
  return [...provided, ...answeredQuestions].some(({ measure }) => measure.of === "moduloMoves");
}

/** True until the student has guessed how many replicas move, because the marked arcs contain the answer. */
export function hidesReassignedArcs(progress: LessonProgress | undefined): boolean {
  return (
    (progress?.step === "coming" || progress?.step === "asking") && getSceneQuestion(progress)?.measure.of === "moves"
  );
}
