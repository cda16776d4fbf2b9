import type { ClientId } from "../../../base/ids.ts";
import type { UserSearch } from "../../../model/protocol/requests/receipt.ts";
import { hasOpenQuestion, selectLessonProgress } from "../lessons/lessonProgress.ts";
import { isShardOverview } from "../shards/shardSelection.ts";
import type { PageState } from "../uiState.ts";

export function isSearchOpen(state: PageState): boolean {
  return state.layout.sidePanel === "search";
}

/** The chosen client, or else the first one. The choice may refer to a client of an earlier run. */
export function selectSearchingClient({ clients, search }: PageState): ClientId | undefined {
  return (clients.find(({ clientId }) => clientId === search.clientId) ?? clients[0])?.clientId;
}

/** The request that the panel shows instead of a preview. Undefined while the playhead is before it. */
export function selectSentSearch({ searches, search: { sent } }: PageState): UserSearch | undefined {
  const simultaneous = searches.filter(
    ({ clientId, startedAt }) => clientId === sent?.clientId && startedAt === sent.at,
  );
  return simultaneous.find(({ requestId }) => requestId === sent?.requestId) ?? simultaneous[0];
}

export function areErrorMarksHidden({ search }: PageState): boolean {
  return search.lesson?.hidesMarks === true;
}

/** The other pages would show the marks that a lesson hides. */
export function selectSearchPage(state: PageState): PageState["search"]["page"] {
  return areErrorMarksHidden(state) ? "results" : state.search.page;
}

/** True if results could give away the answer to a lesson's question. A search that the lesson opened cannot. */
export function areResultsWithheld(state: PageState): boolean {
  return (
    hasOpenQuestion(state) && selectLessonProgress(state)?.step !== "answered" && state.search.lesson === undefined
  );
}

export function isPreviewShown(state: PageState): boolean {
  const isOpen = isSearchOpen(state) && state.search.page !== "item" && !isShardOverview(state);
  return isOpen && !areResultsWithheld(state) && selectSentSearch(state) === undefined;
}

/** True while the panel shows its search field, which a result's page does not have. */
export function hasPanelField(state: PageState): boolean {
  return isSearchOpen(state) && state.search.page !== "item";
}

/** The id of the result that is marked on the map, until the query changes. */
export function selectMarkedResult({ mapMark, query }: PageState): string | undefined {
  return mapMark?.query === query.vector ? mapMark?.itemId : undefined;
}
