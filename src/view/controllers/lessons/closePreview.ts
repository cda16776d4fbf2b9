/**
 * Dragging a what-if value shows a preview run. These functions close the preview before an action runs, so that the
 * action sees the real run's state.
 */
import { resetWhatIf, selectActiveWhatIf, type WhatIfState } from "../../store/lessons/whatIfState.ts";
import type { AppServices } from "../services.ts";

type WithStore = Pick<AppServices, "store">;

/** Updates the what-if state, if there is any. */
export function updateWhatIf({ store }: WithStore, change: (whatIf: WhatIfState) => WhatIfState): void {
  const { whatIf } = store.getState();
  if (whatIf !== undefined) store.setState({ whatIf: change(whatIf) });
}

export function resetWhatIfValues(services: WithStore): void {
  if (selectActiveWhatIf(services.store.getState()) !== undefined) updateWhatIf(services, resetWhatIf);
}

/** Closes any preview, and calls `act` as soon as the store holds the real run's state. */
export function afterPreview<Result>(services: WithStore, act: () => Promise<Result>): Promise<Result> {
  const { store } = services;
  resetWhatIfValues(services);
  if (store.getState().preview === undefined) return act();
  return new Promise<void>((resolve) => {
    const stop = store.subscribe(({ preview }) => {
      if (preview !== undefined) return resetWhatIfValues(services);
      stop();
      resolve();
    });
  }).then(act);
}
