/** Pure state updates for voting from a phone. */
import type {
  AskedQuestion,
  Ballot,
  DisconnectReason,
  PhoneAnswer,
  PhoneEvent,
} from "../data/classroom/classMessages.ts";

export interface VoterState {
  readonly line: "opening" | "open" | "lost" | DisconnectReason;
  /** Null between questions. Undefined until the server has sent the current question. */
  readonly question: AskedQuestion | null | undefined;
  /** This phone's answers to the question, as the server has them. */
  readonly ballot: Ballot;
  /**
   * The last answer chosen on this phone. `isTaken` records a successful HTTP response, and `hasArrived` the confirming
   * event.
   */
  readonly pressed: { readonly answer: PhoneAnswer; readonly hasArrived: boolean; readonly isTaken?: true } | undefined;
}

export function createVoterState(pressed: VoterState["pressed"]): VoterState {
  return { line: "opening", question: undefined, ballot: { first: null, second: null }, pressed };
}

/** Returns the index of the answer given in the first or second round. */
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
    pressed: { answer: { question: question.id, vote: question.vote, place: answerIndex }, hasArrived: false },
  };
}

/** Records the server's HTTP acknowledgement, because a phone that locks now would miss the confirming event. */
export function markAnswerAccepted(voter: VoterState, answer: PhoneAnswer): VoterState {
  const { pressed } = voter;
  return pressed?.answer === answer && !pressed.hasArrived
    ? { ...voter, pressed: { ...pressed, isTaken: true } }
    : voter;
}

/**
 * Applies a server event. If the server has restarted and lost a confirmed answer, the answer is sent again. If the
 * server has a different answer, that answer came from another tab and is newer.
 */
export function applyVoteEvent(voter: VoterState, event: PhoneEvent): VoterState {
  if (event.kind === "away") return { ...voter, line: event.why };
  if (event.kind !== "asks") return { ...voter, line: "open" };
  const { question, ballot } = event;
  const { pressed } = voter;
  if (pressed === undefined || pressed.answer.question !== question?.id) return { ...voter, question, ballot };
  const countedAnswer = getBallotAnswer(ballot, pressed.answer.vote);
  const hasArrived = countedAnswer === pressed.answer.place || (pressed.hasArrived && countedAnswer !== null);
  return { ...voter, question, ballot, pressed: { answer: pressed.answer, hasArrived } };
}

/** Returns the answer to keep resending until the server has it or the vote closes. */
export function getUnsentAnswer({ pressed, question }: VoterState): PhoneAnswer | undefined {
  return pressed?.hasArrived === false && isForOpenVote(pressed.answer, question) ? pressed.answer : undefined;
}

/** True if the vote closed before the last answer arrived. Stays true until the next answer is chosen. */
export function hasMissedVote({ pressed, question }: VoterState): boolean {
  if (pressed === undefined || pressed.hasArrived || pressed.isTaken) return false;
  return question !== undefined && !isForOpenVote(pressed.answer, question);
}
