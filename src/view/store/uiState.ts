/** The state that is independent of the simulation. Each slice has a file of named actions beside it. */

import { type FollowingState, INITIAL_FOLLOWING_STATE } from "./following/followingState.ts";
import { INITIAL_LAYOUT_STATE, type LayoutState } from "./layout/layoutState.ts";
import { INITIAL_LESSON_STATE, type LessonState } from "./lessons/lessonState.ts";
import { INITIAL_NOTICE_STATE, type NoticeState } from "./notices/noticeState.ts";
import { INITIAL_PREFERENCE_STATE, type PreferenceState } from "./preferences/preferenceState.ts";
import { INITIAL_PRESENTING_STATE, type PresentingState } from "./presenting/presentingState.ts";
import type { RunState } from "./runState.ts";
import { INITIAL_SEARCH_STATE, type SearchState } from "./search/searchState.ts";
import { INITIAL_SELECTION_STATE, type SelectionState } from "./selection/selectionState.ts";
import { INITIAL_PENDING_STATE, type PendingState } from "./timeline/pendingActions.ts";
import { INITIAL_UNDO_STATE, type UndoState } from "./timeline/undoState.ts";

export interface UiState
  extends LayoutState,
    SelectionState,
    SearchState,
    FollowingState,
    LessonState,
    PresentingState,
    UndoState,
    PendingState,
    NoticeState,
    PreferenceState {}

export interface PageState extends RunState, UiState {}

/** The fields that an action changes. Returning the state itself changes nothing, and wakes no subscriber. */
export type StateChange = Partial<PageState>;

/** Actions by name. Each is a pure function from the state and the action's arguments to a change. */
export type Transitions = Readonly<Record<string, (state: PageState, ...args: never[]) => StateChange>>;

/** The state of the page when it opens, before stored choices are applied. */
export const INITIAL_UI_STATE: UiState = {
  ...INITIAL_LAYOUT_STATE,
  ...INITIAL_SELECTION_STATE,
  ...INITIAL_SEARCH_STATE,
  ...INITIAL_FOLLOWING_STATE,
  ...INITIAL_LESSON_STATE,
  ...INITIAL_PRESENTING_STATE,
  ...INITIAL_UNDO_STATE,
  ...INITIAL_PENDING_STATE,
  ...INITIAL_NOTICE_STATE,
  ...INITIAL_PREFERENCE_STATE,
};
