/** Dialogs, panels and other layers. Escape and the back button of a phone close only the topmost one. */
import { attempt } from "../page/attempt.ts";
import { closeWindow, isShopWindowOpen } from "../page/customer.ts";
import { leaveLessons } from "../page/runChanges.ts";
import { showShard } from "../page/shards.ts";
import { isWhatIf } from "../store/course.ts";
import type { ViewState } from "../store/viewStore.ts";
import type { AppServices } from "./appContext.ts";

/** Ends the presentation. Counted hands are kept for the next time. */
export function stopPresenting({ store }: Pick<AppServices, "store">): void {
  store.setState(({ presenting }) => ({
    presents: false,
    presenting: presenting && { ...presenting, isBlack: false },
  }));
}

/** Everything that can be closed, the topmost first. */
const LAYERS: readonly {
  readonly isOpen: (state: ViewState) => boolean;
  readonly close: (services: AppServices) => void;
}[] = [
  { isOpen: ({ overlays }) => overlays.length > 0, close: ({ store }) => store.getState().overlays.at(-1)?.() },
  { isOpen: ({ dialog }) => dialog !== undefined, close: ({ store }) => store.getState().closeDialog() },
  // During a presentation, Escape closes no notices, because they disappear by themselves.
  {
    isOpen: ({ notice, presents }) => notice !== undefined && !presents,
    close: ({ store }) => store.getState().dismissNotice(),
  },
  // This picture covers the stage and the selection there, so it closes before the selection.
  {
    isOpen: ({ picture, shard }) => picture === "rules" || (picture === "map" && shard !== undefined),
    close: ({ store }) => store.getState().showPicture("stage"),
  },
  { isOpen: ({ selection }) => selection !== undefined, close: ({ store }) => store.getState().select(undefined) },
  { isOpen: ({ supposed }) => supposed !== undefined, close: ({ store }) => store.setState({ supposed: undefined }) },
  { isOpen: ({ shard }) => shard !== undefined, close: (services) => void showShard(services, undefined) },
  // An answer to "Why?" that opened the diagram closes with it, and the picture from before is there again.
  {
    isOpen: ({ pictureBefore }) => pictureBefore !== undefined,
    close: ({ store }) => store.getState().askWhy(undefined),
  },
  { isOpen: ({ picture }) => picture !== "stage", close: ({ store }) => store.getState().showPicture("stage") },
  { isOpen: isShopWindowOpen, close: closeWindow },
  // While all parts are shown, the side panel and the time panel cannot be closed.
  {
    isOpen: ({ sheetOpen, showsAll }) => sheetOpen && !showsAll,
    close: ({ store }) => store.getState().setSheetOpen(false),
  },
  {
    isOpen: ({ footOpen, showsAll }) => footOpen && !showsAll,
    close: ({ store }) => store.getState().setFootOpen(false),
  },
  {
    isOpen: ({ presents }) => presents,
    close: (services) => stopPresenting(services),
  },
  {
    isOpen: isWhatIf,
    close: (services) =>
      void attempt(services, async () => (await import("./course/whatIf.ts")).backToChapter(services)),
  },
  {
    isOpen: ({ lesson }) => lesson !== undefined,
    close: (services) => void attempt(services, () => leaveLessons(services)),
  },
  { isOpen: ({ endsSteps }) => !endsSteps, close: ({ store }) => store.setState({ endsSteps: true }) },
];

/** True when a phone's back button has something to close, other than a notice or the story. */
export function hasLayer(state: ViewState): boolean {
  return LAYERS.some(({ isOpen }) => isOpen({ ...state, notice: undefined, endsSteps: true }));
}

/** Closes the topmost dialog or panel. */
export function closeTopmost(services: AppServices): void {
  const state = services.store.getState();
  LAYERS.find(({ isOpen }) => isOpen(state))?.close(services);
}
