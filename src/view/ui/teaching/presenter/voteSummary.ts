/** Summarizes a class's votes for the projector, and advises the lecturer on what to do next. */

import {
  type ClassSessionState,
  selectVotes,
  sumVotes,
  tallyVotes,
  type VoteCounts,
  type Votes,
} from "../../../store/lessons/lectureState.ts";
import { getSceneAnswer, getSceneQuestion, type LessonProgress } from "../../../store/lessons/lessonProgress.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { describePhoneStatus } from "./customerText.ts";
import { buildVoteOptions } from "./voteOptions.ts";
import type { ClassSessionView } from "./windowChannel.ts";

type Verdicts = readonly { readonly isRight: boolean }[];

function countCorrect(count: VoteCounts | undefined, answers: Verdicts): number {
  return answers.reduce((sum, { isRight }, index) => sum + (isRight ? (count?.[index] ?? 0) : 0), 0);
}

function formatCorrectShare(count: VoteCounts | undefined, answers: Verdicts): string {
  const total = sumVotes(count) ?? 0;
  return total === 0 ? "" : `${countCorrect(count, answers)} of ${total}`;
}

/** Returns a matrix of phones by first and second answer. Empty if no phone has voted twice. */
function countAnswerChanges({ second, phones = {} }: Votes, answers: number): number[][] {
  const repeatVoters = Object.values(phones).filter((choices) => !choices.includes(null));
  if (second === undefined || repeatVoters.length === 0) return [];
  const indexes = Array.from({ length: answers }, (_, index) => index);
  return indexes.map((from) =>
    indexes.map((to) => repeatVoters.filter(([first, secondChoice]) => first === from && secondChoice === to).length),
  );
}

/** Says how many phones moved to and from the right answer. Raised hands cannot show who changed. */
function describeDiscussionEffect(votes: Votes, answers: Verdicts): string {
  const moves = countAnswerChanges(votes, answers.length);
  if (moves.length === 0) return "";
  const invertedAnswers = answers.map(({ isRight }) => ({ isRight: !isRight }));
  const countChanges = (from: Verdicts, to: Verdicts) =>
    countCorrect(
      moves.map((row) => countCorrect(row, to)),
      from,
    );
  return ` ${countChanges(invertedAnswers, answers)} switched to the right answer, and ${countChanges(answers, invertedAnswers)} switched away.`;
}

/** Says how many students were right. Empty if no votes were counted. */
export function summarizeVotes(votes: Votes, answers: Verdicts): string {
  const { first, second } = tallyVotes(votes);
  const [firstShare, secondShare] = [formatCorrectShare(first, answers), formatCorrectShare(second, answers)];
  if (firstShare === "" || secondShare === "")
    return firstShare === secondShare ? "" : `${firstShare}${secondShare} got it right.`;
  return `${firstShare} got it right at first, and ${secondShare} after discussion.${describeDiscussionEffect(votes, answers)}`;
}

/** The status line below an open question. Phones are counted separately. */
export function describeHandCount({ first, second }: Votes, hasPhones: boolean): string {
  if (second !== undefined && sumVotes(second) === undefined) return "Discuss it with a neighbour, then vote again.";
  const total = sumVotes(second ?? first);
  return total === undefined ? "" : `${total} ${total === 1 ? "hand" : "hands"} counted${hasPhones ? " too" : ""}.`;
}

/**
 * Peer discussion helps most when the class is split. If few are right they convince nobody, and if most are there is
 * nobody to convince.
 */
function suggestNextStep(correctFraction: number, isSecondVote: boolean): string {
  if (correctFraction > 2 / 3) return "Reveal.";
  if (isSecondVote) return "Reveal and explain.";
  return correctFraction < 1 / 3
    ? "Explain once more, then vote again (V)."
    : "Let them discuss it, then vote again (V).";
}

/** Returns an empty string until votes have been counted. */
export function adviseLecturer(state: ViewState, progress: LessonProgress): string {
  const [question, truth] = [getSceneQuestion(progress), getSceneAnswer(progress)];
  const { first, second } = tallyVotes(selectVotes(state));
  const total = sumVotes(second ?? first) ?? 0;
  if (question === undefined || truth === undefined || total === 0) return "";
  const answers = buildVoteOptions(question, state.replicas).map(({ isRight }) => ({ isRight: isRight(truth) }));
  const right = countCorrect(second ?? first, answers);
  return `${right} of ${total} ${right === 1 ? "is" : "are"} right. ${suggestNextStep(right / total, second !== undefined)}`;
}

const CONNECTION_MESSAGES: Readonly<Record<ClassSessionState["connection"], string>> = {
  open: "",
  lost: "The class server is not responding. Restart it; no answers will be lost.",
  refused: "The class server has restarted. Open the new lecturer’s URL that it printed, then return here.",
};

/** `revealedCount` is the number of answer options after the reveal, and 0 before it. */
export function buildClassSessionView(state: ViewState, votes: Votes, revealedCount: number): ClassSessionView | null {
  const classSession = state.lecture?.classSession;
  if (classSession === undefined) return null;
  const { connection, addresses, isDoorOpen, showsCode } = classSession;
  const [address = ""] = addresses;
  const vote = votes.second === undefined ? 0 : 1;
  const answered = Object.values(votes.phones ?? {}).filter((choices) => choices[vote] !== null).length;
  const trouble =
    CONNECTION_MESSAGES[connection] ||
    (address === "" ? "This computer is not on a network that phones can reach." : "");
  // A phone that voted and then went to sleep still counts towards the total.
  const here = revealedCount === 0 ? Math.max(classSession.phoneCount, answered) : classSession.phoneCount;
  const moves = countAnswerChanges(votes, revealedCount);
  return {
    address,
    here,
    answered,
    moves,
    isDoorOpen,
    showsCode,
    trouble,
    ...describePhoneStatus(state, classSession),
  };
}

/** Says how many phones are connected, and whether joining is closed. */
export function describeAttendance({ here, isDoorOpen }: ClassSessionView): string {
  const phones =
    here === 0 ? "No phones have joined." : here === 1 ? "1 phone has joined." : `${here} phones have joined.`;
  return isDoorOpen ? phones : `${phones} The session is locked.`;
}
