/** Types for reading a user's vector file in a worker. */

import { errorMessage } from "../../base/formatText.ts";
import type { HashText } from "../../base/hash.ts";
import type { ParseOptions } from "../../model/protocol/dataset.ts";
import type { LoadedTable } from "../datasets/loadedDatasets.ts";
import type { EmbeddingDoubt, ReadProblem } from "../readers/vectorTable.ts";
import type { ColumnSample } from "../texts/recognition.ts";
import type { TextFile } from "../texts/textFile.ts";

/**
 * The file's vectors, or an error. `norms` holds their lengths before normalisation, and `columns` the names from which
 * the user can choose.
 */
export type DataFileResult =
  | {
      readonly ok: true;
      readonly table: LoadedTable;
      readonly norms: Float64Array;
      /** One line on the columns that hold the ids, texts and vectors. */
      readonly columnSummary?: string;
      readonly columns?: readonly string[];
      /** Sentences on guesses about the file, and on parts that were omitted. */
      readonly notes?: readonly string[];
      readonly doubt?: EmbeddingDoubt;
      readonly columnSamples?: readonly ColumnSample[];
    }
  | { readonly ok: false; readonly problem: ReadProblem };

export type ImportResult = DataFileResult | { readonly ok: true; readonly textFile: TextFile };

/** The user's import options. `expectedDigest` is the digest of the data that a saved run needs. */
export interface DataFileOptions extends ParseOptions {
  readonly expectedDigest?: HashText | undefined;
  /** What to read from the file, where the other options leave that open. */
  readonly content?: "texts" | "vectors" | undefined;
}

/** A file that another thread is reading. */
export interface FileReading {
  /** Never rejects: an error resolves to a result with a message. */
  readonly result: Promise<ImportResult>;
  /** Stops reading at once. The result then says that it was stopped. */
  cancel(): void;
}

/** `onProgress` receives values from 0 to 1. */
export type ReadFileInWorker = (
  file: Blob,
  name: string,
  parseOptions: DataFileOptions,
  onProgress: (progress: number) => void,
) => FileReading;

export function unreadableFileResult(name: string, cause: unknown): DataFileResult {
  const message = `${name} cannot be read: ${errorMessage(cause)}`;
  return { ok: false, problem: { message } };
}

export function baseName(path: string): string {
  return path.split(/[/\\]/).at(-1) ?? path;
}
