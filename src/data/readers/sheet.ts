/** A table as every format hands it to the rules, and the rules' decision on its columns. */
import type { IdSource, TableBuilder } from "./builder.ts";
import type { Packing } from "./packed.ts";
import type { ReadChoices } from "./table.ts";
import type { CellKind } from "./vectors.ts";

/** Number of first rows from which the meaning of the columns is found. */
export const SAMPLE_ROWS = 100;

/** A field of JSON or an array of an archive. */
export interface SheetField {
  /** The names on the path from a row to the field. */
  readonly names: readonly string[];
  /** Only a field of the row itself can hold its vector: not one of a record around it, a list beside it, or a key. */
  readonly place: "row" | "around" | "beside" | "key";
}

/** Takes the rows of a sheet. */
export interface RowTaker {
  readonly table: TableBuilder;
  readonly choices: ReadChoices;
  /** The columns whose cells `take` needs. */
  readonly wanted: readonly number[];
  readonly id: number | undefined;
  /** The count of numbers in the first vector. */
  readonly dimension: number;
  /** Takes the cells of the next row, by column. `share` is the part of the file that has been read, from 0 to 1. */
  take(cells: readonly unknown[], share: number, line?: number): void;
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
  /** The columns as fields, whose order has no meaning. */
  readonly fields?: readonly SheetField[];
  /** The column of ids that the format has. If it only counts the rows, any other column of ids comes before it. */
  readonly keys?: { readonly column: number; readonly counts: boolean; readonly mostRepeats: number } | undefined;
  /**
   * "typed": the format gives each column a type. "matrix": all its lists are vectors. "record": it has no rows.
   * "columns": JSON holds it column by column.
   */
  readonly form?: "typed" | "matrix" | "record" | "columns" | undefined;
  /** The estimated number of rows, for which memory is reserved. */
  readonly rows?: number;
  /** Reads a number in a text, if the table has a notation of its own. */
  readonly numberOf?: ((cell: string) => number | undefined) | undefined;
  /** Hands all rows to `taker`, and returns notes for the person. */
  feed(taker: RowTaker): readonly string[] | Promise<readonly string[]>;
}

/** A column of a sheet with its first cells. `rank` is the evidence in its name that it holds vectors. */
export interface SheetColumn {
  readonly at: number;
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
  /** The limit of repeated ids; undefined if a person named the column. */
  readonly idSource?: IdSource | undefined;
  /** The first of these columns with a text gives the text of a row. */
  readonly texts: readonly SheetColumn[];
  readonly textOf: (cell: unknown) => string | undefined;
  readonly notes: readonly string[];
}
