/** Finds the embedder with which texts can search a file of vectors. */
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { pickRecognitionSamples, recognizeVectors } from "../data/texts/recognition.ts";
import { EMBEDDERS, lexicalEmbedder, type TextEmbedder } from "../data/texts/textEmbedder.ts";
import type { EmbedderName } from "../model/protocol/dataset.ts";
import { loadEmbedder } from "./embedders.ts";
import { printNotes } from "./embedTexts.ts";
import { InputError } from "./exit.ts";

/** Checks three of the file's texts, unless the user or the file names the embedder. Throws an {@link InputError}. */
export async function findQueryEmbedder(
  path: string,
  { data, texts, vectors }: LoadedTable,
  chosenEmbedder: EmbedderName | undefined,
): Promise<TextEmbedder> {
  const embedderName = chosenEmbedder ?? data.queryEmbedder;
  const samples = pickRecognitionSamples(texts, vectors);
  if (embedderName === undefined && (await recognizeVectors(lexicalEmbedder, samples)).isRecognized)
    return lexicalEmbedder;
  const { label, dimension } = EMBEDDERS[embedderName ?? "minilm"];
  const reembedAdvice = samples.length === 0 ? "" : ", or embed the file's texts again with --embedder minilm|lexical";
  const refuse = (reason: string): InputError =>
    new InputError(
      `${path}: ${reason} give query vectors from the file's own model with --query-file${reembedAdvice}.`,
    );
  if (data.dimension !== dimension)
    throw refuse(
      `The vectors have ${data.dimension} numbers, so they are not from ${label}, which gives ${dimension}. To search,`,
    );
  if (embedderName !== undefined) return loadEmbedder(embedderName);
  const flagAdvice = `If you know that ${label} made them, add --query-embedder minilm. Otherwise`;
  if (samples.length === 0) throw refuse(`The file has no texts with which to check its vectors' model. ${flagAdvice}`);
  const embedder = await loadEmbedder("minilm");
  const { isRecognized, cosine } = await recognizeVectors(embedder, samples);
  const evidence = `${label} (median similarity ${cosine.toFixed(2)} on a sample of the file's texts)`;
  if (!isRecognized) throw refuse(`The vectors do not match ${evidence}. ${flagAdvice}`);
  printNotes(path, [`The vectors match ${evidence}.`]);
  return embedder;
}
