// The search table: each replica's ranks, and how wrong results are classified.
import { describe, expect, it } from "vitest";
import { logIndex, type ReplicaId, term } from "../../../../src/base/ids.ts";
import { seconds } from "../../../../src/base/units.ts";
import type { JudgedNeighbour, SearchComparison } from "../../../../src/model/protocol/search/searchComparison.ts";
import {
  buildSearchTable,
  describeHiddenRows,
  findReorderedItems,
  isAnswerWrong,
  rowHasDifference,
  summarizeSearchFaults,
} from "../../../../src/view/store/search/searchTable.ts";
import { r1, r2, r3 } from "../../../support/frameBuilders.ts";

/** An item at the `index`-th entry of term 1. */
function neighbour(id: string, index = 1): JudgedNeighbour {
  const version = { term: term(1), logIndex: logIndex(index) };
  const embedding = { values: new Float32Array([1, 0]), digestLow: 0, digestHigh: 0 };
  const payload = { kind: "product" as const, name: id, description: "", category: "", priceCents: 100 };
  return { id, score: 1, version, item: { id, version, embedding, payload } };
}

interface Parts {
  readonly trueNearest: readonly JudgedNeighbour[];
  readonly answers: readonly (readonly [ReplicaId, readonly JudgedNeighbour[], boolean?])[];
  readonly latestItems?: readonly {
    readonly id: string;
    readonly index?: number;
    readonly deleted?: boolean;
    readonly lost?: boolean;
  }[];
}

function compare({ trueNearest, answers, latestItems = [] }: Parts): SearchComparison {
  const known = trueNearest.map(({ id, version }) => ({ id, version, deleted: false, isLost: false }));
  const named = latestItems.map(({ id, index = 1, deleted = false, lost = false }) => ({
    id,
    version: { term: term(1), logIndex: logIndex(index) },
    deleted,
    isLost: lost,
  }));
  return {
    at: seconds(5),
    k: trueNearest.length,
    trueNearest,
    answers: answers.map(([replicaId, neighbours, alive = true]) => ({
      replicaId,
      alive,
      neighbours,
      vectorCount: 240,
    })),
    latestItems: [...known.filter(({ id }) => !named.some((other) => other.id === id)), ...named],
  };
}

function marks(comparison: SearchComparison, row: number) {
  return buildSearchTable(comparison).rows[row]?.cells.map(({ rank, mark }) => mark ?? rank);
}

describe("the search table", () => {
  it("shows ranks along a row, and full recall where all agree", () => {
    const trueNearest = [neighbour("a"), neighbour("b")];
    const table = buildSearchTable(
      compare({
        trueNearest,
        answers: [
          [r1, trueNearest],
          [r2, trueNearest],
        ],
      }),
    );
    expect(table.rows.map(({ cells }) => cells.map(({ rank }) => rank))).toEqual([
      [1, 1],
      [2, 2],
    ]);
    expect(table.columns.map(({ recall }) => recall)).toEqual([2, 2]);
    expect(table.marks).toEqual([]);
    expect(table.extraRows).toEqual([]);
  });

  it("marks missing and stale items, and counts neither towards recall", () => {
    const trueNearest = [neighbour("a", 5), neighbour("b", 7)];
    const comparison = compare({
      trueNearest,
      answers: [
        [r1, trueNearest],
        [r2, [neighbour("b", 2)]],
      ],
    });
    expect(marks(comparison, 0)).toEqual([1, "missing"]);
    expect(marks(comparison, 1)).toEqual([2, "outdated"]);
    expect(buildSearchTable(comparison).columns[1]).toMatchObject({ recall: 0 });
  });

  it("marks a stored item as skipped, unless deleted items displaced it from a full answer", () => {
    const trueNearest = [neighbour("a", 5), { ...neighbour("b", 7), score: 0.5 }];
    const skipping = (answer: readonly JudgedNeighbour[]) => {
      const comparison = compare({
        trueNearest,
        answers: [[r1, answer]],
        latestItems: [{ id: "gone", index: 9, deleted: true }],
      });
      return { ...comparison, answers: comparison.answers.map((one) => ({ ...one, unanswered: ["b"] })) };
    };
    const skipped = skipping([neighbour("a", 5)]);
    expect(marks(skipped, 1)).toEqual(["skipped"]);
    expect(buildSearchTable(skipped).columns.map(summarizeSearchFaults)).toEqual(["1 missed by the search"]);
    expect(buildSearchTable(skipped).columns[0]).toMatchObject({ recall: 1 });
    const pushed = skipping([neighbour("gone"), neighbour("a", 5)]);
    expect(marks(pushed, 1)).toEqual(["displaced"]);
    expect(buildSearchTable(pushed).columns.map(summarizeSearchFaults)).toEqual(["1 displaced, 1 deleted"]);
    const isLost = (id: string) => id === "b";
    const lost = { ...pushed, latestItems: pushed.latestItems.map((one) => ({ ...one, isLost: isLost(one.id) })) };
    expect(marks(lost, 1), "whoever still holds it has not lost it").toEqual(["displaced"]);
    expect(marks(skipping([neighbour("a", 5), { ...neighbour("gone"), score: 0.1 }]), 1)).toEqual(["skipped"]);
  });

  it("lists a deleted item that is still returned as a ghost", () => {
    const trueNearest = [neighbour("a")];
    const comparison = compare({
      trueNearest,
      answers: [[r1, [neighbour("gone"), neighbour("a")]]],
      latestItems: [{ id: "gone", index: 3, deleted: true }],
    });
    expect(buildSearchTable(comparison).extraRows.map(({ item, cells }) => [item.id, cells[0]?.mark])).toEqual([
      ["gone", "ghost"],
    ]);
  });

  it("does not treat a newer, unacknowledged version as an error", () => {
    const comparison = compare({
      trueNearest: [neighbour("a", 5)],
      answers: [[r1, [neighbour("a", 9), neighbour("new", 9)]]],
    });
    const table = buildSearchTable(comparison);
    expect(marks(comparison, 0)).toEqual(["unconfirmed"]);
    expect(table.columns[0]).toMatchObject({ recall: 1 });
    expect(table.extraRows[0]?.cells[0]).toMatchObject({ rank: 2, mark: "unconfirmed" });
  });

  it("counts an item changed by a newer write towards recall, not as missing", () => {
    const trueNearest = [neighbour("a", 5), neighbour("b", 7)];
    const behind = compare({ trueNearest, answers: [[r1, [neighbour("a", 5)]]] });
    const ahead = { ...behind, answers: behind.answers.map((answer) => ({ ...answer, unconfirmed: ["b"] })) };
    expect(marks(ahead, 1)).toEqual(["unconfirmed"]);
    expect(
      buildSearchTable(ahead).columns.map((column) => [
        column.recall,
        summarizeSearchFaults(column),
        isAnswerWrong(column),
      ]),
    ).toEqual([[2, "1 unacknowledged", false]]);
    expect(
      buildSearchTable(behind).columns.map((column) => [
        column.recall,
        summarizeSearchFaults(column),
        isAnswerWrong(column),
      ]),
    ).toEqual([[1, "1 missing", true]]);
  });

  it("marks a lost write only on replicas that lack it", () => {
    const trueNearest = [neighbour("a", 5)];
    const comparison = compare({
      trueNearest,
      answers: [
        [r1, trueNearest],
        [r2, []],
      ],
      latestItems: [{ id: "a", index: 5, lost: true }],
    });
    expect(marks(comparison, 0)).toEqual([1, "lost"]);
    expect(buildSearchTable(comparison).marks).toEqual(["lost"]);
  });

  it("leaves a dead replica's column empty and without marks", () => {
    const trueNearest = [neighbour("a")];
    const table = buildSearchTable(
      compare({
        trueNearest,
        answers: [
          [r1, [], false],
          [r3, trueNearest],
        ],
      }),
    );
    expect(table.rows[0]?.cells[0]).toEqual({
      replicaId: r1,
      alive: false,
      rank: undefined,
      mark: undefined,
      shift: 0,
      isReordered: false,
    });
    expect(table.columns[0]).toMatchObject({ alive: false });
    expect(table.marks).toEqual([]);
  });

  it("orders unexpected items by their best rank", () => {
    const [a, b, x, y] = [neighbour("a"), neighbour("b"), neighbour("x"), neighbour("y")];
    const comparison = compare({
      trueNearest: [a, b],
      answers: [
        [r1, [a, y]],
        [r2, [x, a]],
      ],
      latestItems: [{ id: "x" }, { id: "y" }],
    });
    expect(buildSearchTable(comparison).extraRows.map(({ item }) => item.id)).toEqual(["x", "y"]);
  });
});

describe("rank differences", () => {
  const trueNearest = [neighbour("a", 5), neighbour("b", 5), neighbour("c", 5), neighbour("d", 5)];
  const cellsOf = (answer: readonly JudgedNeighbour[]) => {
    const table = buildSearchTable(compare({ trueNearest, answers: [[r1, answer]] }));
    return table.rows.map(({ cells }) => [cells[0]?.shift, cells[0]?.isReordered]);
  };

  it("count as shifted, not moved, below a missing item", () => {
    expect(cellsOf(trueNearest.slice(1))).toEqual([
      [0, false],
      [-1, false],
      [-1, false],
      [-1, false],
    ]);
  });

  it("count as shifted below an unexpected item", () => {
    const answer = [neighbour("x", 9), ...trueNearest.slice(0, 3)];
    expect(cellsOf(answer).slice(0, 3)).toEqual([
      [1, false],
      [1, false],
      [1, false],
    ]);
  });

  it("count as moved for a stale version that ranks differently", () => {
    const older = { ...neighbour("a", 2) };
    const moved = cellsOf([...trueNearest.slice(1), older]);
    expect(moved).toEqual([
      [3, true],
      [-1, false],
      [-1, false],
      [-1, false],
    ]);
  });

  it("are attributed to the stale version when two items swap", () => {
    expect([
      ...findReorderedItems([
        { id: "b", trueRank: 2, isTrue: true, isInPlace: false },
        { id: "a", trueRank: 1, isTrue: false, isInPlace: false },
      ]),
    ]).toEqual(["a"]);
    expect([
      ...findReorderedItems([
        { id: "b", trueRank: 2, isTrue: false, isInPlace: false },
        { id: "a", trueRank: 1, isTrue: true, isInPlace: false },
      ]),
    ]).toEqual(["b"]);
  });

  it("never mark an item at its true rank as moved", () => {
    // a is missing, so b is second as it should be: c has passed it.
    const order = compare({
      trueNearest,
      answers: [
        [r1, trueNearest],
        [r2, [neighbour("c", 5), neighbour("b", 5)]],
      ],
    });
    const moved = buildSearchTable(order).rows.map(({ cells }) => cells[1]?.isReordered);
    expect(moved).toEqual([false, false, true, false]);
  });

  it("mark nothing as moved if the relative order is correct", () => {
    for (let left = 0; left < 16; left += 1) {
      const placed = trueNearest.flatMap(({ id }, at) =>
        (left >> at) & 1 ? [] : [{ id, trueRank: at + 1, isTrue: true, isInPlace: false }],
      );
      expect([...findReorderedItems(placed)]).toEqual([]);
    }
  });

  it("are summarized per replica, and a mere shift is not a difference", () => {
    const table = buildSearchTable(
      compare({
        trueNearest,
        answers: [
          [r1, trueNearest],
          [r2, [neighbour("gone"), neighbour("c", 5), neighbour("d", 1)]],
          [r3, [], false],
        ],
        latestItems: [{ id: "gone", index: 3, deleted: true }],
      }),
    );
    expect(table.columns.map(summarizeSearchFaults)).toEqual([
      "correct",
      "2 missing, 1 stale version, 1 deleted",
      "down",
    ]);
    expect(table.rows.map(rowHasDifference)).toEqual([true, true, false, true]);
    expect(table.hasShifted).toBe(true);
  });

  it("are accompanied by a sentence about the hidden rows", () => {
    expect(describeHiddenRows(5, 3)).toBe("5 rows are not shown: the running replicas agree on them.");
    expect(describeHiddenRows(1, 3)).toBe("1 row is not shown: the running replicas agree on it.");
    expect(describeHiddenRows(2, 1)).toBe("2 rows are not shown: the only running replica is correct about them.");
    expect(describeHiddenRows(4, 0)).toBe("4 rows are not shown: no replica is running.");
  });
});
