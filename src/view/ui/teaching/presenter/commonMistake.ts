/** Finds the class's most popular wrong answer, and the lesson's explanation of why it is wrong. */
import { explainWrongGuess } from "../../../../data/scenarios/lessons/lessonAnswers.ts";
import type { GuessReason } from "../../../../model/protocol/lessons/lessonScenes.ts";
import { selectVotes, sumVotes, tallyVotes } from "../../../store/lessons/lectureState.ts";
import { getSceneAnswer, getSceneQuestion, selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { buildVoteOptions } from "./voteOptions.ts";

interface Mistake {
  /** The answer as text. A curve is named by its number. */
  readonly label: string;
  /** Its votes in the last round, or undefined if no votes were counted. */
  readonly voteCount: number | undefined;
  readonly reason: GuessReason;
}

/**
 * If no votes were counted, uses the question's tempting answer. Returns undefined if nobody was wrong, or if the
 * lesson has no explanation for that answer.
 */
export function findCommonMistake(state: ViewState): Mistake | undefined {
  const progress = selectLessonProgress(state);
  const [question, truth] = progress?.step === "answered" ? [getSceneQuestion(progress), getSceneAnswer(progress)] : [];
  if (question === undefined || truth === undefined) return undefined;
  const { first, second } = tallyVotes(selectVotes(state));
  const count = [second, first].find((vote) => sumVotes(vote) !== undefined);
  const wrongOptions = buildVoteOptions(question, state.replicas, truth)
    .map((answer, index) => ({ ...answer, hands: count && (count[index] ?? 0) }))
    .filter(
      ({ isRight, hands, guess }) => !isRight(truth) && (hands === undefined ? guess === question.tempting : hands > 0),
    );
  const [commonest] = wrongOptions.toSorted((a, b) => (b.hands ?? 0) - (a.hands ?? 0));
  const reason = commonest && explainWrongGuess(question, truth, commonest.guess);
  if (commonest === undefined || reason === undefined) return undefined;
  return {
    label: commonest.curve === "" ? `“${commonest.say}”` : `curve ${commonest.digit}`,
    voteCount: commonest.hands,
    reason,
  };
}

/** Whether the step that explains the mistake to the class is next or on screen. Without votes there is no such step. */
export function getMistakeStep(state: ViewState): "next" | "shown" | undefined {
  if (findCommonMistake(state)?.voteCount === undefined) return undefined;
  return selectVotes(state).isExplained === true ? "shown" : "next";
}
