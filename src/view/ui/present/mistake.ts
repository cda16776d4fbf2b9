/** The wrong answer that a class has given most often, with the lesson's refutation of it. */
import { reasonOf } from "../../../data/scenarios/answers.ts";
import type { GuessReason } from "../../../model/protocol/scene.ts";
import { answerOf, playOf, sceneQuestion } from "../../store/course.ts";
import { allCounted, handsIn, votesOf } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { countableOf } from "./countable.ts";

interface Mistake {
  /** The answer in words; a curve by its number. */
  readonly say: string;
  /** Number of hands and phones for it in the last vote; undefined when none were counted. */
  readonly hands: number | undefined;
  readonly reason: GuessReason;
}

/**
 * The most frequent wrong answer to the question that has just been answered. Without counted hands it is the tempting
 * one. Undefined if nobody was wrong, or the lesson has nothing to say against that answer.
 */
export function mistakeOfClass(state: ViewState): Mistake | undefined {
  const play = playOf(state);
  const [question, truth] = play?.step === "answered" ? [sceneQuestion(play), answerOf(play)] : [];
  if (question === undefined || truth === undefined) return undefined;
  const { first, second } = allCounted(votesOf(state));
  const count = [second, first].find((vote) => handsIn(vote) !== undefined);
  const wrong = countableOf(question, state.replicas)
    .map((answer, at) => ({ ...answer, hands: count && (count[at] ?? 0) }))
    .filter(
      ({ isRight, hands, guess }) => !isRight(truth) && (hands === undefined ? guess === question.tempting : hands > 0),
    );
  const [most] = wrong.toSorted((one, other) => (other.hands ?? 0) - (one.hands ?? 0));
  const reason = most && reasonOf(question, truth, most.guess);
  if (most === undefined || reason === undefined) return undefined;
  return { say: most.curve === "" ? `“${most.say}”` : `curve ${most.digit}`, hands: most.hands, reason };
}
