/** Builds the view model of the voting screen. */
import type { AskedQuestion } from "../data/classroom/classMessages.ts";
import { getBallotAnswer, getUnsentAnswer, hasMissedVote, type VoterState } from "./voterState.ts";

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
  /** The situation that the question is about, shown above it. */
  readonly premise: string;
  readonly title: string;
  readonly subtitle: string;
  /** Feedback on this student's answer, shown after the reveal. */
  readonly verdict: { readonly choiceText: string; readonly fact: string; readonly cost: string } | undefined;
  readonly answers: readonly AnswerButton[];
  readonly isOpen: boolean;
  /** SVG path of the run's curve; empty without one. */
  readonly truth: string;
  readonly footer: string;
  /** True if the footer reports a problem. */
  readonly isWarning: boolean;
}

const REJECTION_MESSAGES = {
  door: ["The session is locked.", "You will join when the lecturer unlocks it. Until then, raise your hand."],
  full: ["The class session is full.", "Raise your hand instead, or share your neighbour’s phone."],
  cookie: [
    "This browser blocks cookies.",
    "A cookie ensures that your vote counts once. Allow cookies, or raise your hand.",
  ],
  tabs: ["The class is open in another tab.", "Continue there, or reload this page."],
} as const;

const WITHOUT_ANSWERS = { premise: "", verdict: undefined, answers: [], isOpen: false, truth: "" } as const;

/** Names the answer at index `answerIndex` for use in a sentence. */
function formatAnswer({ answers }: AskedQuestion, answerIndex: number): string {
  const answer = answers[answerIndex];
  return answer === undefined ? "" : answer.curve === "" ? answer.say : `curve ${answer.digit}`;
}

/** The answer to show as selected. After the vote closes, this is the last answer that was counted. */
function getChosenIndex(voter: VoterState, { vote, isOpen }: AskedQuestion): number | null {
  const countedAnswer = getBallotAnswer(voter.ballot, vote);
  return isOpen ? (getUnsentAnswer(voter)?.place ?? countedAnswer) : (countedAnswer ?? voter.ballot.first);
}

function describeDeliveryProblem(voter: VoterState): string | undefined {
  if (voter.connection === "opening") return undefined;
  if (voter.connection === "lost") {
    return getUnsentAnswer(voter) === undefined
      ? "Connection lost. Reconnecting…"
      : "Your answer has not arrived yet. Retrying…";
  }
  return hasMissedVote(voter) ? "Your last answer arrived too late to be counted." : undefined;
}

function buildFooter(voter: VoterState, question: AskedQuestion): string {
  if (!question.isOpen)
    return question.outcome === null ? "The vote is closed. Watch the screen." : "Watch the screen.";
  if (getUnsentAnswer(voter) !== undefined) return "Sending your answer…";
  if (getBallotAnswer(voter.ballot, question.vote) !== null) return "Answer received. You can still change it.";
  const { first } = voter.ballot;
  return first === null ? "Your answer is anonymous." : `Your first answer: ${formatAnswer(question, first)}.`;
}

function buildFeedback(question: AskedQuestion, chosenIndex: number | null): VoterScreen["verdict"] {
  const verdict = chosenIndex === null ? undefined : question.outcome?.verdicts[chosenIndex];
  if (chosenIndex === null || verdict === undefined) return undefined;
  const feedbackText = verdict.isRight ? "You were right." : verdict.fact || "That is not what happened.";
  return { choiceText: `You said: ${formatAnswer(question, chosenIndex)}.`, fact: feedbackText, cost: verdict.cost };
}

function buildQuestionScreen(voter: VoterState, question: AskedQuestion): Omit<VoterScreen, "isWarning"> {
  const { outcome, isOpen, vote, words } = question;
  const chosenIndex = getChosenIndex(voter, question);
  const answers = question.answers.map((answer, index) => {
    const [isChosen, isRight] = [index === chosenIndex, outcome?.verdicts[index]?.isRight === true];
    const mark = isRight ? "✓ correct" : isChosen && !isOpen ? "your answer" : "";
    return { ...answer, isChosen, isDark: isRight || (isChosen && isOpen), mark };
  });
  const isDiscussing = isOpen && vote === 2;
  return {
    premise: outcome === null ? question.more : "",
    title: outcome?.words ?? words,
    subtitle: isDiscussing ? "Convince your neighbour, then vote again." : "",
    verdict: buildFeedback(question, chosenIndex),
    answers,
    isOpen,
    truth: outcome?.curve ?? "",
    footer: buildFooter(voter, question),
  };
}

/** `between` overrides the text shown between questions. */
export function buildVoterScreen(
  voter: VoterState,
  between: Partial<Pick<VoterScreen, "title" | "subtitle" | "footer">> = {},
): VoterScreen {
  const { connection, question } = voter;
  if (connection !== "opening" && connection !== "open" && connection !== "lost") {
    const [title, subtitle] = REJECTION_MESSAGES[connection];
    return { ...WITHOUT_ANSWERS, title, subtitle, footer: "", isWarning: false };
  }
  const waits = {
    ...WITHOUT_ANSWERS,
    title: "Watch the screen.",
    subtitle: "The next question will appear here.",
    footer: connection === "open" ? "You have joined anonymously." : "Connecting…",
    ...between,
  };
  const screen = question ? buildQuestionScreen(voter, question) : waits;
  const trouble = describeDeliveryProblem(voter);
  return { ...screen, footer: trouble ?? screen.footer, isWarning: trouble !== undefined };
}
