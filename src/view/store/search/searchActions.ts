import type { ReplicaId } from "../../../base/ids.ts";
import type { Item } from "../../../model/protocol/item.ts";
import { CLOSED_PANEL } from "../layout/decideLayout.ts";
import { choosePanel, openPanel } from "../layout/layoutActions.ts";
import type { PageState, StateChange, Transitions } from "../uiState.ts";
import { INITIAL_SEARCH, type ResultStory, type SearchPanelState, type SentSearchState } from "./searchPanelState.ts";
import { EMPTY_QUERY, type RevealedSearch, type SearchQuery, type SearchState } from "./searchState.ts";

/** Choosing a client or a replica returns to the preview. A lesson's product belongs to the lesson's client. */
function changePanel({ search, view, mapReplica }: PageState, changes: Partial<SearchPanelState>): StateChange {
  const { clientId = search.clientId } = changes;
  const sent = "clientId" in changes || "replicaId" in changes ? undefined : search.sent;
  const sought = clientId === search.clientId ? search.sought : undefined;
  return {
    search: { ...search, sent, sought, ...changes },
    mapReplica: view === "map" ? (changes.replicaId ?? mapReplica) : mapReplica,
  };
}

/** Opens the panel, by default on its results, and leaves the focus where it is. */
function showSearch(state: PageState, changes: Partial<SearchPanelState> = {}): StateChange {
  return { ...openPanel(state, "search"), ...changePanel(state, { page: "results", ...changes }) };
}

/** A sent search and a result's page belong to the previous query, so both close. */
function chooseQuery({ comparison, search }: PageState, query: SearchQuery): StateChange {
  return {
    query,
    comparison: query.vector === undefined ? undefined : comparison,
    search: {
      ...search,
      pendingText: query.isExample ? search.pendingText : undefined,
      sent: undefined,
      page: search.page === "item" ? "results" : search.page,
    },
  };
}

/** Closes the side panel, and forgets whose search it showed. */
export function resetSearch(): StateChange {
  return { ...CLOSED_PANEL, search: INITIAL_SEARCH };
}

export type SearchResults = Partial<Pick<SearchState, "comparison" | "shardPreview">>;

export const searchActions = {
  showSearch,
  resetSearch,
  chooseQuery,
  /** The map shows the answer, and a side panel that is open shows the details. */
  searchFromMap: (state, query: SearchQuery): StateChange => ({
    ...(state.panelCover === undefined ? choosePanel(state, "search") : openPanel(state, "search")),
    ...chooseQuery(state, query),
  }),
  /** Notes the text that becomes the query once it has been embedded. Undefined drops it. */
  awaitEmbedding: (state, pendingText: string | undefined): StateChange => changePanel(state, { pendingText }),
  /** Chooses the client that searches, or the replica whose own data is shown. */
  chooseSearchSource: (state, source: Pick<SearchPanelState, "clientId" | "replicaId">): StateChange =>
    changePanel(state, source),
  /** Shows a request instead of the preview. Undefined returns to the preview. */
  setSentSearch: (state, sent: SentSearchState | undefined): StateChange => changePanel(state, { sent }),
  searchSent: (state, sent: SentSearchState): StateChange =>
    changePanel(state, { page: "results", clientId: sent.clientId, replicaId: undefined, sent }),
  /** Only an item from the list of results belongs to the sent search. */
  openResult: (state, item: Item | undefined): StateChange => {
    const { page, sent } = state.search;
    return showSearch(state, { page: "item", item, sent: page === "results" ? sent : undefined });
  },
  chooseResultCount: (_, searchK: number): StateChange => ({ searchK }),
  showOnlyDifferences: (_, showsOnlyDifferences: boolean): StateChange => ({ showsOnlyDifferences }),
  focusSearchField: ({ searchFocusRequests }): StateChange => ({ searchFocusRequests: searchFocusRequests + 1 }),
  searchFieldFocused: (): StateChange => ({ searchFocusRequests: 0 }),
  /** `answeredQuery` is the current query, without the problem of an earlier attempt. */
  resultsArrived: (_, results: SearchResults, answeredQuery: SearchQuery): StateChange => ({
    ...results,
    answeredQuery,
    query: answeredQuery,
  }),
  /** The results of an earlier attempt stay, unless they answer another query. */
  searchFailed: ({ query, answeredQuery, comparison }, vector: Float32Array, problem: string): StateChange => ({
    query: { ...query, problem },
    comparison: answeredQuery.vector === vector ? comparison : undefined,
  }),
  shardSearchStopped: (): StateChange => ({ shardPreview: undefined }),
  /** Offers the explanation of the open result to the headline. Undefined withdraws it. */
  explainResult: (_, resultStory: ResultStory | undefined): StateChange => ({ resultStory }),
  /** Restores what a link or an autosave had chosen. With `page`, the panel opens. */
  restoreSearch: (state, choices: Partial<SearchPanelState>, markedId: string | undefined): StateChange => ({
    ...(choices.page === undefined ? changePanel(state, choices) : showSearch(state, choices)),
    mapMark: markedId === undefined ? undefined : { itemId: markedId, query: state.query.vector },
  }),
  /** Shows the search that answers a lesson's question, at first as its client sees it. */
  revealLessonSearch: (before, { clientId, query, k, sought }: RevealedSearch): StateChange => {
    const state = {
      ...before,
      ...showSearch(before, { clientId, replicaId: undefined, sought, lesson: { hidesMarks: true } }),
    };
    return { ...state, ...chooseQuery(state, query), searchK: k };
  },
  markLessonSearch: (state, hidesErrorMarks: boolean): StateChange =>
    state.search.lesson === undefined ? state : changePanel(state, { lesson: { hidesMarks: hidesErrorMarks } }),
  /** Returns to the panel and the number of results that the user had before `revealLessonSearch`. */
  endLessonSearch: (state, { panel, searchK }: Pick<PageState, "panel" | "searchK">): StateChange => ({
    ...chooseQuery(state, EMPTY_QUERY),
    ...resetSearch(),
    panel,
    searchK,
  }),
  /** Remembers the side panel, which returns with the user's own run. */
  wrongAnswerReached: ({ panelBeforeDrill, panel, panelMode, search, query }): StateChange => ({
    panelBeforeDrill: panelBeforeDrill ?? { panel, panelMode, search, query },
  }),
  showWrongAnswer: (before, query: SearchQuery, replicaId: ReplicaId | undefined): StateChange => {
    const state = { ...before, ...chooseQuery(before, query), comparison: undefined };
    return { ...state, ...showSearch(state, { replicaId }) };
  },
} satisfies Transitions;
