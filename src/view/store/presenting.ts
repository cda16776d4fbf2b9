/** A lecture: the effect of each press on a remote or in the lecturer's window, and the counts of raised hands. */
import type { Brand } from "../../base/brand.ts";
import { type Chapter, type CoursePlay, isOnItsWay, isWhatIf, playOf, sceneQuestion } from "./course.ts";

/** Id that both windows of a lecture share. It separates them from the windows of other lectures. */
export type LectureId = Brand<string, "LectureId">;

/** True when `text`, which comes from an address, is a possible id of a lecture. */
export function isLectureId(text: string): text is LectureId {
  return /^[a-z0-9-]{8,80}$/.test(text);
}

/** Numbers of raised hands for each answer, in the order of the answers; undefined when they were not counted. */
export type Count = readonly (number | undefined)[];

export interface Votes {
  readonly first: Count;
  /** The second count, after the class has discussed the question; undefined before that. */
  readonly second: Count | undefined;
  /** Real time, in milliseconds since 1970, at which the discussion began. */
  readonly talkingSince: number | undefined;
}

/** The state of a lecture, which lasts as long as its page is open. */
export interface Presenting {
  readonly lecture: LectureId;
  readonly isBlack: boolean;
  /** Real time, in milliseconds since 1970, at which the lecture began. */
  readonly began: number;
  /** The chapter that is presented, and the real time, in milliseconds since 1970, at which it began. */
  readonly chapter: { readonly chapter: Chapter; readonly began: number } | undefined;
  /**
   * Start of the first chapter that has a place in the lecture's timetable: the real time in milliseconds since 1970,
   * and the minute of the timetable. Undefined before such a chapter.
   */
  readonly course: { readonly began: number; readonly minute: number } | undefined;
  /** Counts for each question, by {@link questionKey}. */
  readonly votes: Readonly<Record<string, Votes>>;
}

export interface LectureState {
  readonly lesson:
    | { readonly name: string; readonly chapter?: Chapter | undefined; readonly within?: unknown }
    | undefined;
  readonly course: CoursePlay | undefined;
  readonly opensLesson: { readonly chapter?: Chapter | undefined } | undefined;
  readonly presenting: Presenting | undefined;
}

/** Buttons of a presentation remote, and keys that control the run between two stops. */
export const PRESSES = ["next", "back", "black", "pause", "slow", "try"] as const;
export type Press = (typeof PRESSES)[number];

export type PressEffect =
  | "lift"
  | "darken"
  | "reveal"
  | "nextScene"
  | "sceneBefore"
  | "nextChapter"
  | "nextTurn"
  | "backToLesson"
  | "turnBefore"
  | "arrive"
  | "tryMistake"
  | "pause"
  | "slow"
  | "wait";

/** True while a chapter is being opened; the screen still shows the run before it. */
export function isOpening(state: LectureState): boolean {
  const chapter = state.opensLesson?.chapter;
  return chapter !== undefined && playOf(state)?.chapter !== chapter;
}

/** The effect of a button. On a black screen each only shows the picture again, so that nothing changes unseen. */
export function effectOfPress(state: LectureState, press: Press): PressEffect {
  if (state.presenting?.isBlack === true) return "lift";
  if (press === "black") return "darken";
  if (isOpening(state)) return "wait";
  if (isWhatIf(state) && (press === "next" || press === "back")) return "backToLesson";
  const play = playOf(state);
  if (press === "try") return play?.step === "answered" ? "tryMistake" : "wait";
  // At a stop the run does not move, so it cannot be paused or slowed down.
  if (press === "pause" || press === "slow") return play === undefined || isOnItsWay(play) ? press : "wait";
  if (press === "back") return play === undefined ? "turnBefore" : "sceneBefore";
  if (play === undefined) return "nextTurn";
  if (play.step === "asking") return "reveal";
  if (play.step === "over") return "nextChapter";
  return isOnItsWay(play) ? "arrive" : "nextScene";
}

/** Key of the open question, or of the last one that was answered; undefined when there is none. */
export function questionKey(state: LectureState): string | undefined {
  const play = playOf(state);
  if (play === undefined || play.step === "over" || sceneQuestion(play) === undefined) return undefined;
  return `${state.lesson?.name} ${play.at}`;
}

const NO_VOTES: Votes = { first: [], second: undefined, talkingSince: undefined };

/** The raised hands for the open question, or for the last question that was answered. */
export function votesOf(state: LectureState): Votes {
  const key = questionKey(state);
  return (key === undefined ? undefined : state.presenting?.votes[key]) ?? NO_VOTES;
}

/** True while hands can be counted. After the answer was shown, the counts do not change. */
export function isVoting(state: LectureState): boolean {
  return state.presenting !== undefined && playOf(state)?.step === "asking";
}

/** The number of all raised hands; undefined when none were counted. */
export function handsIn(hands: Count | undefined): number | undefined {
  const counted = hands?.filter((some) => some !== undefined) ?? [];
  return counted.length === 0 ? undefined : counted.reduce((sum, some) => sum + some, 0);
}

function withVotes(state: LectureState, change: (votes: Votes) => Votes): Presenting | undefined {
  const { presenting } = state;
  const key = questionKey(state);
  if (presenting === undefined || key === undefined || !isVoting(state)) return presenting;
  return { ...presenting, votes: { ...presenting.votes, [key]: change(votesOf(state)) } };
}

/** The lecture after `hands` were counted for the answer at position `place` in the open vote. */
export function withCountedHands(
  state: LectureState,
  place: number,
  hands: number | undefined,
): Presenting | undefined {
  const put = (count: Count) =>
    Array.from({ length: Math.max(count.length, place + 1) }, (_, at) => (at === place ? hands : count[at]));
  return withVotes(state, (votes) =>
    votes.second === undefined ? { ...votes, first: put(votes.first) } : { ...votes, second: put(votes.second) },
  );
}

/** The vote to which the lecturer can switch: the second after hands were counted, or back while it has no counts. */
export function otherVote(state: LectureState): "first" | "second" | undefined {
  const { first, second } = votesOf(state);
  if (!isVoting(state) || handsIn(second) !== undefined || handsIn(first) === undefined) return undefined;
  return second === undefined ? "second" : "first";
}

/**
 * The lecture after the class was asked to discuss and vote again, or back in the first vote after a mistake. `realNow`
 * is the real time in milliseconds since 1970.
 */
export function votedAgain(state: LectureState, realNow: number): Presenting | undefined {
  const other = otherVote(state);
  return withVotes(state, (votes) => {
    if (other === "second") return { ...votes, second: [], talkingSince: realNow };
    return other === "first" ? { ...votes, second: undefined, talkingSince: undefined } : votes;
  });
}

/**
 * The lecture with its clocks. A newly opened chapter starts its own clock at `realNow`, the real time in milliseconds
 * since 1970. The first one with a place in the timetable also starts the clock of the timetable.
 */
export function withClocks(state: LectureState, realNow: number): Presenting | undefined {
  const { presenting } = state;
  const chapter = playOf(state)?.chapter;
  if (presenting === undefined || presenting.chapter?.chapter === chapter) return presenting;
  const minute = chapter?.facts.lecture?.low;
  const course = presenting.course ?? (minute === undefined ? undefined : { began: realNow, minute });
  return { ...presenting, chapter: chapter && { chapter, began: realNow }, course };
}
