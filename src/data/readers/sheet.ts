/** Defines `Sheet`, the format-independent table that readers produce, and the types of column detection. */

import type { CellKind } from "./cellValues.ts";
import type { Packing } from "./packedVectors.ts";
import type { IdSource, TableBuilder } from "./tableBuilder.ts";
import type { VectorReadOptions } from "./vectorTable.ts";

/** How many leading rows column detection examines. */
export const SAMPLE_ROWS = 100;

/** A field of JSON or an array of an archive. */
export interface SheetField {
  /** The names on the path from a row to the field. */
  readonly names: readonly string[];
  /**
   * Where the field lives: in the row, in an enclosing record, in a parallel list or in a key. Only row fields can hold
   * the vector.
   */
  readonly origin: "row" | "around" | "beside" | "key";
}

/** Receives the rows of a sheet. */
export interface RowSink {
  readonly table: Pick<TableBuilder, "rows" | "skipsNextRow" | "leaveOut">;
  readonly readOptions: VectorReadOptions;
  /** The columns whose cells `addRow` needs. */
  readonly neededColumns: readonly number[];
  readonly id: number | undefined;
  /** The count of numbers in the first vector; 0 when texts are read. */
  readonly dimension: number;
  /** Takes the cells of the next row, by column. `progress` is the part of the file that has been read, from 0 to 1. */
  addRow(cells: readonly unknown[], progress: number, line?: number): void;
  /** Counts empty lines from `line` on. They get no row numbers. */
  skipLines?(line: number, count: number): void;
}

export interface Sheet {
  /** The names that lead to this table, in a file that may have several. */
  readonly path?: readonly string[];
  readonly header: readonly string[] | undefined;
  readonly width: number;
  /** The cells of the first rows. */
  readonly sample: readonly (readonly unknown[])[];
  /** The cells of the first column, from more rows than `sample` has. */
  readonly firstCells?: readonly unknown[];
  /** Set for formats with named, unordered fields. */
  readonly fields?: readonly SheetField[];
  /** The format's own id column. If it merely numbers the rows (`isRowNumber`), any other id column is preferred. */
  readonly keys?:
    | { readonly column: number; readonly isRowNumber: boolean; readonly maxRepeatShare: number }
    | undefined;
  /**
   * "typed": columns have declared types. "matrix": every list is a vector. "record": a single object rather than a
   * list of rows. "columns": columnar JSON.
   */
  readonly form?: "typed" | "matrix" | "record" | "columns" | undefined;
  /** Set if the rows were collected from the groups of a JSON file: the paths of their lists, such as "topics.faqs.". */
  readonly groupPaths?: readonly string[] | undefined;
  /** Set if the rows are the sections of a document. Markdown's rows have only their visible text. */
  readonly documentFormat?: "markdown" | "plain";
  /** The estimated number of rows, for which memory is reserved. */
  readonly rowCount?: number;
  /** Reads a number in a text, if the table has a notation of its own. */
  readonly numberOf?: ((cell: string) => number | undefined) | undefined;
  /** Passes every row to `taker`, and returns notes for the user. */
  feed(taker: RowSink): readonly string[] | Promise<readonly string[]>;
}

/** A column of a sheet with its first cells. `rank` is the evidence in its name that it holds vectors. */
export interface SheetColumn {
  readonly index: number;
  readonly name: string | undefined;
  readonly cells: readonly unknown[];
  readonly rank: number;
  readonly kind: CellKind;
  readonly packing?: Packing | undefined;
}

export interface SheetSurvey {
  readonly sheet: Sheet;
  readonly columns: readonly SheetColumn[];
}

/** The meaning of the columns. The vector is in one column of lists, or in several columns with one number each. */
export interface ColumnDecision {
  readonly sheet: Sheet;
  readonly vector: readonly SheetColumn[];
  readonly id?: SheetColumn | undefined;
  /** The limit on duplicate ids. Undefined if the user named the column. */
  readonly idSource?: IdSource | undefined;
  /** The first of these columns with a text gives the text of a row. */
  readonly texts: readonly SheetColumn[];
  /** True if the text of a row consists of all of `texts` instead. */
  readonly joinsTexts?: boolean;
  readonly textOf: (cell: unknown) => string | undefined;
  readonly notes: readonly string[];
}
