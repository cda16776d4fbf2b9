/** Types for reading a person's file of vectors in another thread. */
import type { HashText } from "../base/hash.ts";
import { errorWords } from "../base/wording.ts";
import type { FileChoices } from "../model/protocol/dataset.ts";
import type { LoadedTable } from "./loaded.ts";
import type { ReadProblem } from "./readers/table.ts";

/**
 * The vectors of a file, or the problem. `norms` are their lengths in the file, before they were scaled to 1. `columns`
 * are the names of the columns, from which a person can choose others.
 */
export type DataFileResult =
  | {
      readonly ok: true;
      readonly table: LoadedTable;
      readonly norms: Float64Array;
      /** One line on the columns that hold the ids, texts and vectors. */
      readonly taken?: string;
      readonly columns?: readonly string[];
      /** Sentences on guesses about the file, and on parts that were left out. */
      readonly notes?: readonly string[];
    }
  | { readonly ok: false; readonly problem: ReadProblem };

/** A person's choices about a file. `wanted` is the digest of the data that an existing run needs. */
export interface WantedChoices extends FileChoices {
  readonly wanted?: HashText | undefined;
}

/** A file that another thread is reading. */
export interface FileReading {
  /** The result. The promise never rejects; an error becomes a sentence. */
  readonly result: Promise<DataFileResult>;
  /** Stops reading at once. The result then says that it was stopped. */
  cancel(): void;
}

/** Reads a person's file in a thread of its own. `onProgress` receives the share that is done, from 0 to 1. */
export type ReadElsewhere = (
  file: Blob,
  name: string,
  choices: WantedChoices,
  onProgress: (share: number) => void,
) => FileReading;

/** The result for a file that could not be read, with a sentence about the reason `why`. */
export function unreadable(name: string, why: unknown): DataFileResult {
  const message = `${name} cannot be read: ${errorWords(why)}`;
  return { ok: false, problem: { message } };
}

export function baseName(path: string): string {
  return path.split(/[/\\]/).at(-1) ?? path;
}
