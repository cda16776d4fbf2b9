/** Turns the items and the queries of `search` into vectors. Both are validated before anything is embedded. */
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { EMBEDDERS, hasWords } from "../data/texts/textEmbedder.ts";
import type { TextFile } from "../data/texts/textFile.ts";
import type { EmbedderName, ParseOptions } from "../model/protocol/dataset.ts";
import { isModelPresent, loadEmbedder } from "./embedders.ts";
import { embedTexts } from "./embedTexts.ts";
import { InputError } from "./exit.ts";
import { findQueryEmbedder } from "./searchEmbedder.ts";
import { openSearchFile, type SearchFile, unwrapImport, unwrapVectors } from "./searchFiles.ts";
import type { SearchOptions } from "./searchOptions.ts";

export interface SearchInputs {
  readonly items: LoadedTable;
  readonly queries: LoadedTable;
  /** Undefined if nothing was embedded. */
  readonly embedder?: EmbedderName;
  /** True if the lexical embedder was used only because the model is missing. */
  readonly lacksModel?: boolean;
}

type QueryTexts = Pick<TextFile, "source" | "ids" | "texts">;

function toQueryTexts(name: string, texts: readonly string[]): QueryTexts {
  const emptyIndex = texts.findIndex((text) => !hasWords(text));
  if (emptyIndex >= 0) throw new InputError(`${name}: query ${emptyIndex + 1} has no letters or digits to search for.`);
  return { source: { file: name, bytes: 0 }, ids: texts, texts };
}

async function readItems(file: SearchFile, parseOptions: ParseOptions): Promise<LoadedTable | TextFile> {
  const readResult = await file.read(parseOptions);
  if (!readResult.ok && parseOptions.embedder !== undefined) {
    const vectors = await file.readVectors({ ...parseOptions, embedder: undefined });
    if (vectors.ok && !vectors.table.texts.some(hasWords))
      throw new InputError(
        `${file.path}: ${readResult.problem.message} To name the model that made the file's vectors, use --query-embedder instead of --embedder.`,
      );
  }
  return unwrapImport(file, readResult);
}

async function prepareTextSearch(
  file: SearchFile,
  texts: QueryTexts,
  parseOptions: ParseOptions,
): Promise<SearchInputs> {
  const content = await readItems(file, parseOptions);
  if ("vectors" in content) {
    const embedder = await findQueryEmbedder(file.path, content, parseOptions.queryEmbedder);
    return { items: content, queries: await embedTexts(texts, embedder), embedder: embedder.name };
  }
  const lacksModel = parseOptions.embedder === undefined && !isModelPresent();
  const embedder = await loadEmbedder(parseOptions.embedder ?? (lacksModel ? "lexical" : "minilm"));
  const queries = await embedTexts(texts, embedder);
  return { items: await embedTexts(content, embedder), queries, embedder: embedder.name, lacksModel };
}

/** Returns undefined for a file of vectors. With `prefersTexts`, a file that has both gives its texts. */
async function readQueryTexts(
  file: SearchFile,
  { textColumn, separator, encoding }: ParseOptions,
  prefersTexts: boolean,
): Promise<QueryTexts | undefined> {
  const options = { separator, encoding, queries: true };
  let readResult = await file.read({ ...options, textColumn });
  // The items' text column must not rule out a query file that has only vectors.
  if (!readResult.ok && textColumn !== undefined) readResult = await file.read(options);
  if ("table" in readResult && !(prefersTexts && readResult.table.texts.every(hasWords))) return undefined;
  return toQueryTexts(file.path, unwrapImport(file, readResult).texts);
}

async function embedForQueryVectors(
  file: SearchFile,
  queryFile: SearchFile,
  parseOptions: ParseOptions,
): Promise<SearchInputs> {
  const { embedder } = parseOptions;
  if (embedder === undefined)
    throw new InputError(
      `${queryFile.path} has vectors, but ${file.path} has texts. Search with --query TEXT, or name the model of the query vectors with --embedder.`,
    );
  const queries = unwrapVectors(
    queryFile,
    await queryFile.readQueryVectors(parseOptions, EMBEDDERS[embedder].dimension),
  );
  const content = await readItems(file, parseOptions);
  const items = "vectors" in content ? content : await embedTexts(content, await loadEmbedder(embedder));
  return { items, queries, embedder };
}

/** Two files that can be read as vectors are searched as vectors, unless an option asks for texts. */
async function prepareByFormat(
  file: SearchFile,
  queryFile: SearchFile,
  parseOptions: ParseOptions,
): Promise<SearchInputs> {
  const items = await file.readVectors(parseOptions);
  const queries = await queryFile.readQueryVectors(parseOptions, items.ok ? items.table.data.dimension : undefined);
  if (!items.ok || !queries.ok) {
    const mayHaveTexts = [items, queries].some((readResult) => !readResult.ok && readResult.problem.hasTexts);
    const texts = mayHaveTexts ? await readQueryTexts(queryFile, parseOptions, false) : undefined;
    if (texts !== undefined) return prepareTextSearch(file, texts, parseOptions);
  }
  return { items: unwrapVectors(file, items), queries: unwrapVectors(queryFile, queries) };
}

export async function prepareSearch({ file: path, queries, parseOptions }: SearchOptions): Promise<SearchInputs> {
  const file = openSearchFile(path);
  if ("texts" in queries) return prepareTextSearch(file, toQueryTexts("--query", queries.texts), parseOptions);
  const queryFile = openSearchFile(queries.file);
  const { embedder, textColumn, vectorColumns, queryEmbedder } = parseOptions;
  const embedsItems =
    embedder !== undefined || (textColumn !== undefined && (vectorColumns ?? queryEmbedder) === undefined);
  if (!embedsItems) return prepareByFormat(file, queryFile, parseOptions);
  const texts = await readQueryTexts(queryFile, parseOptions, true);
  return texts === undefined
    ? embedForQueryVectors(file, queryFile, parseOptions)
    : prepareTextSearch(file, texts, parseOptions);
}
