/** Builds search queries from text, a colour or an existing item. */

import { errorMessage } from "../../../base/formatText.ts";
import { embedQuery } from "../../../data/datasets/embedQuery.ts";
import { SUGGESTED_QUERIES } from "../../../data/datasets/suggestedQueries.ts";
import type { EmbeddingResult } from "../../../data/embeddings/embedding.ts";
import { EMPTY_TEXT_ERROR } from "../../../data/embeddings/lexicalEmbedder.ts";
import { hasWords } from "../../../data/texts/textEmbedder.ts";
import { loadWordTable } from "../../../data/wordVectors/wordTable.ts";
import type { WorkloadConfig } from "../../../model/protocol/config/config.ts";
import {
  type BuiltInDataset,
  type DatasetName,
  findTextEmbedder,
  isImportedDataset,
} from "../../../model/protocol/dataset.ts";
import type { Item } from "../../../model/protocol/item.ts";
import { EMPTY_QUERY, type SearchQuery } from "../../store/search/searchState.ts";
import type { ViewState } from "../../store/viewStore.ts";
import type { AppServices } from "../services.ts";

const similarities: Record<BuiltInDataset, string> = {
  products: "lexical similarity",
  colours: "distance in OKLab",
};

/** The measure of similarity in this run, in words: "lexical similarity". */
export function describeSimilarityMetric({ dataset, embedding }: EmbeddingSettings): string {
  if (dataset === "products" && embedding === "meaning") return "similar meaning";
  const embedder = findTextEmbedder(dataset);
  if (embedder !== undefined) return embedder === "minilm" ? "similar meaning" : similarities.products;
  return isImportedDataset(dataset) ? `cosine similarity of the vectors in ${dataset.file}` : similarities[dataset];
}

/** True for imported vectors in whose space no text can be embedded. */
export function isSearchedByItem(state: Pick<ViewState, "config">): boolean {
  const dataset = selectDataset(state);
  return isImportedDataset(dataset) && findTextEmbedder(dataset) === undefined;
}

export function getExampleQueries(dataset: DatasetName): readonly string[] {
  return isImportedDataset(dataset) ? [] : SUGGESTED_QUERIES[dataset];
}

type EmbeddingSettings = Pick<WorkloadConfig, "dataset" | "embedding">;

/** Embeds `text` and passes the query to `onQuery`, at once unless the word vectors must load first. */
export async function embedTextQuery(
  settings: EmbeddingSettings,
  text: string,
  onQuery: (query: SearchQuery) => void,
): Promise<void> {
  // If loading fails, the query reports the error in its `problem` field.
  if (settings.embedding !== undefined && text.trim() !== "") await loadWordTable().catch(() => undefined);
  onQuery(createTextQuery(settings, text));
}

/** The dataset of the open run; the products while no run is open. */
export function selectDataset({ config }: Pick<ViewState, "config">): DatasetName {
  return config?.workload.dataset ?? "products";
}

/** If the text cannot be embedded, the query's `problem` field says why. */
export function createTextQuery({ dataset, embedding }: EmbeddingSettings, text: string): SearchQuery {
  return text.trim() === "" ? { ...EMPTY_QUERY, text } : toTextQuery(text, embedQuery(dataset, text, embedding));
}

/** Embeds a query or an item's text for an imported dataset, in the worker if that needs the model. */
export async function embedImportedText(
  { embeddingService }: Pick<AppServices, "embeddingService">,
  dataset: DatasetName,
  text: string,
): Promise<EmbeddingResult & { readonly isTruncated?: boolean }> {
  if (findTextEmbedder(dataset) !== "minilm") return embedQuery(dataset, text);
  if (!hasWords(text)) return EMPTY_TEXT_ERROR;
  try {
    return { ok: true, ...(await embeddingService.embedWithModel(text)) };
  } catch (error) {
    return { ok: false, message: errorMessage(error) };
  }
}

export function toTextQuery(text: string, embedded: EmbeddingResult): SearchQuery {
  const query = { text, label: text.trim(), itemId: undefined };
  return embedded.ok
    ? { ...query, vector: embedded.vector, problem: undefined }
    : { ...query, vector: undefined, problem: embedded.message };
}

/** Creates a query for items near the embedding `values`. */
export function createVectorQuery(like: Pick<Item, "id" | "payload"> & { readonly values: Float32Array }): SearchQuery {
  const { id, payload, values } = like;
  return { text: "", label: `similar to ${payload.name}`, itemId: id, vector: values, problem: undefined };
}

/** Creates the query behind "You might also like". */
export function createSimilarItemsQuery({ id, payload, embedding }: Item): SearchQuery {
  return createVectorQuery({ id, payload, values: embedding.values });
}
