/** Embeds texts inside the file reader's worker, and loads the model when it is first needed. */

import { saveWithVectors } from "../../data/importing/savedVectors.ts";
import type { EmbeddingApi, OnEmbeddingProgress } from "../../data/texts/embeddingService.ts";
import { recognizeVectors } from "../../data/texts/recognition.ts";
import { chooseLexicalEmbedder, type TextEmbedder } from "../../data/texts/textEmbedder.ts";
import { embedTextFile } from "../../data/texts/textFile.ts";

const PROGRESS_INTERVAL_MS = 200;

/** A shorter measurement says little about the time left. */
const MIN_MEASURED_MS = 1_000;

export interface ModelSource {
  findProblem(): Promise<string | undefined>;
  load(onProgress: (fraction: number) => void): Promise<TextEmbedder>;
}

/** Measures the speed from the end of the first text, which also warms the model up. */
export function trackProgress(
  total: number,
  onProgress: OnEmbeddingProgress,
  nowMs: () => number = () => performance.now(),
): (doneCount: number) => void {
  let startMs = 0;
  let reportedMs = Number.NEGATIVE_INFINITY;
  return (doneCount) => {
    const timeMs = nowMs();
    if (doneCount === 1) startMs = timeMs;
    if (timeMs - reportedMs < PROGRESS_INTERVAL_MS) return;
    reportedMs = timeMs;
    const measuredMs = timeMs - startMs;
    const secondsLeft =
      measuredMs < MIN_MEASURED_MS ? undefined : (measuredMs * (total - doneCount)) / (doneCount - 1) / 1_000;
    onProgress({ step: "texts", fraction: doneCount / total, secondsLeft });
  };
}

export function createEmbeddingApi(source: ModelSource): EmbeddingApi {
  let model: TextEmbedder | undefined;
  let previous: Promise<unknown> = Promise.resolve();
  // The model runs one text at a time. A download that failed is tried again by the next call.
  const withModel = <Result>(
    work: (embedder: TextEmbedder) => Promise<Result>,
    onProgress?: OnEmbeddingProgress,
  ): Promise<Result> => {
    const run = async (): Promise<Result> => {
      model ??= await source.load((fraction) => onProgress?.({ step: "model", fraction }));
      return work(model);
    };
    const result = previous.then(run, run);
    previous = result;
    return result;
  };
  return {
    findModelProblem: async () => (model === undefined ? source.findProblem() : undefined),
    embedFile: (file, name, onProgress) => {
      const onDone = trackProgress(file.texts.length, onProgress);
      return name === "lexical"
        ? embedTextFile(file, chooseLexicalEmbedder(file.source), onDone)
        : withModel((embedder) => embedTextFile(file, embedder, onDone), onProgress);
    },
    saveWithVectors: async (table) => saveWithVectors(table),
    embedWithModel: (text) => withModel((embedder) => embedder.embed(text)),
    recognize: (columns, onProgress) => withModel((embedder) => recognizeVectors(embedder, columns), onProgress),
  };
}
