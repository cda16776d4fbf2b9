/** Pure state updates for voting from a phone. */
import type {
  AskedQuestion,
  Ballot,
  DisconnectReason,
  PhoneAnswer,
  PhoneEvent,
} from "../data/classroom/classMessages.ts";

export interface VoterState {
  readonly connection: "opening" | "open" | "lost" | DisconnectReason;
  /** Null between questions. Undefined until the server has sent the current question. */
  readonly question: AskedQuestion | null | undefined;
  /** This phone's answers to the question, as the server has them. */
  readonly ballot: Ballot;
  /**
   * The last answer chosen on this phone. `isTaken` records a successful HTTP response, and `hasArrived` the confirming
   * event.
   */
  readonly lastAnswer:
    | { readonly answer: PhoneAnswer; readonly hasArrived: boolean; readonly isTaken?: true }
    | undefined;
}

export function createVoterState(lastAnswer: VoterState["lastAnswer"]): VoterState {
  return { connection: "opening", question: undefined, ballot: { first: null, second: null }, lastAnswer };
}

export function getBallotAnswer({ first, second }: Ballot, vote: PhoneAnswer["vote"]): number | null {
  return vote === 1 ? first : second;
}

function isForOpenVote(answer: PhoneAnswer, question: VoterState["question"]): boolean {
  return question?.isOpen === true && question.id === answer.question && question.vote === answer.vote;
}

/** Selects the answer at index `answerIndex`. Does nothing unless a vote is open. */
export function selectAnswer(voter: VoterState, answerIndex: number): VoterState {
  const { question } = voter;
  if (question?.isOpen !== true) return voter;
  return {
    ...voter,
    lastAnswer: { answer: { question: question.id, vote: question.vote, place: answerIndex }, hasArrived: false },
  };
}

/** Records the server's HTTP acknowledgement, because a phone that locks now would miss the confirming event. */
export function markAnswerAccepted(voter: VoterState, answer: PhoneAnswer): VoterState {
  const { lastAnswer } = voter;
  return lastAnswer?.answer === answer && !lastAnswer.hasArrived
    ? { ...voter, lastAnswer: { ...lastAnswer, isTaken: true } }
    : voter;
}

/**
 * Applies a server event. If the server has restarted and lost a confirmed answer, the answer is sent again. If the
 * server has a different answer, that answer came from another tab and is newer.
 */
export function applyVoteEvent(voter: VoterState, event: PhoneEvent): VoterState {
  if (event.kind === "away") return { ...voter, connection: event.why };
  if (event.kind !== "asks") return { ...voter, connection: "open" };
  const { question, ballot } = event;
  const { lastAnswer } = voter;
  if (lastAnswer === undefined || lastAnswer.answer.question !== question?.id) return { ...voter, question, ballot };
  const countedAnswer = getBallotAnswer(ballot, lastAnswer.answer.vote);
  const hasArrived = countedAnswer === lastAnswer.answer.place || (lastAnswer.hasArrived && countedAnswer !== null);
  return { ...voter, question, ballot, lastAnswer: { answer: lastAnswer.answer, hasArrived } };
}

/** Returns the answer to keep resending until the server has it or the vote closes. */
export function getUnsentAnswer({ lastAnswer, question }: VoterState): PhoneAnswer | undefined {
  return lastAnswer?.hasArrived === false && isForOpenVote(lastAnswer.answer, question) ? lastAnswer.answer : undefined;
}

/** True if the vote closed before the last answer arrived. Stays true until the next answer is chosen. */
export function hasMissedVote({ lastAnswer, question }: VoterState): boolean {
  if (lastAnswer === undefined || lastAnswer.hasArrived || lastAnswer.isTaken) return false;
  return question !== undefined && !isForOpenVote(lastAnswer.answer, question);
}
