/** What the page shows about the user's actions that have not been applied yet, or whose effect waits for Play. */

import type { RunState } from "../runState.ts";

export interface PendingState {
  /** The number of actions that wait behind the one that is being applied. */
  readonly waitingCount: number;
  /** True from the moment when an action has to wait until the queue is empty. */
  readonly hasBacklog: boolean;
  /** What the play button shows until the user's latest press of it has been applied. */
  readonly playChoice: { readonly isPlaying: boolean } | undefined;
  /** True from the user's action on a paused run until the run plays or the user seeks. */
  readonly hasActedWhilePaused: boolean;
  /** The number of buttons in sight, such as a story's Continue, that make the offer of the next step redundant. */
  readonly continueButtonCount: number;
}

export const INITIAL_PENDING_STATE: PendingState = {
  waitingCount: 0,
  hasBacklog: false,
  playChoice: undefined,
  hasActedWhilePaused: false,
  continueButtonCount: 0,
};

export const pendingActions = {
  countWaiting: (state: PendingState, waitingCount: number): Partial<PendingState> =>
    state.waitingCount === waitingCount ? state : { waitingCount, hasBacklog: true },
  queueEmptied: (state: PendingState): Partial<PendingState> => (state.hasBacklog ? { hasBacklog: false } : state),
  choosePlaying: (_: PendingState, playChoice: PendingState["playChoice"]): Partial<PendingState> => ({ playChoice }),
  countContinueButton: (state: PendingState, change: number): Partial<PendingState> => ({
    continueButtonCount: state.continueButtonCount + change,
  }),
};

/** True if the play button offers to pause. */
export function selectShownPlaying(state: PendingState & { readonly isPlaying: boolean }): boolean {
  return state.playChoice?.isPlaying ?? state.isPlaying;
}

export function selectOffersStep(state: PendingState & Pick<RunState, "isPlaying" | "runError">): boolean {
  return state.hasActedWhilePaused && state.continueButtonCount === 0 && !selectShownPlaying(state) && !state.runError;
}
