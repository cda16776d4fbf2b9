/** Looks up built-in and imported data sets, building each on first use. */
import type { ShopEmbedding, WorkloadConfig } from "../../model/protocol/config/config.ts";
import {
  type BuiltInDataset,
  type DatasetContent,
  type DatasetName,
  isImportedDataset,
} from "../../model/protocol/dataset.ts";
import { coloursDataset } from "./colours.ts";
import { getLoadedDataset } from "./loadedDatasets.ts";
import { getSharedProductsDataset } from "./products.ts";

const builders: Record<BuiltInDataset, () => DatasetContent> = {
  products: getSharedProductsDataset,
  colours: coloursDataset,
};
const datasetCache = new Map<BuiltInDataset, DatasetContent>();

/**
 * The dataset of this name. All callers share one object and must not change it. Throws MissingDataError for loaded
 * vectors that this thread does not have.
 */
export function datasetByName(name: DatasetName): DatasetContent {
  if (isImportedDataset(name)) return getLoadedDataset(name);
  const cached = datasetCache.get(name);
  if (cached !== undefined) return cached;
  const content = builders[name]();
  datasetCache.set(name, content);
  return content;
}

interface DatasetSelection extends Pick<WorkloadConfig, "dataset"> {
  readonly embedding?: ShopEmbedding | undefined;
}

const dualEmbeddingCache = new WeakMap<DatasetContent, DatasetContent>();

/**
 * Returns the data set with the embeddings that the run uses. A run that starts with lexical embeddings may migrate to
 * semantic ones, so its items hold both vectors, concatenated.
 */
export function datasetForWorkload({ dataset, embedding }: DatasetSelection): DatasetContent {
  const lexicalDataset = datasetByName(dataset);
  const meaning = embedding === undefined ? undefined : lexicalDataset.byMeaning;
  if (meaning === undefined) return lexicalDataset;
  if (embedding === "meaning") return meaning;
  const cached = dualEmbeddingCache.get(lexicalDataset);
  if (cached !== undefined) return cached;
  const items = lexicalDataset.items.map(({ id, drafts }, item) => ({
    id,
    drafts: drafts.map((draft, index) => {
      const semanticValues = meaning.items[item]?.drafts[index]?.embedding ?? [];
      return { ...draft, embedding: Float32Array.of(...draft.embedding, ...semanticValues) };
    }),
  }));
  const combined = { ...lexicalDataset, dimension: lexicalDataset.dimension + meaning.dimension, items };
  dualEmbeddingCache.set(lexicalDataset, combined);
  return combined;
}
