/** What the page asks of the worker that embeds texts. A method that fails rejects with a sentence for the user. */
import type { EmbedderName } from "../../model/protocol/dataset.ts";
import type { LoadedTable } from "../datasets/loadedDatasets.ts";
import type { ColumnSample, Recognition } from "./recognition.ts";
import type { TextEmbedding } from "./textEmbedder.ts";
import type { EmbeddedFile, TextFile } from "./textFile.ts";

/** Names the error of a runtime that did not start. An error's class does not survive a crossing between threads. */
export const MODEL_START_ERROR_NAME = "ModelStartError";

/** `fraction` runs from 0 to 1 in each step. */
export type EmbeddingProgress =
  | { readonly step: "model"; readonly fraction: number }
  | { readonly step: "texts"; readonly fraction: number; readonly secondsLeft: number | undefined };

export type OnEmbeddingProgress = (progress: EmbeddingProgress) => void;

export interface EmbeddingApi {
  /** Says why this site cannot supply the model, without downloading it. */
  findModelProblem(): Promise<string | undefined>;
  embedFile(file: TextFile, embedder: EmbedderName, onProgress: OnEmbeddingProgress): Promise<EmbeddedFile>;
  saveWithVectors(table: LoadedTable): Promise<{ readonly name: string; readonly blob: Blob }>;
  embedWithModel(text: string): Promise<TextEmbedding>;
  recognize(columns: readonly ColumnSample[], onProgress: OnEmbeddingProgress): Promise<Recognition>;
}

export interface EmbeddingService extends EmbeddingApi {
  /** Rejects all pending calls and frees the model's memory. The next call starts a new worker. */
  cancel(): void;
}
