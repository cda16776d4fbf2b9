/** File extension helpers, kept separate because the page needs them before it loads the readers. */

/** Extensions of binary formats, for which the separator and encoding options do not apply. */
export const BINARY_EXTENSION = /^(?:np[yz]|[fb]vecs|(?:f|f16|u8|i8)bin|parquet|pq|arrow|feather|ipc)$/;

/** Returns the lower-case extension without its dot, or an empty string. */
export function fileExtension(name: string): string {
  return /\.([^./\\]+)$/.exec(name)?.[1]?.toLowerCase() ?? "";
}

export const TABLE_EXTENSION = /^(?:[cpt]sv|tab)$/;
export const MARKDOWN_EXTENSION = /^(?:md|mdx|markdown)$/;
