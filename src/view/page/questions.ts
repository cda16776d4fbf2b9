/** Makes the questions of searches from words, a colour or an item. */

import { embedQuery } from "../../data/query.ts";
import { SUGGESTIONS } from "../../data/suggestions.ts";
import { bringWords } from "../../data/words/wordTable.ts";
import type { WorkloadConfig } from "../../model/protocol/config.ts";
import { type BuiltInDataset, type DatasetName, isLoaded } from "../../model/protocol/dataset.ts";
import type { Item } from "../../model/protocol/item.ts";
import { NO_QUESTION, type TypedQuestion } from "../store/interfaceState.ts";
import type { ViewState } from "../store/viewStore.ts";
import type { AppServices } from "./services.ts";

const similarities: Record<BuiltInDataset, string> = {
  products: "lexical similarity",
  colours: "distance in OKLab",
};

/** The measure of similarity in this run, in words: "lexical similarity". */
export function similarityOf({ dataset, embedding }: AskedShop): string {
  if (dataset === "products" && embedding === "meaning") return "similar meaning";
  return isLoaded(dataset) ? `cosine of the vectors in ${dataset.file}` : similarities[dataset];
}

/** Example questions for this data set. Loaded vectors have none, because words cannot be turned into such vectors. */
export function suggestionsFor(dataset: DatasetName): readonly string[] {
  return isLoaded(dataset) ? [] : SUGGESTIONS[dataset];
}

/** The settings of a run that decide how a question is embedded. */
type AskedShop = Pick<WorkloadConfig, "dataset" | "embedding">;

/**
 * Turns words into a question for `ask`. If texts are embedded by meaning, the table of word vectors is loaded first.
 */
export async function askInWords(shop: AskedShop, text: string, ask: (question: TypedQuestion) => void): Promise<void> {
  // If the table of word vectors cannot be loaded, the question contains a message about that.
  if (shop.embedding !== undefined && text.trim() !== "") await bringWords().catch(() => undefined);
  ask(questionOf(shop, text));
}

/** Makes these words the present question of the open run. */
export async function askWords({ store }: AppServices, text: string): Promise<void> {
  const { config, ask } = store.getState();
  if (config !== undefined) await askInWords(config.workload, text, ask);
}

/** The data set of the open run; the products while no run is open. */
export function shownDataset({ config }: Pick<ViewState, "config">): DatasetName {
  return config?.workload.dataset ?? "products";
}

/** The question for a typed text. If the text has no embedding, `problem` has the reason. */
export function questionOf({ dataset, embedding }: AskedShop, text: string): TypedQuestion {
  if (text.trim() === "") return { ...NO_QUESTION, text };
  const embedded = embedQuery(dataset, text, embedding);
  const question = { text, label: text.trim(), itemId: undefined };
  return embedded.ok
    ? { ...question, vector: embedded.vector, problem: undefined }
    : { ...question, vector: undefined, problem: embedded.message };
}

/** The question for items that are similar to this one. `values` is its embedding. */
export function questionLike(like: Pick<Item, "id" | "payload"> & { readonly values: Float32Array }): TypedQuestion {
  const { id, payload, values } = like;
  return { text: "", label: `similar to ${payload.name}`, itemId: id, vector: values, problem: undefined };
}

/** The question behind "You might also like": items similar to `item`. */
export function similarTo({ id, payload, embedding }: Item): TypedQuestion {
  return questionLike({ id, payload, values: embedding.values });
}
