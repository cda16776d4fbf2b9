/** Stops a run from the drill at its wrong answer, and previews a search that shows it. A preview leaves the run unchanged. */

import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { setQuery, showSearch } from "../../../controllers/search/search.ts";
import { createSimilarItemsQuery } from "../../../controllers/search/searchQueries.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import { selectDrillResult, selectShownWrongAnswer, type WrongAnswer } from "../../../store/drillResult.ts";
import type { SearchQuery } from "../../../store/uiState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

type PanelState = Pick<ViewState, "panel" | "isPanelOpen" | "search" | "query">;

/** A query whose best match is the wrong item: the replica's own copy, or else the item that the replica lacks. */
async function createQuery({ session }: AppServices, { itemId: id, replicaId }: WrongAnswer): Promise<SearchQuery> {
  const copies = await session.ask("itemCopies", id);
  const item =
    copies.find((copy) => copy.replicaId === replicaId)?.searchable ??
    (await session.ask("items")).find((one) => one.id === id);
  if (item === undefined) throw new Error(`The item “${id}” has just been deleted. Search for another item.`);
  return createSimilarItemsQuery(item);
}

async function previewWrongAnswer(services: AppServices, wrong: WrongAnswer): Promise<void> {
  const { store, session } = services;
  if (wrong.isOmitted) {
    // The overview shows the omission, and a panel there would cover the button that continues the run.
    store.getState().showShard(undefined);
    store.setState({ isPanelOpen: false });
    return;
  }
  if (store.getState().sharded !== undefined) {
    store.getState().showShard(wrong.shard);
    await session.showShard(wrong.shard);
  }
  const query = await createQuery(services, wrong);
  if (selectShownWrongAnswer(store.getState()) !== wrong) return;
  store.setState({ comparison: undefined });
  setQuery(services, query);
  showSearch(services, { replicaId: wrong.replicaId });
}

function hasPlayedPast({ at }: WrongAnswer, now: ViewState, before: ViewState): boolean {
  return now.playing && now.runId === before.runId && before.virtualNow < at && now.virtualNow >= at;
}

const followedPages = new WeakSet<AppServices>();

/** Lasts as long as the page, because Undo can bring a run from the drill back. */
export function stopAtWrongAnswers(services: AppServices): void {
  if (followedPages.has(services)) return;
  followedPages.add(services);
  const { store } = services;
  /** The side panel as the user had it, which returns with the user's own run. */
  let ownPanel: PanelState | undefined;
  store.subscribe((now, before) => {
    if (ownPanel !== undefined && now.scenario?.drillResult === undefined) {
      const restored = ownPanel;
      ownPanel = undefined;
      store.setState({ ...restored, comparison: undefined });
    }
    const wrong = selectDrillResult(now)?.wrongAnswer;
    if (wrong === undefined || now.view === "drill") return;
    // Unlike `session.hold`, going back a frame does not keep the user from seeking to a later time.
    if (hasPlayedPast(wrong, now, before)) void seekTo(services, wrong.at);
    if (selectShownWrongAnswer(now) === undefined || selectShownWrongAnswer(before) === wrong) return;
    const { panel, isPanelOpen, search, query } = now;
    ownPanel ??= { panel, isPanelOpen, search, query };
    void notifyOnError(services, () => previewWrongAnswer(services, wrong));
  });
}
