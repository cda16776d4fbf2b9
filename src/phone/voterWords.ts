/** The screen of a voter as texts. */
import type { AskedQuestion } from "../data/class/classMessages.ts";
import { hasMissedVote, placeInVote, unsentAnswer, type Voter } from "./voter.ts";

export interface AnswerButton {
  readonly digit: number;
  readonly say: string;
  readonly curve: string;
  readonly isChosen: boolean;
  /** True for the chosen answer while the vote is open, and for the right one after the reveal. */
  readonly isDark: boolean;
  readonly mark: string;
}

export interface VoterScreen {
  readonly title: string;
  readonly more: string;
  /** The sentences about this phone's own guess, after the reveal. */
  readonly verdict: { readonly said: string; readonly fact: string; readonly cost: string } | undefined;
  readonly answers: readonly AnswerButton[];
  readonly isOpen: boolean;
  /** SVG path of the run's curve; empty without one. */
  readonly truth: string;
  readonly foot: string;
  /** True when the foot says that something went wrong. */
  readonly warns: boolean;
}

const TURNED_AWAY = {
  door: ["The door is closed.", "You come in when the lecturer opens it. Until then, raise your hand."],
  full: ["The room is full.", "Raise your hand instead, or answer together with your neighbour."],
  cookie: ["This browser keeps no cookie.", "The room needs one to count you once. Allow it, or raise your hand."],
  tabs: ["The class is open in another tab.", "Go on there, or load this page again."],
} as const;

const WITHOUT_ANSWERS = { verdict: undefined, answers: [], isOpen: false, truth: "" } as const;

/** The answer at `place` within a sentence. */
function named({ answers }: AskedQuestion, place: number): string {
  const answer = answers[place];
  return answer === undefined ? "" : answer.curve === "" ? answer.say : `curve ${answer.digit}`;
}

/** The answer that this phone shows as its own. After the vote that is its last one that counted. */
function chosenPlace(voter: Voter, { vote, isOpen }: AskedQuestion): number | null {
  const counted = placeInVote(voter.ballot, vote);
  return isOpen ? (unsentAnswer(voter)?.place ?? counted) : (counted ?? voter.ballot.first);
}

function troubleOf(voter: Voter): string | undefined {
  if (voter.line === "opening") return undefined;
  if (voter.line === "lost") {
    return unsentAnswer(voter) === undefined
      ? "The room is out of reach. This page keeps trying."
      : "Your answer has not arrived yet. This page keeps sending it.";
  }
  return hasMissedVote(voter) ? "Your last answer came too late, and was not counted." : undefined;
}

function footOfVote(voter: Voter, question: AskedQuestion): string {
  if (!question.isOpen)
    return question.outcome === null ? "The vote is closed. Look to the front." : "Look to the front.";
  if (unsentAnswer(voter) !== undefined) return "Your answer is on its way.";
  if (placeInVote(voter.ballot, question.vote) !== null) return "Your answer is counted. You may change it.";
  const { first } = voter.ballot;
  return first === null ? "Nobody sees who answers what." : `Before, you said: ${named(question, first)}.`;
}

function verdictOn(question: AskedQuestion, chosen: number | null): VoterScreen["verdict"] {
  const verdict = chosen === null ? undefined : question.outcome?.verdicts[chosen];
  if (chosen === null || verdict === undefined) return undefined;
  const fact = verdict.isRight ? "You were right." : verdict.fact || "The run did something else.";
  return { said: `You said: ${named(question, chosen)}.`, fact, cost: verdict.cost };
}

function voteScreen(voter: Voter, question: AskedQuestion): Omit<VoterScreen, "warns"> {
  const { outcome, isOpen, vote, words } = question;
  const chosen = chosenPlace(voter, question);
  const answers = question.answers.map((answer, place) => {
    const [isChosen, isRight] = [place === chosen, outcome?.verdicts[place]?.isRight === true];
    const mark = isRight ? "✓ right" : isChosen && !isOpen ? "your answer" : "";
    return { ...answer, isChosen, isDark: isRight || (isChosen && isOpen), mark };
  });
  const talks = isOpen && vote === 2;
  return {
    title: outcome?.words ?? (talks ? "Convince your neighbour." : words),
    more: outcome !== null ? "" : talks ? `Then answer again. ${words}` : question.more,
    verdict: verdictOn(question, chosen),
    answers,
    isOpen,
    truth: outcome?.curve ?? "",
    foot: footOfVote(voter, question),
  };
}

/** `between` has other words for the time between two questions. */
export function screenOfVoter(
  voter: Voter,
  between: Partial<Pick<VoterScreen, "title" | "more" | "foot">> = {},
): VoterScreen {
  const { line, question } = voter;
  if (line !== "opening" && line !== "open" && line !== "lost") {
    const [title, more] = TURNED_AWAY[line];
    return { ...WITHOUT_ANSWERS, title, more, foot: "", warns: false };
  }
  const waits = {
    ...WITHOUT_ANSWERS,
    title: "Look to the front.",
    more: "The next question comes here by itself.",
    foot: line === "open" ? "You are in the room. It knows no names." : "This page is looking for the room.",
    ...between,
  };
  const screen = question ? voteScreen(voter, question) : waits;
  const trouble = troubleOf(voter);
  return { ...screen, foot: trouble ?? screen.foot, warns: trouble !== undefined };
}
