/** Captures the query and the search panel for a link or an autosave, and restores them without sending a search. */
import { clientId, replicaId } from "../../../../base/ids.ts";
import { toFirstModelVector } from "../../../../data/firstModelVector.ts";
import { MAX_SAVED_QUERY_LENGTH, type SavedSearch } from "../../../../data/link/savedSelection.ts";
import { getLoadedDataset } from "../../../../data/loadedDatasets.ts";
import { findTextEmbedder, isImportedDataset } from "../../../../model/protocol/dataset.ts";
import { INITIAL_HOLDINGS_CURSOR } from "../../../../model/protocol/replication/replicaContents.ts";
import { setDefaultQuery, setQuery, setTextQuery, showSearch, updateSearch } from "../../../controllers/search.ts";
import { createVectorQuery, selectDataset } from "../../../controllers/searchQueries.ts";
import { selectLastingPanel } from "../../../store/faults/partitionPanel.ts";
import { selectLessonProgress } from "../../../store/lessons/lessonProgress.ts";
import { isSearchOpen, selectMarkedResult } from "../../../store/search/searchPanel.ts";
import { EMPTY_QUERY, type SearchQuery } from "../../../store/uiState.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

function shorten(text: string | undefined): string | undefined {
  return text?.slice(0, MAX_SAVED_QUERY_LENGTH);
}

export function captureSearch(state: ViewState): SavedSearch | undefined {
  const { query, search, clients, picture } = state;
  const { text, itemId, label, isExample } = query;
  const asked = isExample ? {} : itemId === undefined ? { text: shorten(text) } : { similarTo: shorten(itemId) };
  const isOnMap = picture === "map" && label !== "";
  // Without its lesson, the panel would show the results and marks that the lesson withholds.
  if (selectLessonProgress(state) !== undefined) return isOnMap ? asked : undefined;
  const page = isSearchOpen({ ...state, ...selectLastingPanel(state) }) ? search.page : undefined;
  if (page === undefined && !isOnMap && (isExample || label === "")) return undefined;
  return {
    ...asked,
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
  const { news } = await session.ask(store.getState().sharded ? "storeItems" : "holdings", INITIAL_HOLDINGS_CURSOR);
  const at = news.ids.indexOf(id);
  const payload = news.payloads[at];
  if (payload === undefined) return EMPTY_QUERY;
  const values = news.embeddings.slice(at * news.dimension, (at + 1) * news.dimension);
  return createVectorQuery({ id, payload, values: news.areReembedded[at] ? toFirstModelVector(values) : values });
}

/** Opening a link never loads the model. Unless the run recorded the query's vector, the query waits for Enter. */
async function restoreTextQuery(services: AppServices, text: string): Promise<void> {
  if (findTextEmbedder(selectDataset(services.store.getState())) !== "minilm") return setTextQuery(services, text);
  const label = text.trim();
  const [vector] = (await services.session.inputs()).inputs.commands.flatMap(({ command }) =>
    command.kind === "search" && command.text?.trim() === label ? [command.values] : [],
  );
  setQuery(services, { ...EMPTY_QUERY, text, label, vector });
}

/** The panel ignores a replica or a client that the run does not have. */
export async function restoreSearch(services: AppServices, saved: SavedSearch): Promise<void> {
  const { store, session } = services;
  const { text, similarTo, page, result, marked, replica, client } = saved;
  setQuery(services, similarTo === undefined ? EMPTY_QUERY : await findSimilarQuery(services, similarTo));
  if (similarTo === undefined)
    await (text === undefined ? setDefaultQuery(services) : restoreTextQuery(services, text));
  const item = result === undefined ? undefined : (await session.ask("items")).find(({ id }) => id === result);
  updateSearch(services, {
    replicaId: replica ? replicaId(replica) : undefined,
    clientId: client ? clientId(client) : undefined,
    item,
  });
  // An iframe has no side panel.
  if (page !== undefined && !isEmbedded()) showSearch(services, item?.id === result ? { page } : {});
  store.setState(({ query }) => ({
    mapMark: marked === undefined ? undefined : { itemId: marked, query: query.vector },
  }));
}
