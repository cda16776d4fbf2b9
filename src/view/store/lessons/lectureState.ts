/** The state of a lecture: what each presenter button does, and the votes collected by show of hands or from phones. */
import type { Brand } from "../../../base/brand.ts";
import {
  type GuidedLesson,
  getSceneQuestion,
  isExploringLesson,
  isPlayingToStop,
  type LessonProgress,
  selectLessonProgress,
} from "./lessonProgress.ts";
import { WHAT_IF_SHORTCUTS, type WhatIfKeyAction } from "./whatIfState.ts";

/** Id that both windows of a lecture share. It separates them from the windows of other lectures. */
export type LectureId = Brand<string, "LectureId">;

/** True when `text`, which comes from an address, is a possible id of a lecture. */
export function isLectureId(text: string): text is LectureId {
  return /^[a-z0-9-]{8,80}$/.test(text);
}

/** Numbers of raised hands for each answer, in the order of the answers; undefined when they were not counted. */
export type VoteCounts = readonly (number | undefined)[];

/** The index of the answer that one phone chose in each voting round, or null if it did not vote. */
export type PhoneVotes = readonly [first: number | null, second: number | null];

export interface Votes {
  /** The show of hands in the first round. */
  readonly first: VoteCounts;
  /** The second count, after the class has discussed the question; undefined before that. */
  readonly second: VoteCounts | undefined;
  /** Real time, in milliseconds since 1970, at which the discussion began. */
  readonly talkingSince: number | undefined;
  /** Phone votes, keyed by each phone's tag in the class session. */
  readonly phones?: Readonly<Record<string, PhoneVotes>> | undefined;
  /** True once the lecturer has moved on from the answer to the explanation of the most popular wrong answer. */
  readonly isExplained?: boolean | undefined;
}

/** The phones assigned to one simulated client, and what they see according to the lecturer's run. */
export interface ClientAudience {
  readonly name: string;
  /** The name of the replica that the client queries, or an empty string. */
  readonly server: string;
  readonly phoneCount: number;
  readonly sees: "fresh" | "old" | "nothing";
  /** The price that this client shows for the featured product. Empty if it does not show the product. */
  readonly price: string;
}

/** What the students see as customers. It is computed from the lecturer's run, not reported by the phones. */
export interface ClassCustomers {
  readonly search: string;
  /** The featured product: one whose price is stale somewhere, or else the first result. */
  readonly product: string;
  readonly shops: readonly ClientAudience[];
  /**
   * Purchases placed from phones. `saved` counts those acknowledged and not lost. Undefined if ordering is unavailable
   * and there are none.
   */
  readonly orders:
    | {
        readonly given: number;
        readonly saved: number;
        readonly lost: number;
        readonly atRisk?: number;
        readonly discarded?: number;
      }
    | undefined;
}

/** The class session that students join from their phones. */
export interface ClassSessionState {
  /** The connection state. `lost`: the server is not responding. `refused`: it has restarted with a new token. */
  readonly connection: "open" | "lost" | "refused";
  /** The addresses of the phones' page, one for each network. The projector shows the first. */
  readonly addresses: readonly string[];
  /** The number of phones seen in the last ten minutes. */
  readonly phoneCount: number;
  readonly isDoorOpen: boolean;
  /** True while the join code fills the screen. */
  readonly showsCode: boolean;
  /** Numbers of phones that have the run's hash, that have another one, and that cannot compute the run. */
  readonly checks?: { readonly same: number; readonly other: number; readonly cannot: number } | undefined;
  /** The reason why phones do not follow this run; undefined while they do. */
  readonly whyVotesOnly?: string | undefined;
  /** The query that the lecturer sent to the phones outside a lesson. */
  readonly sentSearch?: string | undefined;
  /** The id of the phones' shop for which the lecturer has revealed the wrong results. */
  readonly markedShopId?: string | undefined;
  /** Undefined while the phones show no shop. */
  readonly customers?: ClassCustomers | undefined;
}

export interface ExerciseResponses {
  /** Each phone's chosen action index (or null) and the step at which it was pressed, keyed by the phone's tag. */
  readonly presses: Readonly<Record<string, { readonly action: number | null; readonly step: number }>>;
  /** The measured results of each response, computed in the lecturer's browser. */
  readonly outcomes: Readonly<Record<string, readonly number[]>>;
  readonly isRevealed: boolean;
}

export const NO_RESPONSES: ExerciseResponses = { presses: {}, outcomes: {}, isRevealed: false };

/** The state of a lecture, which lasts as long as its page is open. */
export interface Lecture {
  readonly id: LectureId;
  readonly isBlack: boolean;
  /** Real time, in milliseconds since 1970, at which the lecture began. */
  readonly beganAt: number;
  /** The lesson being presented, and its start in Unix milliseconds. */
  readonly timedLesson: { readonly lesson: GuidedLesson; readonly began: number } | undefined;
  /**
   * Anchors the lecture's timetable: when the first scheduled lesson began, in Unix milliseconds, and its planned
   * minute.
   */
  readonly timetableStart: { readonly began: number; readonly minute: number } | undefined;
  /** Counts for each question, by {@link questionKey}. */
  readonly votes: Readonly<Record<string, Votes>>;
  /** Exercise responses, keyed by exercise id. */
  readonly exercises?: Readonly<Record<string, ExerciseResponses>> | undefined;
  /** Undefined unless the page was opened by `--share`, and its server has answered. */
  readonly classSession?: ClassSessionState | undefined;
}

export interface LectureState {
  readonly scenario:
    | { readonly name: string; readonly lesson?: GuidedLesson | undefined; readonly suspendedLesson?: unknown }
    | undefined;
  readonly lessonProgress: LessonProgress | undefined;
  readonly loadingScenario: { readonly lesson?: GuidedLesson | undefined } | undefined;
  readonly lecture: Lecture | undefined;
}

/** The presenter's inputs: remote control buttons, playback keys, class session keys and what-if keys. */
export const PRESENTER_BUTTONS = [
  "next",
  "back",
  "black",
  "pause",
  "slow",
  "try",
  "code",
  "door",
  "tell",
  ...Object.values(WHAT_IF_SHORTCUTS),
] as const;
export type PresenterButton = (typeof PRESENTER_BUTTONS)[number];

export type PresenterAction =
  | "lift"
  | "darken"
  | "reveal"
  | "nextScene"
  | "sceneBefore"
  | "nextLesson"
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
  | WhatIfKeyAction
  | "wait";

/** True while a lesson is loading and the previous run is still on screen. */
export function isLessonLoading(state: LectureState): boolean {
  const lesson = state.loadingScenario?.lesson;
  return lesson !== undefined && selectLessonProgress(state)?.lesson !== lesson;
}

/**
 * Maps a button to its action. While the screen is blacked out, any button only restores it, so that nothing changes
 * unseen.
 */
export function resolvePresenterAction(state: LectureState, press: PresenterButton): PresenterAction {
  const { isBlack, classSession } = state.lecture ?? {};
  if (isBlack === true) return "lift";
  if (press === "black") return "darken";
  if (press === "door" || press === "tell") return press;
  // The join code covers the stage, so a press only dismisses it.
  if (press === "code" || classSession?.showsCode === true) return "code";
  if (isLessonLoading(state)) return "wait";
  if (press === "less" || press === "more" || press === "otherNumber") return press;
  if (isExploringLesson(state) && (press === "next" || press === "back")) return "backToLesson";
  const progress = selectLessonProgress(state);
  if (press === "try") return progress?.step === "answered" ? "tryMistake" : "wait";
  // At a stop the run does not move, so it cannot be paused or slowed down.
  if (press === "pause" || press === "slow")
    return progress === undefined || isPlayingToStop(progress) ? press : "wait";
  if (press === "back") return progress === undefined ? "turnBefore" : "sceneBefore";
  if (progress === undefined) return "nextTurn";
  if (progress.step === "asking") return "reveal";
  if (progress.step === "over") return "nextLesson";
  return isPlayingToStop(progress) ? "arrive" : "nextScene";
}

/** Key of the open question, or of the last one that was answered; undefined when there is none. */
export function questionKey(state: LectureState): string | undefined {
  const progress = selectLessonProgress(state);
  if (progress === undefined || progress.step === "over" || getSceneQuestion(progress) === undefined) return undefined;
  return `${state.scenario?.name} ${progress.sceneIndex}`;
}

const NO_VOTES: Votes = { first: [], second: undefined, talkingSince: undefined };

/** The votes on the current scene's question. */
export function selectVotes(state: LectureState): Votes {
  const key = questionKey(state);
  return (key === undefined ? undefined : state.lecture?.votes[key]) ?? NO_VOTES;
}

/** True while hands can be counted. After the answer was shown, the counts do not change. */
export function isVoting(state: LectureState): boolean {
  return state.lecture !== undefined && selectLessonProgress(state)?.step === "asking";
}

/** The number of all raised hands; undefined when none were counted. */
export function sumVotes(hands: VoteCounts | undefined): number | undefined {
  const counts = hands?.filter((count) => count !== undefined) ?? [];
  return counts.length === 0 ? undefined : counts.reduce((sum, count) => sum + count, 0);
}

/** Adds the phone votes to the show of hands for each round. */
export function tallyVotes({ first, second, phones = {} }: Votes): Pick<Votes, "first" | "second"> {
  const withPhones = (hands: VoteCounts, vote: 0 | 1): VoteCounts => {
    const count = [...hands];
    for (const { [vote]: option } of Object.values(phones))
      if (option !== null) count[option] = (count[option] ?? 0) + 1;
    return [...count];
  };
  return { first: withPhones(first, 0), second: second && withPhones(second, 1) };
}

/**
 * Merges the server's phone votes for the question `key`, keeping votes from phones that it has forgotten. Votes that
 * arrive after the reveal still count, because the server accepted them before voting closed.
 */
export function withPhoneVotes(lecture: Lecture, key: string, received: Readonly<Record<string, PhoneVotes>>): Lecture {
  const votes = lecture.votes[key] ?? NO_VOTES;
  const changed = Object.entries(received).flatMap(([tag, [first, second]]) => {
    const previous = votes.phones?.[tag] ?? [null, null];
    const newest: PhoneVotes = [first ?? previous[0], second ?? previous[1]];
    return newest[0] === previous[0] && newest[1] === previous[1] ? [] : [[tag, newest] as const];
  });
  if (changed.length === 0) return lecture;
  const phones = { ...votes.phones, ...Object.fromEntries(changed) };
  return { ...lecture, votes: { ...lecture.votes, [key]: { ...votes, phones } } };
}

function withVotes(state: LectureState, change: (votes: Votes) => Votes): Lecture | undefined {
  const { lecture } = state;
  const key = questionKey(state);
  if (lecture === undefined || key === undefined || !isVoting(state)) return lecture;
  return { ...lecture, votes: { ...lecture.votes, [key]: change(selectVotes(state)) } };
}

/** Records a show of `hands` for the answer at index `option` in the current round. */
export function withCountedHands(state: LectureState, option: number, hands: number | undefined): Lecture | undefined {
  const withHands = (count: VoteCounts) =>
    Array.from({ length: Math.max(count.length, option + 1) }, (_, index) => (index === option ? hands : count[index]));
  return withVotes(state, (votes) =>
    votes.second === undefined
      ? { ...votes, first: withHands(votes.first) }
      : { ...votes, second: withHands(votes.second) },
  );
}

/**
 * The round that the lecturer can switch to: the second once the first has votes, or back to the first while the second
 * has none.
 */
export function getOtherVotingRound(state: LectureState): "first" | "second" | undefined {
  const { first, second } = tallyVotes(selectVotes(state));
  if (!isVoting(state) || sumVotes(second) !== undefined || sumVotes(first) === undefined) return undefined;
  return second === undefined ? "second" : "first";
}

/** Starts the discussion and second round, or returns to the first round. `realNow` is in Unix milliseconds. */
export function toggleVotingRound(state: LectureState, realNow: number): Lecture | undefined {
  const otherRound = getOtherVotingRound(state);
  return withVotes(state, (votes) => {
    if (otherRound === "second") return { ...votes, second: [], talkingSince: realNow };
    return otherRound === "first" ? { ...votes, second: undefined, talkingSince: undefined } : votes;
  });
}
