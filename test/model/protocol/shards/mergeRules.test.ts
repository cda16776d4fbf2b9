import { describe, expect, it } from "vitest";
import { logIndex, term } from "../../../../src/base/ids.ts";
import { mergeNeighbours } from "../../../../src/model/protocol/shards/mergeRules.ts";
import { createPicker } from "../../../support/seededPicker.ts";

const version = { term: term(1), logIndex: logIndex(1) };

describe("merging the shards' neighbours", () => {
  it.each(Array.from({ length: 40 }, (_, at) => at + 1))("equals sorting them all, with seed %i", (seed) => {
    const pick = createPicker(seed);
    const parts = Array.from({ length: pick(0, 1, 3, 12) }, (_part, shard) => ({
      shard,
      neighbours: Array.from({ length: pick(0, 2, 5) }, (_item, at) => ({
        id: `${pick("a", "b", "c")}${at}-${shard}`,
        score: pick(-0.5, 0, 0.25, 0.5, 1),
        version,
      })),
    }));
    const sorted = parts
      .flatMap(({ shard, neighbours }) => neighbours.map((neighbour) => ({ ...neighbour, shard })))
      .sort((a, b) => b.score - a.score || (a.id < b.id ? -1 : 1));
    for (const k of [0, 1, 5, 100]) expect(mergeNeighbours(parts, k)).toEqual(sorted.slice(0, k));
  });
});
