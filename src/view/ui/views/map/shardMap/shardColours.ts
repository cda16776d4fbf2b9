/** Shard colours for the shard map, separate from the term colours used elsewhere. */

/** Each is dark enough for a white letter, and light enough for a line on the dark theme. */
const COLOURS = ["#2f6fde", "#c2408a", "#8a7500", "#8a55cc", "#18864a", "#0b8096"] as const;

/** The colour of a letter on the colour of its shard. */
export const SHARD_TEXT_COLOUR = "#ffffff";

/** The colour of a shard. After six shards the colours repeat, and only the letters differ. */
export function shardColour(shard: number): string {
  return COLOURS[shard % COLOURS.length] ?? COLOURS[0];
}
