/** The question of a lecture as its phones get it. */
import { feedText, hashText, newHash } from "../../../base/hash.ts";
import type { AskedQuestion } from "../../../data/class/classMessages.ts";
import { reasonOf } from "../../../data/scenarios/answers.ts";
import { answerOf, type CoursePlay, playOf, sceneQuestion, toldPlay } from "../../store/course.ts";
import { isOpening, questionKey, votesOf } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { sentenceAt, stepWords } from "../course/CourseWords.tsx";
import { curvePath } from "../course/curve.ts";
import { type Countable, countableOf } from "./countable.ts";

/** SVG path of the run's curve; empty while it would give away the answer. */
export function truthOf(play: CoursePlay): string {
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  if (play.step !== "answered" || question?.kind !== "draw" || truth === undefined) return "";
  return curvePath(truth.curve, question.highest);
}

function outcomeOf(play: CoursePlay, answers: readonly Countable[]): AskedQuestion["outcome"] {
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  if (play.step !== "answered" || question === undefined || truth === undefined) return null;
  const verdicts = answers.map(({ isRight, guess }) => {
    const { fact = "", cost = "" } = (isRight(truth) ? undefined : reasonOf(question, truth, guess)) ?? {};
    return { isRight: isRight(truth), fact, cost };
  });
  return { words: stepWords({ ...play, guesses: [] }).title, curve: truthOf(play), verdicts };
}

/** The question from its first moment until the scene after its outcome; null otherwise. Nothing in it tells the answer early. */
export function phoneQuestionOf(state: ViewState): AskedQuestion | null {
  const [open, key] = [isOpening(state) ? undefined : playOf(state), questionKey(state)];
  const play = open && toldPlay(open, state.awaitsPicture);
  const question = play && sceneQuestion(play);
  if (play === undefined || question === undefined || play.step === "coming" || play.step === "said") return null;
  if (key === undefined) return null;
  const answers = countableOf(question, state.replicas);
  // Another lecture on the same server has other ids, and so begins without answers.
  const id = newHash();
  feedText(id, `${state.presenting?.lecture} ${key}`);
  return {
    id: hashText(id),
    vote: votesOf(state).second === undefined ? 1 : 2,
    isOpen: play.step === "asking",
    words: question.words,
    more: sentenceAt(play, play.at),
    answers: answers.map(({ digit, say, curve }) => ({ digit, say, curve })),
    outcome: outcomeOf(play, answers),
  };
}
