/** The options, results, size limits and errors shared by all vector file readers. */
import type { ParseOptions, RowSample } from "../../model/protocol/dataset.ts";
import type { ColumnSample } from "../texts/recognition.ts";

/** Maximum number of rows in a loaded file. */
export const MAX_ROWS = 50_000;
export const MAX_DIMENSION = 4_096;
/** Limit on rows times dimension in a file of vectors. A browser tab holds each value several times. */
export const MAX_TOTAL_VALUES = MAX_ROWS * 384;

/** The vectors of a file, in its order. */
export interface VectorTable {
  /** Ids from the file, or row numbers from 0 if it has no ids. They are distinct, except in a file of queries. */
  readonly ids: readonly string[];
  /** All vectors one after the other, each scaled to unit length. */
  readonly vectors: Float32Array;
  /** Length of each vector in the file, before scaling. */
  readonly norms: Float64Array;
  readonly dimension: number;
  /** Text of each row; empty if the row has no text. */
  readonly texts: readonly string[];
}

export interface ReadProblem {
  /** One sentence that names the row (from 1) or the byte (from 0). */
  readonly message: string;
  /** Describes the chosen id, text and vector columns, if they were chosen before the error. */
  readonly columnSummary?: string;
  /** Columns to offer when the user has to say which holds the vectors. */
  readonly columns?: readonly string[];
  /** Possible samples, if the file has more rows than can be loaded. */
  readonly samples?: readonly RowSample[];
  /** True if the file can be read without the rows that hold NaN, infinite or missing numbers. */
  readonly canLeaveOut?: boolean;
  /** True if the user needs to specify the text encoding. */
  readonly wantsEncoding?: boolean;
  /** The part of the requested text columns that is none of `columns`. */
  readonly unknownTextColumn?: string;
  /** Set if the file was refused as vectors, but has texts that could be embedded. */
  readonly hasTexts?: true;
}

/** A warning that the numbers that were read as vectors do not look like an embedding. */
export interface EmbeddingDoubt {
  readonly message: string;
  /** The value of `textColumn` that embeds the file's texts instead; undefined if it has no column of texts. */
  readonly textColumn: string | undefined;
}

export interface ReadTable {
  readonly table: VectorTable;
  /** One line on the columns with the ids, texts and vectors; undefined if the format leaves no choice. */
  readonly columnSummary?: string | undefined;
  /** All column or field names, so that the user can override the choice. */
  readonly columns?: readonly string[] | undefined;
  /** Sentences about guesses and rows that were omitted, for the preview or standard error. */
  readonly notes?: readonly string[] | undefined;
  readonly doubt?: EmbeddingDoubt;
  /** The columns from which the vectors may have been computed, unless the user has chosen one. */
  readonly columnSamples?: readonly ColumnSample[] | undefined;
}

/** Either a complete table or a problem. A file is never read in part. */
export type ReadResult<Content = ReadTable> =
  ({ readonly ok: true } & Content) | { readonly ok: false; readonly problem: ReadProblem };

export interface VectorReadOptions extends ParseOptions {
  /** True for a file of queries: their ids are not needed, and may repeat. */
  readonly queries?: boolean | undefined;
  /** The dimension that the rows must have. */
  readonly dimension?: number | undefined;
  /** Read by the rules of this earlier model version, to open a run saved with it. 3 also covers versions 1 and 2. */
  readonly model?: 3 | 4 | 5 | 6 | undefined;
  /** Function that is called with the share of the file that has been read, from 0 to 1. */
  readonly onProgress?: ((progress: number) => void) | undefined;
}

/** Error for a file that cannot be read as vectors. `readVectors` turns it into a result. */
export class VectorFileError extends Error {
  readonly problem: ReadProblem;

  constructor(problem: ReadProblem) {
    super(problem.message);
    this.problem = problem;
  }
}

export function rejectFile(message: string, details: Omit<ReadProblem, "message"> = {}): never {
  throw new VectorFileError({ message, ...details });
}

export function formatReadProblem({ message, columnSummary }: ReadProblem): string {
  return columnSummary === undefined ? message : `${message} ${columnSummary}`;
}

/** The first line of an error's message, for use inside a sentence. */
export function firstErrorLine(error: unknown): string {
  return error instanceof Error ? (error.message.split("\n")[0] ?? "") : "it cannot be read";
}

/** The place of a row in a message: its number from 1, and its line if that has another number. */
export function formatRowLocation(row: number, line = row): string {
  return line === row ? `Row ${row}` : `Row ${row} (line ${line})`;
}

/** A count with its noun: "1 number", "2 numbers". */
export function formatCountedNoun(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/** An ordinal number: "2nd", "5th", "21st". */
export function ordinal(value: number): string {
  const isTeen = Math.floor(value / 10) % 10 === 1;
  return `${value}${isTeen ? "th" : (["th", "st", "nd", "rd"][value % 10] ?? "th")}`;
}

/** True if the sample has the row with this number, from 0. */
export function isInSample(row: number, sample: RowSample = { every: 1 }): boolean {
  return "first" in sample ? row < sample.first : row % sample.every === 0;
}

export function describeSample(sample: RowSample, takenRows: number, rows: number): string {
  const selectionText = "first" in sample ? "the first ones" : `every ${ordinal(sample.every)}, from the first on`;
  return `${formatCountedNoun(takenRows, "row")} of ${rows} were taken: ${selectionText}.`;
}

/** The note on `count` omitted rows. `firstLocation` is the location of the first one. */
export function describeSkippedRows(reason: string, count: number, firstLocation: string): string {
  return count === 1
    ? `1 row ${reason} is left out: ${firstLocation.toLowerCase()}.`
    : `${count} rows ${reason} are left out; the first is ${firstLocation.toLowerCase()}.`;
}

/** Maximum number of vectors with `dimension` numbers that can be loaded together. */
export function rowsThatFit(dimension: number): number {
  return Math.min(MAX_ROWS, Math.floor(MAX_TOTAL_VALUES / Math.max(1, dimension)));
}

/** Refuses a file with more rows than can be loaded, and offers samples that are small enough. Texts have dimension 0. */
export function rejectTooManyRows(rows: number, dimension: number): never {
  const fits = rowsThatFit(dimension);
  const message =
    dimension === 0
      ? `The file has ${rows.toLocaleString("en-US")} rows: at most ${fits.toLocaleString("en-US")} can be loaded.`
      : `The file has ${rows} rows of ${formatCountedNoun(dimension, "number")}: at most ${fits} such rows can be loaded.`;
  rejectFile(message, {
    samples: [{ first: fits }, { every: Math.ceil(rows / fits) }],
  });
}

/** Rejects a declared size that is empty or too large. Excess rows are allowed if the user chose a sample. */
export function checkSize(
  rows: number,
  dimension: number,
  { sample }: VectorReadOptions,
  location = formatRowLocation(1),
): void {
  if (rows === 0) rejectFile("The file has no rows.");
  if (dimension > MAX_DIMENSION)
    rejectFile(`${location} has ${dimension} numbers: at most ${MAX_DIMENSION} can be loaded.`);
  if (sample === undefined && rows > rowsThatFit(dimension)) rejectTooManyRows(rows, dimension);
}
