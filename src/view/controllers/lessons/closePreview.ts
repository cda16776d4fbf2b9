/**
 * Dragging a what-if value shows a preview run. This closes the preview before an action runs, so that the
 * action sees the real run's state.
 */
import type { AppServices } from "../services.ts";

/** Closes any preview, and calls `act` as soon as the store holds the real run's state. */
export function afterPreview<Result>(
  { store }: Pick<AppServices, "store">,
  act: () => Promise<Result>,
): Promise<Result> {
  store.getState().resetWhatIf();
  if (store.getState().preview === undefined) return act();
  return new Promise<void>((resolve) => {
    const stop = store.subscribe(({ preview }) => {
      if (preview !== undefined) return store.getState().resetWhatIf();
      stop();
      resolve();
    });
  }).then(act);
}
