/** The query and its results. */

import type { ClientId } from "../../../base/ids.ts";
import type { SearchComparison } from "../../../model/protocol/search/searchComparison.ts";
import type { LayoutState } from "../layout/layoutState.ts";
import type { ShardPreview } from "../shards/shardPreview.ts";
import { INITIAL_SEARCH, type ResultStory, type SearchPanelState } from "./searchPanelState.ts";

export interface SearchQuery {
  readonly text: string;
  /** The text to display: what the user typed, or "similar to Trail Runner". */
  readonly label: string;
  /** The reference item of a similarity search. Undefined for a text query. */
  readonly itemId: string | undefined;
  readonly vector: Float32Array | undefined;
  /** The reason why the text has no embedding, shown beside the field. */
  readonly problem: string | undefined;
  /** True for the example query that fills an empty search panel. */
  readonly isExample?: boolean;
}

export const EMPTY_QUERY: SearchQuery = {
  text: "",
  label: "",
  itemId: undefined,
  vector: undefined,
  problem: undefined,
};

/** A client's search, as shown in the search panel. */
export interface RevealedSearch {
  readonly clientId: ClientId;
  readonly query: SearchQuery;
  /** The number of results requested. */
  readonly k: number;
  readonly sought: SearchPanelState["sought"];
}

type SavedPanel = Pick<LayoutState, "panel" | "panelMode"> & Pick<SearchState, "search" | "query">;

export interface SearchState {
  readonly search: SearchPanelState;
  /** The query of the search panel and the embedding map. */
  readonly query: SearchQuery;
  readonly comparison: SearchComparison | undefined;
  /** The query that `comparison` answers. It differs from `query` until the results of a new query arrive. */
  readonly answeredQuery: SearchQuery;
  /** The preview of `answeredQuery` across all shards, while the search panel or the map shows it. */
  readonly shardPreview: ShardPreview | undefined;
  /** The number of results that the user wants. Defaults to the workload's k. */
  readonly searchK: number | undefined;
  /** True when the table of answers shows only rows in which some replica is wrong. */
  readonly showsOnlyDifferences: boolean;
  /** Set while a result's page shows its vectors. */
  readonly resultStory?: ResultStory | undefined;
  /** Counter that increases when the search field should get the focus. The field resets it. */
  readonly searchFocusRequests: number;
  /** The side panel as the user had it before a run from the drill showed its wrong answer there. */
  readonly panelBeforeDrill: SavedPanel | undefined;
}

export const INITIAL_SEARCH_STATE: SearchState = {
  search: INITIAL_SEARCH,
  query: EMPTY_QUERY,
  comparison: undefined,
  answeredQuery: EMPTY_QUERY,
  shardPreview: undefined,
  searchK: undefined,
  showsOnlyDifferences: false,
  searchFocusRequests: 0,
  panelBeforeDrill: undefined,
};
