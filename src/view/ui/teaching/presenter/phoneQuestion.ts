/** Builds the question message that is sent to the phones. */
import { createHash, feedText, hashText } from "../../../../base/hash.ts";
import type { AskedQuestion } from "../../../../data/classroom/classMessages.ts";
import { explainWrongGuess } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import { isLessonLoading, questionKey, selectVotes } from "../../../store/lessons/lectureState.ts";
import {
  getNarratedProgress,
  getSceneAnswer,
  getSceneQuestion,
  type LessonProgress,
  selectLessonProgress,
} from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { curvePath } from "../lessons/drawnCurve.ts";
import { describeLessonStep, getSceneSentence } from "../lessons/LessonNarration.tsx";
import { buildVoteOptions, type VoteOption } from "./voteOptions.ts";

/** SVG path of the run's curve; empty while it would give away the answer. */
export function getRevealedCurve(progress: LessonProgress): string {
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  if (progress.step !== "answered" || question?.kind !== "draw" || truth === undefined) return "";
  return curvePath(truth.curve, question.highest);
}

function buildOutcome(progress: LessonProgress, answers: readonly VoteOption[]): AskedQuestion["outcome"] {
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  if (progress.step !== "answered" || question === undefined || truth === undefined) return null;
  const verdicts = answers.map(({ isRight, guess }) => {
    const { fact = "", cost = "" } = (isRight(truth) ? undefined : explainWrongGuess(question, truth, guess)) ?? {};
    return { isRight: isRight(truth), fact, cost };
  });
  return { words: describeLessonStep({ ...progress, guesses: [] }).title, curve: getRevealedCurve(progress), verdicts };
}

/**
 * Returns null unless a question is being asked or revealed. The message never contains the answer before the reveal.
 */
export function buildPhoneQuestion(state: ViewState): AskedQuestion | null {
  const [current, key] = [isLessonLoading(state) ? undefined : selectLessonProgress(state), questionKey(state)];
  const progress = current && getNarratedProgress(current, state.isAwaitingView);
  const question = progress && getSceneQuestion(progress);
  if (progress === undefined || question === undefined || progress.step === "coming" || progress.step === "said")
    return null;
  if (key === undefined) return null;
  const answers = buildVoteOptions(question, state.replicas, getSceneAnswer(progress));
  // Include the lecture id, so that a new lecture on the same server starts with no answers.
  const id = createHash();
  feedText(id, `${state.lecture?.id} ${key}`);
  return {
    id: hashText(id),
    vote: selectVotes(state).second === undefined ? 1 : 2,
    isOpen: progress.step === "asking",
    words: question.words,
    more: getSceneSentence(progress, progress.sceneIndex),
    answers: answers.map(({ digit, say, curve }) => ({ digit, say, curve })),
    outcome: buildOutcome(progress, answers),
  };
}
