// Incrementally maintained top-k lists equal a fresh search after any puts and deletes, including ties.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { logIndex, term } from "../../../../src/base/ids.ts";
import { nextFraction, type RngState, randomIntBelow, rngStream, StreamKind } from "../../../../src/base/rng.ts";
import { ChangeLog } from "../../../../src/model/observers/replication/itemChangeLog.ts";
import { FixedQueries, IncrementalTopK } from "../../../../src/model/observers/search/incrementalTopK.ts";
import type { Embedding, Item } from "../../../../src/model/protocol/item.ts";
import { createEmbedding, unitVector } from "../../../../src/model/vector/embedding.ts";
import { findNearest } from "../../../../src/model/vector/exactSearch.ts";
import { caseCount } from "../../../support/cases.ts";

const DIMENSION = 5;
const K = 6;

function randomEmbedding(rng: RngState): Embedding {
  return createEmbedding(unitVector(Float32Array.from({ length: DIMENSION }, () => nextFraction(rng) - 0.5)));
}

/** Items with random embeddings, and a log of their changes. */
class RandomItemSet {
  readonly items = new Map<string, Item>();
  readonly log = new ChangeLog();
  readonly rng: RngState;
  readonly embeddings: readonly Embedding[];
  #count = 0;

  constructor(seed: number) {
    this.rng = rngStream(seed, StreamKind.faults);
    // There are fewer embeddings than items, so ties are frequent.
    this.embeddings = Array.from({ length: 90 }, () => randomEmbedding(this.rng));
  }

  put(id: string): void {
    this.#count += 1;
    const embedding = assertDefined(this.embeddings[randomIntBelow(this.rng, this.embeddings.length)], "an embedding");
    const version = { term: term(1), logIndex: logIndex(this.#count) };
    this.#set(id, { id, embedding, payload: { kind: "colour", name: id, hex: "#808080" }, version });
  }

  delete(id: string): void {
    this.#set(id, undefined);
  }

  #set(id: string, item: Item | undefined): void {
    this.log.record(id, this.items.get(id), item);
    if (item === undefined) this.items.delete(id);
    else this.items.set(id, item);
  }
}

function expectLists(lists: IncrementalTopK, queries: readonly Embedding[], items: ReadonlyMap<string, Item>): void {
  for (const [query, embedding] of queries.entries()) {
    const found = findNearest({}, () => items.values(), embedding, K).map(({ item }) => item);
    expect(lists.nearest(query).slice(0, K)).toEqual(found);
  }
}

describe("incremental top-k lists", () => {
  it.each([1, 2, 3, 4, 5].slice(0, caseCount(5, 1)))("match a fresh search after every change, seed %i", (seed) => {
    const shop = new RandomItemSet(seed);
    const queries = Array.from({ length: 7 }, () => randomEmbedding(shop.rng));
    for (let at = 0; at < 150; at += 1) shop.put(`i-${at}`);
    const lists = new IncrementalTopK(new FixedQueries(queries), K, shop.items.values());
    let known = shop.log.count;
    for (let round = 0; round < 300; round += 1) {
      // Long runs of deletes use up the lists' spare entries.
      const deletes = round % 100 > 40 ? 80 : 20;
      for (let change = randomIntBelow(shop.rng, 6); change >= 0; change -= 1) {
        const id = `i-${randomIntBelow(shop.rng, 180)}`;
        if (randomIntBelow(shop.rng, 100) < deletes) shop.delete(id);
        else shop.put(id);
      }
      lists.applyChanges(assertDefined(shop.log.changesSince(known), "changes"), () => shop.items.values());
      known = shop.log.count;
      expectLists(lists, queries, shop.items);
    }
    for (const id of [...shop.items.keys()]) shop.delete(id);
    lists.applyChanges(assertDefined(shop.log.changesSince(known), "changes"), () => shop.items.values());
    expectLists(lists, queries, shop.items);
  });

  it("say which queries may find others than before", () => {
    const shop = new RandomItemSet(9);
    const queries = Array.from({ length: 7 }, () => randomEmbedding(shop.rng));
    for (let at = 0; at < 150; at += 1) shop.put(`i-${at}`);
    const lists = new IncrementalTopK(new FixedQueries(queries), K, shop.items.values());
    const before = queries.map((_, query) => lists.nearest(query).slice(0, K));
    lists.markClean();
    const known = shop.log.count;
    shop.put("i-170");
    shop.delete(assertDefined(before[2]?.[0], "the nearest").id);
    lists.applyChanges(assertDefined(shop.log.changesSince(known), "changes"), () => shop.items.values());
    expect(lists.isDirty[2]).toBe(1);
    expect([...lists.isDirty]).toContain(0);
    for (const [query, was] of before.entries()) {
      if (lists.isDirty[query] === 0) expect(lists.nearest(query).slice(0, K)).toEqual(was);
    }
  });
});

describe("a log of changes", () => {
  it("returns recent changes, or undefined to a reader that is too far behind", () => {
    const shop = new RandomItemSet(3);
    shop.put("a");
    expect(shop.log.changesSince(0)?.map(({ id }) => id)).toEqual(["a"]);
    for (let at = 0; at < 5_000; at += 1) shop.put(`i-${at}`);
    expect(shop.log.changesSince(0)).toBeUndefined();
    expect(shop.log.changesSince(5_000)?.map(({ id }) => id)).toEqual(["i-4999"]);
    shop.delete("nothing there");
    // Deleting an absent item is still logged, because item states depend on it.
    expect(shop.log.changesSince(5_001)).toEqual([{ id: "nothing there", before: undefined, after: undefined }]);
  });
});
