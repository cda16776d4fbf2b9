/** Types for single modules of hyparquet-compressors, which declares types only for its index. */
declare module "hyparquet-compressors/src/brotli.js" {
  export { decompressBrotli } from "hyparquet-compressors";
}

declare module "hyparquet-compressors/src/lz4.js" {
  export { decompressLz4 } from "hyparquet-compressors";
}
