/** Replaces the readers that the page in one file lacks. They refuse every file of their format. */
import { refuse } from "./table.ts";

const leftOut = (format: string) => (): never =>
  refuse(
    `The page in one file cannot read ${format}. The page from a server can; or save the vectors as .npy, .csv or .jsonl.`,
  );

export const parquetSheet = leftOut("Parquet");
export const arrowSheet = leftOut("Arrow");
