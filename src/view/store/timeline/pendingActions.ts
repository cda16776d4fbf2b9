/** What the page shows about the user's actions that have not been applied yet. */

export interface PendingState {
  /** The number of actions that wait behind the one that is being applied. */
  readonly waitingCount: number;
  /** What the play button shows until the user's latest press of it has been applied. */
  readonly playChoice: { readonly isPlaying: boolean } | undefined;
}

export const INITIAL_PENDING_STATE: PendingState = { waitingCount: 0, playChoice: undefined };

export const pendingActions = {
  countWaiting: (state: PendingState, waitingCount: number): Partial<PendingState> =>
    state.waitingCount === waitingCount ? state : { waitingCount },
  choosePlaying: (_: PendingState, playChoice: PendingState["playChoice"]): Partial<PendingState> => ({ playChoice }),
};

/** True if the play button offers to pause. */
export function selectShownPlaying(state: PendingState & { readonly isPlaying: boolean }): boolean {
  return state.playChoice?.isPlaying ?? state.isPlaying;
}
