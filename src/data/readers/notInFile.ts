/**
 * Replaces the Parquet and Arrow readers in the single-file build, where they reject every file with an explanation.
 */
import type * as arrow from "./arrow.ts";
import type * as parquet from "./parquet.ts";
import { rejectFile } from "./vectorTable.ts";

const unavailableReader = (format: string) => (): never =>
  rejectFile(
    `The single-file version cannot read ${format}. Use the hosted version, or save the vectors as .npy, .csv or .jsonl.`,
  );

export const parquetSheet: typeof parquet.parquetSheet = unavailableReader("Parquet");
export const arrowSheet: typeof arrow.arrowSheet = unavailableReader("Arrow");
