/** Finds the embedder with which texts can search a file of vectors. */
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { type ColumnSample, recognizeVectors } from "../data/texts/recognition.ts";
import {
  chooseLexicalEmbedder,
  EMBEDDERS,
  findEmbedderDimension,
  type TextEmbedder,
} from "../data/texts/textEmbedder.ts";
import type { EmbedderName } from "../model/protocol/dataset.ts";
import { loadEmbedder } from "./embedders.ts";
import { printNotes } from "./embedTexts.ts";
import { InputError } from "./exit.ts";

interface QueryEmbedder {
  readonly embedder: TextEmbedder;
  /** Set if the vectors were made from other texts than the table has. */
  readonly textColumn?: string | undefined;
}

/** Checks the file's texts, unless the user or the file names the embedder. Throws an {@link InputError}. */
export async function findQueryEmbedder(
  path: string,
  { data }: LoadedTable,
  samples: readonly ColumnSample[],
  chosenEmbedder: EmbedderName | undefined,
): Promise<QueryEmbedder> {
  const embedderName = chosenEmbedder ?? data.queryEmbedder;
  if (embedderName === undefined) {
    const embedder = chooseLexicalEmbedder(data);
    const { isRecognized, textColumn } = await recognizeVectors(embedder, samples);
    if (isRecognized) return { embedder, textColumn };
  }
  const { label } = EMBEDDERS[embedderName ?? "minilm"];
  const dimension = findEmbedderDimension(embedderName ?? "minilm", data);
  const reembedAdvice = samples.length === 0 ? "" : ", or embed the file's texts again with --embedder minilm|lexical";
  const refuse = (reason: string): InputError =>
    new InputError(
      `${path}: ${reason} give query vectors from the file's own model with --query-file${reembedAdvice}.`,
    );
  if (data.dimension !== dimension)
    throw refuse(
      `The vectors have ${data.dimension} numbers, so they are not from ${label}, which gives ${dimension}. To search,`,
    );
  if (embedderName !== undefined) return { embedder: await loadEmbedder(embedderName, data) };
  const flagAdvice = `If you know that ${label} made them, add --query-embedder minilm. Otherwise`;
  if (samples.length === 0) throw refuse(`The file has no texts with which to check its vectors' model. ${flagAdvice}`);
  const embedder = await loadEmbedder("minilm");
  const { isRecognized, cosine, textColumn } = await recognizeVectors(embedder, samples);
  const evidence = `${label} (median similarity ${cosine.toFixed(2)} on a sample of the file's texts)`;
  if (!isRecognized) throw refuse(`The vectors do not match ${evidence}. ${flagAdvice}`);
  printNotes(path, [`The vectors match ${evidence}.`]);
  return { embedder, textColumn };
}
