/** A lecture: the effect of each press on a remote or in the lecturer's window, and the counts of hands and phones. */
import type { Brand } from "../../base/brand.ts";
import { type Chapter, type CoursePlay, isOnItsWay, isWhatIf, playOf, sceneQuestion } from "./course.ts";
import { DRAG_KEYS, type DragPress } from "./dragging.ts";

/** Id that both windows of a lecture share. It separates them from the windows of other lectures. */
export type LectureId = Brand<string, "LectureId">;

/** True when `text`, which comes from an address, is a possible id of a lecture. */
export function isLectureId(text: string): text is LectureId {
  return /^[a-z0-9-]{8,80}$/.test(text);
}

/** Numbers of raised hands for each answer, in the order of the answers; undefined when they were not counted. */
export type Count = readonly (number | undefined)[];

/** The places of one phone's answers in the first vote and in the second; null for a vote in which it gave none. */
export type PhoneVotes = readonly [first: number | null, second: number | null];

export interface Votes {
  /** The hands of the first vote. */
  readonly first: Count;
  /** The second count, after the class has discussed the question; undefined before that. */
  readonly second: Count | undefined;
  /** Real time, in milliseconds since 1970, at which the discussion began. */
  readonly talkingSince: number | undefined;
  /** The answers of the phones, by the tag that the room has for each. */
  readonly phones?: Readonly<Record<string, PhoneVotes>> | undefined;
}

/** The phones at one shop, and what the lecturer's run says that they see. */
export interface ShopCrowd {
  readonly name: string;
  /** The name of the server that the shop asks; empty without one. */
  readonly server: string;
  readonly phones: number;
  readonly sees: "fresh" | "old" | "nothing";
  /** The price of the product that the projector names; empty if this shop does not show it. */
  readonly price: string;
}

/** The phones as customers. All is computed from the lecturer's run: phones report none of it. */
export interface ClassCustomers {
  readonly search: string;
  /** The name of a product whose price is old somewhere, or else of the first that is found. */
  readonly product: string;
  readonly shops: readonly ShopCrowd[];
  /** Numbers of the phones' orders in the run. A lost one is not counted as saved. Undefined where nobody can order or has. */
  readonly orders: { readonly given: number; readonly saved: number; readonly lost: number } | undefined;
}

/** The room in which the phones of the class answer. */
export interface ClassRoom {
  /** `lost`: its server does not answer. `refused`: the server was started again, and has another key. */
  readonly line: "open" | "lost" | "refused";
  /** The addresses of the phones' page, one for each network. The projector shows the first. */
  readonly addresses: readonly string[];
  /** Number of phones that were here in the last ten minutes. */
  readonly here: number;
  readonly isDoorOpen: boolean;
  /** True while the code of the room fills the screen. */
  readonly showsCode: boolean;
  /** Numbers of phones that have the run's hash, that have another one, and that cannot compute the run. */
  readonly checks?: { readonly same: number; readonly other: number; readonly cannot: number } | undefined;
  /** The reason why phones do not follow this run; undefined while they do. */
  readonly whyVotesOnly?: string | undefined;
  /** The search with which the lecturer has sent the shop of a free run to the phones. */
  readonly sentSearch?: string | undefined;
  /** Key of the shop in which the lecturer has told the phones what is wrong. */
  readonly toldIn?: string | undefined;
  /** Undefined while the phones show no shop. */
  readonly customers?: ClassCustomers | undefined;
}

/** The presses of a class in one turn. */
export interface TurnTaken {
  /** The place of each phone's action, or null, and the step of its press; by the tag that the room has for the phone. */
  readonly presses: Readonly<Record<string, { readonly action: number | null; readonly step: number }>>;
  /** The values of the measures for each press, as this page has computed them. */
  readonly outcomes: Readonly<Record<string, readonly number[]>>;
  readonly isRevealed: boolean;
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
  /** The turns, by their ids. */
  readonly turns?: Readonly<Record<string, TurnTaken>> | undefined;
  /** Undefined unless the page was opened by `--share`, and its server has answered. */
  readonly room?: ClassRoom | undefined;
}

export interface LectureState {
  readonly lesson:
    | { readonly name: string; readonly chapter?: Chapter | undefined; readonly within?: unknown }
    | undefined;
  readonly course: CoursePlay | undefined;
  readonly opensLesson: { readonly chapter?: Chapter | undefined } | undefined;
  readonly presenting: Presenting | undefined;
}

/** Buttons of a presentation remote, keys that control the run between two stops, and those of the room and of a drag. */
export const PRESSES = [
  "next",
  "back",
  "black",
  "pause",
  "slow",
  "try",
  "code",
  "door",
  "tell",
  ...Object.values(DRAG_KEYS),
] as const;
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
  | "code"
  | "door"
  | "tell"
  | DragPress
  | "wait";

/** True while a chapter is being opened; the screen still shows the run before it. */
export function isOpening(state: LectureState): boolean {
  const chapter = state.opensLesson?.chapter;
  return chapter !== undefined && playOf(state)?.chapter !== chapter;
}

/** The effect of a button. On a black screen each only shows the picture again, so that nothing changes unseen. */
export function effectOfPress(state: LectureState, press: Press): PressEffect {
  const { isBlack, room } = state.presenting ?? {};
  if (isBlack === true) return "lift";
  if (press === "black") return "darken";
  if (press === "door" || press === "tell") return press;
  // The code hides the stage, so each press only takes it away.
  if (press === "code" || room?.showsCode === true) return "code";
  if (isOpening(state)) return "wait";
  if (press === "less" || press === "more" || press === "otherNumber") return press;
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

/** The count of each vote, with hands and phones together. */
export function allCounted({ first, second, phones = {} }: Votes): Pick<Votes, "first" | "second"> {
  const withPhones = (hands: Count, vote: 0 | 1): Count => {
    const count = [...hands];
    for (const { [vote]: place } of Object.values(phones)) if (place !== null) count[place] = (count[place] ?? 0) + 1;
    return [...count];
  };
  return { first: withPhones(first, 0), second: second && withPhones(second, 1) };
}

/**
 * The lecture with the answers that the room has for the question `key`. Phones that the room does not know any more
 * keep theirs. Answers are taken after the reveal too: the room has closed the vote, and these were just in time.
 */
export function withPhoneVotes(
  presenting: Presenting,
  key: string,
  heard: Readonly<Record<string, PhoneVotes>>,
): Presenting {
  const votes = presenting.votes[key] ?? NO_VOTES;
  const changed = Object.entries(heard).flatMap(([tag, [first, second]]) => {
    const known = votes.phones?.[tag] ?? [null, null];
    const newest: PhoneVotes = [first ?? known[0], second ?? known[1]];
    return newest[0] === known[0] && newest[1] === known[1] ? [] : [[tag, newest] as const];
  });
  if (changed.length === 0) return presenting;
  const phones = { ...votes.phones, ...Object.fromEntries(changed) };
  return { ...presenting, votes: { ...presenting.votes, [key]: { ...votes, phones } } };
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
  const { first, second } = allCounted(votesOf(state));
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
