/** What the page tells the user: notices, and the story beside the stage. */

import type { Micros } from "../../../base/units.ts";

export interface NoticeOffer {
  readonly name: string;
  readonly perform: () => unknown;
}

/** A notification shown over the stage, with an optional button. */
export interface Notice {
  readonly id: number;
  readonly text: string;
  readonly action: "undo" | "redo" | "endScript" | undefined;
  /** A button for anything that is not an `action`. */
  readonly offer?: NoticeOffer;
  /** True when the message stays until it is dismissed or replaced. Otherwise it disappears by itself. */
  readonly isSticky: boolean;
  /** Set if every sentence matters, so that a small viewport does not shorten the message. */
  readonly isShownInFull?: true;
}

/** Real time in milliseconds after which a notice disappears. */
export const NOTICE_DURATION_MS = 8_000;

export interface ShownStory {
  readonly headline: string;
  readonly reason: string;
  readonly question?: string | undefined;
  readonly warnsOfLoss?: true | undefined;
}

export interface NoticeState {
  readonly notice: Notice | undefined;
  /** Id of the run in which a notice has already said that the script continues. */
  readonly scriptNoticeRunId: number | undefined;
  /** The visible story, for screen readers and exported images. */
  readonly shownStory: ShownStory | undefined;
  /** True once the user has dismissed the suggested next steps. The story then only narrates. */
  readonly areSuggestionsDismissed: boolean;
  /** The heal time of the last conflict whose outcome the user has viewed. The story then moves on. */
  readonly seenConflictAt: Micros | undefined;
}

export const INITIAL_NOTICE_STATE: NoticeState = {
  notice: undefined,
  scriptNoticeRunId: undefined,
  shownStory: undefined,
  areSuggestionsDismissed: false,
  seenConflictAt: undefined,
};
