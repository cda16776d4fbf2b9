/** Captures the query and the search panel for a link or an autosave, and restores them without sending a search. */

import { clientId, replicaId } from "../../../../base/ids.ts";
import { getLoadedDataset } from "../../../../data/datasets/loadedDatasets.ts";
import { toFirstModelVector } from "../../../../data/embeddings/firstModelVector.ts";
import { MAX_SAVED_QUERY_LENGTH, type SavedSearch } from "../../../../data/link/savedSelection.ts";
import { decodeVectorBase64, encodeVectorBase64 } from "../../../../data/scenarios/parsing/valueCodecs.ts";
import { findTextEmbedder, isImportedDataset } from "../../../../model/protocol/dataset.ts";
import { INITIAL_HOLDINGS_CURSOR } from "../../../../model/protocol/replication/replicaContents.ts";
import { setDefaultQuery, setTextQuery } from "../../../controllers/search/search.ts";
import { createVectorQuery, selectDataset } from "../../../controllers/search/searchQueries.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { selectMarkedResult } from "../../../store/search/searchPanel.ts";
import type { SearchPanelState } from "../../../store/search/searchPanelState.ts";
import { EMPTY_QUERY, type SearchQuery } from "../../../store/search/searchState.ts";
import { isShardOverview } from "../../../store/shards/shardSelection.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

const MAX_NORM_ERROR = 1e-4;

function needsModel(state: ViewState): boolean {
  return findTextEmbedder(selectDataset(state)) === "minilm";
}

function shorten(text: string | undefined): string | undefined {
  return text?.slice(0, MAX_SAVED_QUERY_LENGTH);
}

export function captureSearch(state: ViewState): SavedSearch | undefined {
  const { query, search, clients, view } = state;
  const { text, itemId, label, isExample } = query;
  const embedded = query.vector && text !== "" && needsModel(state) && { vector: encodeVectorBase64(query.vector) };
  const savedQuery = isExample
    ? {}
    : itemId === undefined
      ? { text: shorten(text), ...embedded }
      : { similarTo: shorten(itemId) };
  const isOnMap = view === "map" && label !== "";
  // Without its lesson, the panel would show the results and marks that the lesson withholds.
  if (selectLessonProgress(state) !== undefined) return isOnMap ? savedQuery : undefined;
  // A link keeps the search even while something hides its panel.
  const isOpen = state.panelMode !== "closed" && (state.panel === "search" || isShardOverview(state));
  const page = isOpen ? search.page : undefined;
  if (page === undefined && !isOnMap && (isExample || label === "")) return undefined;
  return {
    ...savedQuery,
    page,
    result: page === "item" ? shorten(search.item?.id) : undefined,
    marked: shorten(selectMarkedResult(state)),
    replica: search.replicaId,
    client: clients.findIndex((client) => client.clientId === search.clientId) + 1 || undefined,
  };
}

/** The item may be in any shard, or be an imported row that no client has written yet. */
async function findSimilarQuery({ store, session }: AppServices, id: string): Promise<SearchQuery> {
  const dataset = selectDataset(store.getState());
  const rows = isImportedDataset(dataset) ? getLoadedDataset(dataset).items : [];
  const draft = rows.find((row) => row.id === id)?.drafts[0];
  if (draft !== undefined) return createVectorQuery({ id, payload: draft.payload, values: draft.embedding });
  const { updates } = await session.query(
    store.getState().sharded ? "storeItems" : "holdings",
    INITIAL_HOLDINGS_CURSOR,
  );
  const index = updates.ids.indexOf(id);
  const payload = updates.payloads[index];
  if (payload === undefined) return EMPTY_QUERY;
  const values = updates.embeddings.slice(index * updates.dimension, (index + 1) * updates.dimension);
  return createVectorQuery({ id, payload, values: updates.areReembedded[index] ? toFirstModelVector(values) : values });
}

/** Opening a link never loads the model. Without a usable vector, the query waits for Enter. */
async function restoreTextQuery(services: AppServices, { text, vector }: SavedSearch): Promise<void> {
  if (text === undefined) return setDefaultQuery(services);
  if (!needsModel(services.store.getState())) return setTextQuery(services, text);
  const values = decodeVectorBase64(vector ?? "");
  const isUsable = Math.abs(Math.hypot(...values) - 1) < MAX_NORM_ERROR;
  services.store
    .getState()
    .chooseQuery({ ...EMPTY_QUERY, text, label: text.trim(), vector: isUsable ? values : undefined });
}

/** The panel ignores a replica or a client that the run does not have. */
export async function restoreSearch(services: AppServices, saved: SavedSearch): Promise<void> {
  const { store, session } = services;
  const { similarTo, page, result, marked, replica, client } = saved;
  store.getState().chooseQuery(similarTo === undefined ? EMPTY_QUERY : await findSimilarQuery(services, similarTo));
  if (similarTo === undefined) await restoreTextQuery(services, saved);
  const item = result === undefined ? undefined : await session.query("item", result);
  const choices: Partial<SearchPanelState> = {
    replicaId: replica ? replicaId(replica) : undefined,
    clientId: client ? clientId(client) : undefined,
    item,
    // An iframe has no side panel.
    ...(page !== undefined && !isEmbedded() && { page: item?.id === result ? page : "results" }),
  };
  store.getState().restoreSearch(choices, marked);
}
