/** Which search across shards belongs to the visible query: the one that the user sent, or else the preview. */

import type { MergedAnswer } from "../../../model/protocol/shards/shards.ts";
import type { SentSearchState } from "../search/searchPanelState.ts";
import type { ViewState } from "../viewStore.ts";
import type { ShardPreview } from "./shardPreview.ts";

/** The search that the user sent or chose from the recent ones, unless the playhead is before it. */
export function selectUserSearch({ search: { sent }, virtualNow }: ViewState): SentSearchState | undefined {
  return sent !== undefined && virtualNow >= sent.at ? sent : undefined;
}

/** Like {@link selectUserSearch}, but never a recent search, which had another query. */
export function selectSentQuery(state: ViewState): SentSearchState | undefined {
  const sent = selectUserSearch(state);
  return sent?.label === state.query.label ? sent : undefined;
}

export function selectShardPreview(state: ViewState): ShardPreview | undefined {
  const isCurrent = state.answeredQuery.vector === state.query.vector && selectSentQuery(state) === undefined;
  return isCurrent ? state.shardPreview : undefined;
}

export function isShardPreview(answer: MergedAnswer): answer is ShardPreview {
  return "items" in answer;
}
