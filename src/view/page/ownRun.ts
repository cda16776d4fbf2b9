/** The way back from the run of a dragged number. Its facts must not decide what is done to the open run. */
import { type Dragging, movedDrag, putBack } from "../store/dragging.ts";
import type { AppServices } from "./services.ts";

type WithStore = Pick<AppServices, "store">;

/** Replaces the open drag by what `change` makes of it. */
export function changeDrag({ store }: WithStore, change: (dragging: Dragging) => Dragging): void {
  const { dragging } = store.getState();
  if (dragging !== undefined) store.setState({ dragging: change(dragging) });
}

/** Puts moved numbers back. */
export function putNumbersBack(services: WithStore): void {
  if (movedDrag(services.store.getState()) !== undefined) changeDrag(services, putBack);
}

/** Puts moved numbers back, and calls `act` when the page has the facts of the open run; at once if it has them now. */
export function onOwnRun<Result>(services: WithStore, act: () => Promise<Result>): Promise<Result> {
  const { store } = services;
  putNumbersBack(services);
  if (store.getState().preview === undefined) return act();
  return new Promise<void>((resolve) => {
    const stop = store.subscribe(({ preview }) => {
      if (preview !== undefined) return putNumbersBack(services);
      stop();
      resolve();
    });
  }).then(act);
}
