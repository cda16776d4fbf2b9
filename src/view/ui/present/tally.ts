/** The votes of a class in words and numbers: for the projector, and as advice for the lecturer. */
import { answerOf, type CoursePlay, sceneQuestion } from "../../store/course.ts";
import { allCounted, type ClassRoom, type Count, handsIn, type Votes, votesOf } from "../../store/presenting.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { countableOf } from "./countable.ts";
import { customerWords } from "./crowdWords.ts";
import type { LectureRoom } from "./messages.ts";

type Verdicts = readonly { readonly isRight: boolean }[];

function rightIn(count: Count | undefined, answers: Verdicts): number {
  return answers.reduce((sum, { isRight }, at) => sum + (isRight ? (count?.[at] ?? 0) : 0), 0);
}

function share(count: Count | undefined, answers: Verdicts): string {
  const all = handsIn(count) ?? 0;
  return all === 0 ? "" : `${rightIn(count, answers)} of ${all}`;
}

/** The number of phones that went from each of `answers` answers to each; empty if no phone has answered twice. */
function movesIn({ second, phones = {} }: Votes, answers: number): number[][] {
  const twice = Object.values(phones).filter((places) => !places.includes(null));
  if (second === undefined || twice.length === 0) return [];
  const places = Array.from({ length: answers }, (_, at) => at);
  return places.map((from) => places.map((to) => twice.filter(([one, two]) => one === from && two === to).length));
}

/** The phones that talking brought to the right answer, and away from it. Hands do not say who has changed. */
function talkingLine(votes: Votes, answers: Verdicts): string {
  const moves = movesIn(votes, answers.length);
  if (moves.length === 0) return "";
  const wrong = answers.map(({ isRight }) => ({ isRight: !isRight }));
  const between = (from: Verdicts, to: Verdicts) =>
    rightIn(
      moves.map((row) => rightIn(row, to)),
      from,
    );
  return ` Talking won ${between(wrong, answers)}, and lost ${between(answers, wrong)}.`;
}

/** The number of people who gave the right answer; empty when none were counted. */
export function tally(votes: Votes, answers: Verdicts): string {
  const { first, second } = allCounted(votes);
  const [before, after] = [share(first, answers), share(second, answers)];
  if (before === "" || after === "") return before === after ? "" : `${before}${after} saw it coming.`;
  return `${before} saw it coming, and ${after} after talking.${talkingLine(votes, answers)}`;
}

/** The line under the open question; empty before hands are counted. Phones have a count of their own beside it. */
export function countLine({ first, second }: Votes, hasPhones: boolean): string {
  if (second !== undefined && handsIn(second) === undefined) return "Talk to each other for a minute. Then vote again.";
  const all = handsIn(second ?? first);
  return all === undefined ? "" : `${all} ${all === 1 ? "hand" : "hands"} counted${hasPhones ? " too" : ""}.`;
}

/** Talking helps most when the class is divided: few who are right convince nobody, and most have nobody to convince. */
function nextMove(rightShare: number, isSecond: boolean): string {
  if (rightShare > 2 / 3) return "Reveal.";
  if (isSecond) return "Reveal, and explain.";
  return rightShare < 1 / 3 ? "Explain once more, then vote again (V)." : "Let them talk, then vote again (V).";
}

/** The lecturer's line on the open vote; empty before anything is counted. */
export function adviceOn(state: ViewState, play: CoursePlay): string {
  const [question, truth] = [sceneQuestion(play), answerOf(play)];
  const { first, second } = allCounted(votesOf(state));
  const all = handsIn(second ?? first) ?? 0;
  if (question === undefined || truth === undefined || all === 0) return "";
  const answers = countableOf(question, state.replicas).map(({ isRight }) => ({ isRight: isRight(truth) }));
  const right = rightIn(second ?? first, answers);
  return `${right} of ${all} ${right === 1 ? "is" : "are"} right. ${nextMove(right / all, second !== undefined)}`;
}

const TROUBLES: Readonly<Record<ClassRoom["line"], string>> = {
  open: "",
  lost: "The room does not answer. Start its command again: the answers so far are kept.",
  refused: "The room has a new key. Open the lecturer’s address that its command printed, and come back.",
};

/** The room for both windows. `revealed` is the number of answers once they are revealed, and 0 before. */
export function roomOf(state: ViewState, votes: Votes, revealed: number): LectureRoom | null {
  const room = state.presenting?.room;
  if (room === undefined) return null;
  const { line, addresses, isDoorOpen, showsCode } = room;
  const [address = ""] = addresses;
  const vote = votes.second === undefined ? 0 : 1;
  const answered = Object.values(votes.phones ?? {}).filter((places) => places[vote] !== null).length;
  const trouble = TROUBLES[line] || (address === "" ? "This computer is in no network that phones can reach." : "");
  // A phone that has answered and then slept for a long time is still one of all.
  const here = revealed === 0 ? Math.max(room.here, answered) : room.here;
  const moves = movesIn(votes, revealed);
  return { address, here, answered, moves, isDoorOpen, showsCode, trouble, ...customerWords(state, room) };
}

/** The number of phones in the room, and its door if that is closed. */
export function hereWords({ here, isDoorOpen }: LectureRoom): string {
  const phones = here === 0 ? "No phone is here." : here === 1 ? "1 phone is here." : `${here} phones are here.`;
  return isDoorOpen ? phones : `${phones} The door is closed.`;
}
