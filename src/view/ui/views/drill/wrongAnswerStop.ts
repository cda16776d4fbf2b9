/** Stops a run from the drill at its wrong answer, and previews a search that shows it. A preview leaves the run unchanged. */

import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import { createSimilarItemsQuery } from "../../../controllers/search/searchQueries.ts";
import { seekTo } from "../../../controllers/timeline/seek.ts";
import { selectDrillResult, selectShownWrongAnswer, type WrongAnswer } from "../../../store/drillResult.ts";
import type { SearchQuery } from "../../../store/search/searchState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

/** A query whose best match is the wrong item: the replica's own copy, or else the item that the replica lacks. */
async function createQuery({ session }: AppServices, { itemId: id, replicaId }: WrongAnswer): Promise<SearchQuery> {
  const copies = await session.query("itemCopies", id);
  const item = copies.find((copy) => copy.replicaId === replicaId)?.searchable ?? (await session.query("item", id));
  if (item === undefined) throw new Error(`The item “${id}” has just been deleted. Search for another item.`);
  return createSimilarItemsQuery(item);
}

async function previewWrongAnswer(services: AppServices, answer: WrongAnswer): Promise<void> {
  const { store, session } = services;
  if (answer.isOmitted) {
    // The overview shows the omission, and a panel there would cover the button that continues the run.
    store.getState().showShard(undefined);
    store.getState().closePanel();
    return;
  }
  if (store.getState().sharded !== undefined) {
    store.getState().showShard(answer.shard);
    await session.showShard(answer.shard);
  }
  const query = await createQuery(services, answer);
  if (selectShownWrongAnswer(store.getState()) !== answer) return;
  store.getState().showWrongAnswer(query, answer.replicaId);
}

function hasPlayedPast({ at }: WrongAnswer, next: ViewState, before: ViewState): boolean {
  return next.isPlaying && next.runId === before.runId && before.virtualNow < at && next.virtualNow >= at;
}

const followedPages = new WeakSet<AppServices>();

/** Lasts as long as the page, because Undo can bring a run from the drill back. */
export function stopAtWrongAnswers(services: AppServices): void {
  if (followedPages.has(services)) return;
  followedPages.add(services);
  const { store } = services;
  store.subscribe((next, before) => {
    const answer = selectDrillResult(next)?.wrongAnswer;
    if (answer === undefined || next.view === "drill") return;
    // Unlike `holdAt`, going back a frame does not keep the user from seeking to a later time.
    if (hasPlayedPast(answer, next, before)) void seekTo(services, answer.at);
    if (selectShownWrongAnswer(next) === undefined || selectShownWrongAnswer(before) === answer) return;
    next.wrongAnswerReached();
    void notifyOnError(services, () => previewWrongAnswer(services, answer));
  });
}
