import type { ClientId } from "../../../base/ids.ts";
import type { UserSearch } from "../../../model/protocol/requests/receipt.ts";
import { hasOpenQuestion, selectLessonProgress } from "../lessons/lessonProgress.ts";
import { isShardOverview } from "../shards/shardSelection.ts";
import type { ViewState } from "../viewStore.ts";

export function isSearchOpen(state: ViewState): boolean {
  return state.layout.sidePanel === "search";
}

/** The chosen client, or else the first one. The choice may refer to a client of an earlier run. */
export function selectSearchingClient({ clients, search }: ViewState): ClientId | undefined {
  return (clients.find(({ clientId }) => clientId === search.clientId) ?? clients[0])?.clientId;
}

/** The request that the panel shows instead of a preview. Undefined while the playhead is before it. */
export function selectSentSearch({ searches, search: { sent } }: ViewState): UserSearch | undefined {
  const simultaneous = searches.filter(({ clientId, askedAt }) => clientId === sent?.clientId && askedAt === sent.at);
  return simultaneous.find(({ requestId }) => requestId === sent?.requestId) ?? simultaneous[0];
}

export function areResultMarksHidden({ search }: ViewState): boolean {
  return search.lesson?.hidesMarks === true;
}

/** The other pages would show the marks that a lesson hides. */
export function selectSearchPage(state: ViewState): ViewState["search"]["page"] {
  return areResultMarksHidden(state) ? "results" : state.search.page;
}

/** True if results could give away the answer to a lesson's question. A search that the lesson opened cannot. */
export function areResultsWithheld(state: ViewState): boolean {
  return (
    hasOpenQuestion(state) && selectLessonProgress(state)?.step !== "answered" && state.search.lesson === undefined
  );
}

export function isPreviewShown(state: ViewState): boolean {
  const isOpen = isSearchOpen(state) && state.search.page !== "item" && !isShardOverview(state);
  return isOpen && !areResultsWithheld(state) && selectSentSearch(state) === undefined;
}

/** True while the panel shows its search field, which a result's page does not have. */
export function hasPanelField(state: ViewState): boolean {
  return isSearchOpen(state) && state.search.page !== "item";
}

/** The id of the result that is marked on the map, until the query changes. */
export function selectMarkedResult({ mapMark, query }: ViewState): string | undefined {
  return mapMark?.query === query.vector ? mapMark?.itemId : undefined;
}
