import { deepEqual } from "../../../base/equality.ts";
import { CLOSED_PANEL } from "../layout/decideLayout.ts";
import {
  type ClassCustomers,
  type ClassSessionState,
  type ExerciseResponses,
  type Lecture,
  NO_RESPONSES,
  type PhoneVotes,
  questionKey,
  selectVotes,
  toggleVotingRound,
  withCountedHands,
  withPhoneVotes,
} from "../lessons/lectureState.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";

import { stopPresenting } from "./presentingState.ts";

function changeLecture(state: PageState, change: (lecture: Lecture) => Partial<Lecture>): StateChange {
  return state.lecture === undefined ? state : { lecture: { ...state.lecture, ...change(state.lecture) } };
}

/** A change that makes no difference wakes no subscriber, because each would be sent to the phones. */
function changeClassSession(state: PageState, changes: Partial<ClassSessionState>): StateChange {
  const before = state.lecture?.classSession;
  const classSession = before && { ...before, ...changes };
  return deepEqual(classSession, before) ? state : changeLecture(state, () => ({ classSession }));
}

function changeExercise(
  state: PageState,
  id: string,
  change: (responses: ExerciseResponses) => Partial<ExerciseResponses>,
): StateChange {
  return changeLecture(state, ({ exercises }) => {
    const responses = exercises?.[id] ?? NO_RESPONSES;
    return { exercises: { ...exercises, [id]: { ...responses, ...change(responses) } } };
  });
}

export const presentingActions = {
  /** An offer such as the last run is not for the audience. */
  startPresenting: ({ notice }): StateChange => ({ isPresenting: true, notice: notice?.offer ? undefined : notice }),
  stopPresenting,
  lectureBegan: (_, lecture: Lecture): StateChange => ({ lecture }),
  /** Undefined returns to the order of the catalog. Choosing a lecture, even the same one, restarts the timetable. */
  followLecture: ({ lecture }, followedLecture: string | undefined): StateChange => ({
    followedLecture,
    lecture: lecture && { ...lecture, timetableStart: undefined },
  }),
  lectureClocksStarted: (state, { timedLesson, timetableStart }: Lecture): StateChange =>
    changeLecture(state, () => ({ timedLesson, timetableStart })),
  blackOutScreen: (state, isBlack: boolean): StateChange => changeLecture(state, () => ({ isBlack })),

  countHands: (state, answerIndex: number, hands: number | undefined): StateChange => ({
    lecture: withCountedHands(state, answerIndex, hands),
  }),
  /** Starts the second vote after the class has discussed the question, or returns to the first one. */
  toggleSecondVote: (state, realNow: number): StateChange => ({ lecture: toggleVotingRound(state, realNow) }),
  /** Moves between the answer and the explanation of the most popular wrong answer. */
  explainMistake: (state, isExplained: boolean): StateChange => {
    const [key, votes] = [questionKey(state), selectVotes(state)];
    if (key === undefined || (votes.isExplained ?? false) === isExplained) return state;
    return changeLecture(state, (lecture) => ({ votes: { ...lecture.votes, [key]: { ...votes, isExplained } } }));
  },

  /** `key` names the question that the phones have voted on, if this page asked it. */
  rosterArrived: (
    state,
    classSession: ClassSessionState,
    key: string | undefined,
    votes: Readonly<Record<string, PhoneVotes>>,
  ): StateChange => {
    if (state.lecture === undefined) return state;
    const lecture = key === undefined ? state.lecture : withPhoneVotes(state.lecture, key, votes);
    const isSame = lecture === state.lecture && deepEqual(classSession, lecture.classSession);
    return isSame ? state : { lecture: { ...lecture, classSession } };
  },
  /** Keeps the existing order if the set is unchanged, because the lecturer may have chosen a network. */
  joinAddressesArrived: (state, addresses: readonly string[]): StateChange =>
    deepEqual(state.lecture?.classSession?.addresses.toSorted(), addresses.toSorted())
      ? state
      : changeClassSession(state, { addresses }),
  classConnectionEnded: (state, connection: ClassSessionState["connection"]): StateChange =>
    changeClassSession(state, { connection }),
  showNextNetwork: (state): StateChange => {
    const addresses = state.lecture?.classSession?.addresses ?? [];
    return changeClassSession(state, { addresses: [...addresses.slice(1), ...addresses.slice(0, 1)] });
  },
  toggleClassSessionFlag: (state, flag: "showsCode" | "isDoorOpen"): StateChange =>
    changeClassSession(state, { [flag]: !state.lecture?.classSession?.[flag] }),
  /** Shows or hides the marks on stale results, on both the phones and the projector. */
  toggleStaleMarks: (state, pageId: string): StateChange =>
    changeClassSession(state, {
      markedShopId: state.lecture?.classSession?.markedShopId === pageId ? undefined : pageId,
    }),
  /** The side panel closes to make space for the tally of the phones' results. */
  sendSearchToPhones: (state): StateChange => ({
    ...changeClassSession(state, { sentSearch: state.query.label, markedShopId: undefined }),
    ...CLOSED_PANEL,
  }),
  withdrawSearchFromPhones: (state): StateChange => changeClassSession(state, { sentSearch: undefined }),
  phonesFollowRun: (state): StateChange => changeClassSession(state, { whyVotesOnly: undefined }),
  phonesCannotFollowRun: (state, whyVotesOnly: string): StateChange =>
    changeClassSession(state, { whyVotesOnly, customers: undefined }),
  customersComputed: (state, customers: ClassCustomers | undefined): StateChange =>
    changeClassSession(state, { customers }),

  /** Only a phone's first submission counts, even if a restarted server reports a different one. */
  submissionsArrived: (state, id: string, submissions: ExerciseResponses["presses"]): StateChange => {
    const presses = state.lecture?.exercises?.[id]?.presses ?? {};
    const added = Object.entries(submissions).filter(([tag]) => !(tag in presses));
    return added.length === 0
      ? state
      : changeExercise(state, id, () => ({ presses: { ...presses, ...Object.fromEntries(added) } }));
  },
  exerciseOutcomesComputed: (state, id: string, results: ExerciseResponses["outcomes"]): StateChange =>
    changeExercise(state, id, ({ outcomes }) => ({ outcomes: { ...outcomes, ...results } })),
  revealExercise: (state, id: string, isRevealed: boolean): StateChange =>
    changeExercise(state, id, () => ({ isRevealed })),
} satisfies Transitions;
