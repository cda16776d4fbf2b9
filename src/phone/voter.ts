/** The state of a voter. The functions are pure: `phoneMain.ts` connects them with the room and the screen. */
import type { AskedQuestion, Ballot, PhoneAnswer, PhoneEvent, TurnedAway } from "../data/class/classMessages.ts";

export interface Voter {
  readonly line: "opening" | "open" | "lost" | TurnedAway;
  /** Null between two questions, and undefined until the room has said either. */
  readonly question: AskedQuestion | null | undefined;
  /** This phone's answers to the question, as the server has them. */
  readonly ballot: Ballot;
  /** The last answer that was pressed here. `isTaken` is the server's reply to it, until an event says more. */
  readonly pressed: { readonly answer: PhoneAnswer; readonly hasArrived: boolean; readonly isTaken?: true } | undefined;
}

export function newVoter(pressed: Voter["pressed"]): Voter {
  return { line: "opening", question: undefined, ballot: { first: null, second: null }, pressed };
}

/** The answer in `ballot` for the first vote or the second. */
export function placeInVote({ first, second }: Ballot, vote: PhoneAnswer["vote"]): number | null {
  return vote === 1 ? first : second;
}

function isForOpenVote(answer: PhoneAnswer, question: Voter["question"]): boolean {
  return question?.isOpen === true && question.id === answer.question && question.vote === answer.vote;
}

/** The voter after a press on the answer at `place`. Outside a vote a press does nothing. */
export function afterPress(voter: Voter, place: number): Voter {
  const { question } = voter;
  if (question?.isOpen !== true) return voter;
  return { ...voter, pressed: { answer: { question: question.id, vote: question.vote, place }, hasArrived: false } };
}

/** The voter after the server has taken `answer`. A phone that locks now misses the event that says so. */
export function afterTaken(voter: Voter, answer: PhoneAnswer): Voter {
  const { pressed } = voter;
  return pressed?.answer === answer && !pressed.hasArrived
    ? { ...voter, pressed: { ...pressed, isTaken: true } }
    : voter;
}

/**
 * The voter after an event of the room. An answer that had arrived has to be sent again if the server has none, because
 * it was started again; if the server has another one, that came from another tab and is newer.
 */
export function afterEvent(voter: Voter, event: PhoneEvent): Voter {
  if (event.kind === "away") return { ...voter, line: event.why };
  if (event.kind !== "asks") return { ...voter, line: "open" };
  const { question, ballot } = event;
  const { pressed } = voter;
  if (pressed === undefined || pressed.answer.question !== question?.id) return { ...voter, question, ballot };
  const counted = placeInVote(ballot, pressed.answer.vote);
  const hasArrived = counted === pressed.answer.place || (pressed.hasArrived && counted !== null);
  return { ...voter, question, ballot, pressed: { answer: pressed.answer, hasArrived } };
}

/** The answer that has to be sent, again and again until the server has it or the vote closes. */
export function unsentAnswer({ pressed, question }: Voter): PhoneAnswer | undefined {
  return pressed?.hasArrived === false && isForOpenVote(pressed.answer, question) ? pressed.answer : undefined;
}

/** True when the vote closed before the last answer had arrived. It stays so until the next press. */
export function hasMissedVote({ pressed, question }: Voter): boolean {
  if (pressed === undefined || pressed.hasArrived || pressed.isTaken) return false;
  return question !== undefined && !isForOpenVote(pressed.answer, question);
}
