/** Turns the items and the queries of `search` into vectors. Both are validated before anything is embedded. */
import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import type { ImportResult } from "../data/importing/fileReading.ts";
import { listColumnSamples } from "../data/texts/recognition.ts";
import { findEmbedderDimension, hasWords } from "../data/texts/textEmbedder.ts";
import { CURRENT_TEXT_VERSION, type TextFile } from "../data/texts/textFile.ts";
import { describeUnreadableTexts } from "../data/texts/unreadableTexts.ts";
import type { EmbedderName, ParseOptions } from "../model/protocol/dataset.ts";
import { isModelPresent, loadEmbedder } from "./embedders.ts";
import { embedTexts, printNotes } from "./embedTexts.ts";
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

async function readItems(file: SearchFile, parseOptions: ParseOptions): Promise<ImportResult> {
  const readResult = await file.read(parseOptions);
  if (!readResult.ok && parseOptions.embedder !== undefined) {
    const vectors = await file.readVectors({ ...parseOptions, embedder: undefined });
    if (vectors.ok && !vectors.table.texts.some(hasWords))
      throw new InputError(
        `${file.path}: ${readResult.problem.message} To name the model that made the file's vectors, use --query-embedder instead of --embedder.`,
      );
  }
  return readResult;
}

/** The model is the default if it can read the texts and has been downloaded. */
function chooseDefaultEmbedder({ source, texts }: TextFile): {
  readonly name: EmbedderName;
  readonly lacksModel?: true;
} {
  const unreadable = describeUnreadableTexts(texts);
  if (unreadable === undefined) return isModelPresent() ? { name: "minilm" } : { name: "lexical", lacksModel: true };
  printNotes(source.file, [`${unreadable} The lexical embedder is used instead.`]);
  return { name: "lexical" };
}

async function prepareTextSearch(
  file: SearchFile,
  texts: QueryTexts,
  parseOptions: ParseOptions,
): Promise<SearchInputs> {
  const readResult = await readItems(file, parseOptions);
  const content = unwrapImport(file, readResult);
  if ("vectors" in content) {
    const samples = listColumnSamples(content, "table" in readResult ? readResult.columnSamples : []);
    const { embedder, textColumn } = await findQueryEmbedder(file.path, content, samples, parseOptions.queryEmbedder);
    printNotes(file.path, [textColumn && `The vectors were made from "${textColumn}", so the file is read again.`]);
    const items = textColumn ? unwrapVectors(file, await file.readVectors({ ...parseOptions, textColumn })) : content;
    return { items, queries: await embedTexts(texts, embedder), embedder: embedder.name };
  }
  const { name, lacksModel = false } = parseOptions.embedder
    ? { name: parseOptions.embedder }
    : chooseDefaultEmbedder(content);
  const embedder = await loadEmbedder(name, content.source);
  const queries = await embedTexts(texts, embedder);
  return { items: await embedTexts(content, embedder), queries, embedder: name, lacksModel };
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
  const readResult = await queryFile.readQueryVectors(parseOptions, findEmbedderDimension(embedder, {}));
  const queries = unwrapVectors(queryFile, readResult);
  // Naming the version embeds a saved file again if its vectors come from an older embedder than the queries' vectors.
  const content = unwrapImport(file, await readItems(file, { ...parseOptions, textVersion: CURRENT_TEXT_VERSION }));
  const items =
    "vectors" in content ? content : await embedTexts(content, await loadEmbedder(embedder, content.source));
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
