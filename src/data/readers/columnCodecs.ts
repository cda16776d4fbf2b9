/** Zstandard, LZ4 and Brotli, which compress columns in Parquet and Arrow files. */
import { decompress } from "fzstd";
// Avoid the package's index. Loading it allocates a WebAssembly memory, which throws in a tab that has too many.
import { decompressBrotli } from "hyparquet-compressors/src/brotli.js";
import { decompressLz4 } from "hyparquet-compressors/src/lz4.js";
import { decompressBlock, decompressFrame } from "lz4js";

export type Decompressor = (compressed: Uint8Array, length: number) => Uint8Array;

export const zstandard: Decompressor = (compressed, length) => decompress(compressed, new Uint8Array(length));

/** Unpacks a single LZ4 block without a header, as current Parquet files have it. */
export const lz4Block: Decompressor = (compressed, length) => {
  const decompressed = new Uint8Array(length);
  return expectLength(decompressed, decompressBlock(compressed, decompressed, 0, compressed.length, 0));
};

/** Unpacks LZ4 with its frame header, as Arrow files have it. */
export const lz4Frame: Decompressor = (compressed, length) => {
  const decompressed = new Uint8Array(length);
  return expectLength(decompressed, decompressFrame(compressed, decompressed));
};

export const brotli: Decompressor = decompressBrotli;

/** Unpacks the LZ4 of older Parquet files, which programs wrote with different headers. */
export const lz4OfOldParquet: Decompressor = decompressLz4;

function expectLength(decompressed: Uint8Array, length: number): Uint8Array {
  if (length !== decompressed.length)
    throw new Error(`LZ4 data expands to ${length} bytes, not ${decompressed.length}`);
  return decompressed;
}
