/** The changes to the run state that come from no frame. `applyFrame.ts` makes all the others. */

import type { StateChange, Transitions } from "./uiState.ts";

export const runActions = {
  /** Shows the error banner after the session could not return a frame. The next request may succeed. */
  frameFailed: (state, message: string): StateChange => {
    const { runError, virtualNow, config } = state;
    if (runError !== undefined) return state;
    return {
      runError: { replicaId: undefined, at: virtualNow, seed: config?.seed ?? 0, message, trace: [] },
      isPlaying: false,
    };
  },
  /** Changes no field, but the new state object makes the components select their story again. */
  storiesLoaded: (): StateChange => ({}),
} satisfies Transitions;
