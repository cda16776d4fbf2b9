/** Example queries for the first search. After changing them, run `test/generate/wordVectors/writePrecomputed.ts`. */
import type { BuiltInDataset } from "../../model/protocol/dataset.ts";

export const SUGGESTED_QUERIES: Readonly<Record<BuiltInDataset, readonly string[]>> = {
  products: ["waterproof trail running shoe", "warm jacket for rain", "sharp kitchen knife"],
  colours: ["tomato", "rebeccapurple", "#88aa99"],
};
