/** The endings of file names, in a file of their own: the page uses them before it loads the readers. */

/** Matches the usual endings of formats that are no text. Their files have no separator and no encoding to choose. */
export const BINARY_ENDING = /^(?:np[yz]|[fb]vecs|(?:f|f16|u8|i8)bin|parquet|pq|arrow|feather|ipc)$/;

/** The ending of a file name, in lower case and without the dot; empty if the name has no ending. */
export function endingOf(name: string): string {
  return /\.([^./\\]+)$/.exec(name)?.[1]?.toLowerCase() ?? "";
}
