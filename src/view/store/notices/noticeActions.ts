import type { Micros } from "../../../base/units.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import type { Notice, NoticeOffer, ShownStory } from "./noticeState.ts";

export function notify({ notice }: PageState, text: string, action?: Notice["action"]): { readonly notice: Notice } {
  return { notice: { id: (notice?.id ?? 0) + 1, text, action, isSticky: false } };
}

/** Clears a temporary notice after seeking or switching runs, because it no longer applies. */
export function clearTemporaryNotice({ notice }: PageState): StateChange {
  return notice?.isSticky === true ? {} : { notice: undefined };
}

export const noticeActions = {
  notify,
  /** Shows a notice that stays until it is dismissed or replaced. */
  notifyUntilDismissed: (state, text: string): StateChange => ({
    notice: { ...notify(state, text).notice, isSticky: true },
  }),
  /** Shows a notice that stays until the user's next change to the run. */
  notifyWithOffer: (state, text: string, offer: NoticeOffer): StateChange => ({
    notice: { ...notify(state, text).notice, isSticky: true, offer },
  }),
  notifyInFull: (state, text: string, action: Notice["action"]): StateChange => ({
    notice: { ...notify(state, text, action).notice, isShownInFull: true },
  }),
  /** Says once for each run that its script goes on after the user's command. */
  notifyThatScriptContinues: (state, runId: number | undefined): StateChange =>
    runId === state.scriptNoticeRunId
      ? state
      : { ...notify(state, "Scripted events will continue.", "endScript"), scriptNoticeRunId: runId },
  dismissNotice: (): StateChange => ({ notice: undefined }),
  clearTemporaryNotice,
  /** Undefined when the story leaves the screen. */
  storyShown: (_, shownStory: ShownStory | undefined): StateChange => ({ shownStory }),
  conflictSeen: (_, seenConflictAt: Micros | undefined): StateChange => ({ seenConflictAt }),
  dismissSuggestions: (): StateChange => ({ areSuggestionsDismissed: true }),
  askForSuggestion: (): StateChange => ({ areSuggestionsDismissed: false }),
} satisfies Transitions;
