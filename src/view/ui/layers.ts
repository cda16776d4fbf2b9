/** Dialogs, panels and other layers. Escape and the back button of a phone close only the topmost one. */

import { attempt } from "../page/attempt.ts";
import { closeWindow, isShopWindowOpen } from "../page/customer.ts";
import { returnToLive } from "../page/lookBack.ts";
import { putNumbersBack } from "../page/ownRun.ts";
import { leaveLessons } from "../page/runChanges.ts";
import { showShard } from "../page/shards.ts";
import { isWhatIf, playOf } from "../store/course.ts";
import { movedDrag } from "../store/dragging.ts";
import type { ViewState } from "../store/viewStore.ts";
import type { AppServices } from "./appContext.ts";

/** Ends the presentation. Counted hands are kept for the next time. */
export function stopPresenting({ store }: Pick<AppServices, "store">): void {
  store.setState(({ presenting }) => ({
    presents: false,
    presenting: presenting && {
      ...presenting,
      isBlack: false,
      room: presenting.room && { ...presenting.room, showsCode: false },
    },
  }));
}

/** True when a picture lies over the stage. The map of a lesson's scene is part of the lesson, and closes with it. */
function isOverStage(state: ViewState): boolean {
  const play = playOf(state) ?? state.lesson?.within?.left;
  return state.picture !== "stage" && state.picture !== play?.chapter.scenes[play.at]?.picture;
}

/** Everything that can be closed, the topmost first. */
const LAYERS: readonly {
  readonly isOpen: (state: ViewState) => boolean;
  readonly close: (services: AppServices) => unknown;
}[] = [
  { isOpen: ({ overlays }) => overlays.length > 0, close: ({ store }) => store.getState().overlays.at(-1)?.() },
  { isOpen: ({ dialog }) => dialog !== undefined, close: ({ store }) => store.getState().closeDialog() },
  // During a presentation, Escape closes no notices, because they disappear by themselves.
  {
    isOpen: ({ notice, presents }) => notice !== undefined && !presents,
    close: ({ store }) => store.getState().dismissNotice(),
  },
  { isOpen: (state) => movedDrag(state) !== undefined, close: putNumbersBack },
  // This picture covers the stage and the selection there, so it closes before the selection.
  {
    isOpen: ({ picture, shard }) => picture === "rules" || (picture === "map" && shard !== undefined),
    close: ({ store }) => store.getState().showPicture("stage"),
  },
  { isOpen: ({ selection }) => selection !== undefined, close: ({ store }) => store.getState().select(undefined) },
  { isOpen: ({ supposed }) => supposed !== undefined, close: ({ store }) => store.setState({ supposed: undefined }) },
  { isOpen: ({ shard }) => shard !== undefined, close: (services) => showShard(services, undefined) },
  // An answer to "Why?" that opened the diagram closes with it, and the picture from before is there again.
  {
    isOpen: ({ pictureBefore }) => pictureBefore !== undefined,
    close: ({ store }) => store.getState().askWhy(undefined),
  },
  { isOpen: isOverStage, close: ({ store }) => store.getState().showPicture("stage") },
  { isOpen: isShopWindowOpen, close: closeWindow },
  // While all parts are shown, the side panel and the time panel cannot be closed.
  {
    isOpen: ({ sheetOpen, showsAll }) => sheetOpen && !showsAll,
    close: ({ store }) => store.setState({ sheetOpen: false }),
  },
  {
    isOpen: ({ footOpen, showsAll }) => footOpen && !showsAll,
    close: ({ store }) => store.setState({ footOpen: false }),
  },
  { isOpen: ({ lookBack }) => lookBack !== undefined, close: returnToLive },
  { isOpen: ({ presents }) => presents, close: stopPresenting },
  {
    isOpen: isWhatIf,
    close: (services) => attempt(services, async () => (await import("./course/whatIf.ts")).backToChapter(services)),
  },
  {
    isOpen: ({ lesson }) => lesson !== undefined,
    close: (services) => attempt(services, () => leaveLessons(services)),
  },
  { isOpen: ({ endsSteps }) => !endsSteps, close: ({ store }) => store.setState({ endsSteps: true }) },
];

/** The layers for a phone's back button. Closing a notice, a selection or the story would look as if it did nothing. */
function layersForBack(state: ViewState): typeof LAYERS {
  const seen = { ...state, notice: undefined, selection: undefined, endsSteps: true };
  return LAYERS.filter(({ isOpen }) => isOpen(seen));
}

/** The number of things that a phone's back button can close. */
export function layerCount(state: ViewState): number {
  return layersForBack(state).length;
}

/** Closes the topmost of the things that a phone's back button can close. Resolves when it is gone. */
export async function closeByBack(services: AppServices): Promise<void> {
  await layersForBack(services.store.getState())[0]?.close(services);
}

/** Closes the topmost dialog or panel. */
export function closeTopmost(services: AppServices): void {
  const state = services.store.getState();
  void LAYERS.find(({ isOpen }) => isOpen(state))?.close(services);
}
