/** Reads the files of `search`, and words their notes and problems in terms of its options. */

import type { LoadedTable } from "../data/datasets/loadedDatasets.ts";
import { readDataFile } from "../data/importing/dataFile.ts";
import type { DataFileOptions, DataFileResult, ImportResult } from "../data/importing/fileReading.ts";
import { readImportFile } from "../data/importing/importFile.ts";
import { CHROMA_ADVICE } from "../data/readers/unsupportedFormats.ts";
import type { ReadProblem, VectorReadOptions } from "../data/readers/vectorTable.ts";
import { suggestWord } from "../data/scenarios/validation/didYouMean.ts";
import type { TextFile } from "../data/texts/textFile.ts";
import type { ParseOptions } from "../model/protocol/dataset.ts";
import { printNotes } from "./embedTexts.ts";
import { InputError, warn } from "./exit.ts";
import { tryReadFile } from "./readFile.ts";

/** A file that can be parsed in several ways. Its bytes are read only once, because it may be a pipe. */
export interface SearchFile {
  readonly path: string;
  read(options: VectorReadOptions & DataFileOptions): Promise<ImportResult>;
  readVectors(parseOptions: ParseOptions): Promise<DataFileResult>;
  readQueryVectors(parseOptions: ParseOptions, dimension: number | undefined): Promise<DataFileResult>;
}

export function openSearchFile(path: string): SearchFile {
  const bytes = tryReadFile(path, CHROMA_ADVICE);
  if (typeof bytes === "string") throw new InputError(`${path} ${bytes}`);
  return {
    path,
    async read(options) {
      const readResult = await readImportFile(path, bytes, options);
      const { queryEmbedder, ...readOptions } = options;
      if (readResult.ok || queryEmbedder === undefined) return readResult;
      if (!("textFile" in (await readImportFile(path, bytes, { ...readOptions, textColumn: undefined }))))
        return readResult;
      const message = `The file has texts but no vectors. To embed them, use --embedder ${queryEmbedder} instead of --query-embedder.`;
      return { ok: false, problem: { message } };
    },
    readVectors: (parseOptions) => readDataFile(path, bytes, parseOptions),
    // Each query needs an answer, so the options that omit rows do not apply.
    async readQueryVectors({ idColumn, vectorColumns, separator, encoding }, dimension) {
      const options = { idColumn, vectorColumns, separator, encoding, dimension, queries: true };
      const readResult = await readDataFile(path, bytes, options);
      // A file that was saved with vectors ignores all options.
      if (!readResult.ok || dimension === undefined || readResult.table.data.dimension === dimension) return readResult;
      const message = `The queries have ${readResult.table.data.dimension} numbers; the data has ${dimension} in every row. To search both files by their texts, add --embedder minilm|lexical.`;
      return { ok: false, problem: { message } };
    },
  };
}

/** A sentence with the options that would make the file readable; empty if there are none. */
function suggestOptions({ message, columns, samples = [], canLeaveOut = false, hasTexts }: ReadProblem): string {
  const useTexts = hasTexts ? " To embed the file's texts instead, use --query TEXT with --text-column NAME." : "";
  if (hasTexts && message.startsWith("No vectors")) return useTexts;
  if (columns !== undefined && !message.startsWith("--"))
    return ` Choose the column with --vector-columns NAME.${useTexts}`;
  if (canLeaveOut) return " Use --leave-out-non-finite to skip such rows.";
  if (samples.length === 0) return "";
  const options = samples.map((sample) =>
    "first" in sample ? `--sample first:${sample.first}` : `--sample every:${sample.every}`,
  );
  return ` Use ${options.join(" or ")} to read part of the file.`;
}

function describeProblem(problem: ReadProblem): string {
  const { message, wantsEncoding, unknownTextColumn, columns = [] } = problem;
  if (wantsEncoding) return `${message} Name its encoding: for a CSV file from Excel, add --encoding windows-1252.`;
  if (unknownTextColumn === undefined) return `${message}${suggestOptions(problem)}`;
  if (unknownTextColumn.includes(",")) return `${message} Join several columns with "+", not with a comma.`;
  return `${message}${suggestWord(unknownTextColumn, columns).replace(/^\./, "")}`;
}

/** Prints how the file was read, or throws its problem. */
export function unwrapVectors({ path }: SearchFile, readResult: DataFileResult): LoadedTable {
  if (!readResult.ok) throw new InputError(`${path}: ${describeProblem(readResult.problem)}`);
  const { table, columnSummary, notes = [], doubt } = readResult;
  printNotes(path, [columnSummary, ...notes]);
  if (doubt !== undefined) {
    const { message, textColumn } = doubt;
    const advice =
      textColumn === undefined ? "" : ` To search by text instead, add --text-column ${JSON.stringify(textColumn)}.`;
    warn([`${path}: ${message}${advice}`]);
  }
  return table;
}

export function unwrapImport(file: SearchFile, readResult: ImportResult): LoadedTable | TextFile {
  if (!("textFile" in readResult)) return unwrapVectors(file, readResult);
  printNotes(file.path, [readResult.textFile.columnSummary, ...readResult.textFile.notes]);
  return readResult.textFile;
}
