/**
 * Example queries for the first search. After a change, `test/generate/words/writeFinished.ts` makes their embeddings
 * again.
 */
import type { BuiltInDataset } from "../model/protocol/dataset.ts";

export const SUGGESTIONS: Readonly<Record<BuiltInDataset, readonly string[]>> = {
  products: ["waterproof trail running shoe", "warm jacket for rain", "sharp kitchen knife"],
  colours: ["tomato", "rebeccapurple", "#88aa99"],
};
