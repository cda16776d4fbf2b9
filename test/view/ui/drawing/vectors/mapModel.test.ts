// Tests incremental updates of the embedding map's items, positions and states.
import { describe, expect, it } from "vitest";
import { ZERO } from "../../../../../src/base/units.ts";
import { embedColour } from "../../../../../src/data/datasets/colours.ts";
import {
  ACKNOWLEDGED_ITEM_STATES,
  type AcknowledgedItemState,
  type Holdings,
  REPLICA_ITEM_STATES,
  type ReplicaItemState,
} from "../../../../../src/model/protocol/replication/replicaContents.ts";
import { MapModel } from "../../../../../src/view/ui/drawing/vectors/mapModel.ts";
import { sampledRows } from "../../../../../src/view/ui/drawing/vectors/runPca.ts";
import { describeItemState, describeReplicaGaps } from "../../../../../src/view/ui/views/map/itemStateText.ts";
import { listVisibleItems } from "../../../../../src/view/ui/views/map/visibleItems.ts";
import { computePlaneSync } from "../../../../support/computePlaneSync.ts";
import { r1, r2 } from "../../../../support/frameBuilders.ts";

interface UpdateSpec {
  readonly epoch?: number;
  readonly size: number;
  /** New vectors, by item index. */
  readonly news?: Readonly<Record<number, readonly number[]>>;
  readonly truth: readonly AcknowledgedItemState[];
  readonly first: readonly ReplicaItemState[];
  readonly second: readonly ReplicaItemState[];
}

function makeUpdate({ epoch = 1, size, news = {}, truth, first, second }: UpdateSpec): Holdings {
  const positions = Object.keys(news).map(Number);
  const bytes = (standings: readonly ReplicaItemState[]) =>
    Uint8Array.from(standings, (one) => REPLICA_ITEM_STATES.indexOf(one));
  return {
    at: ZERO,
    cursor: { epoch, revision: 1 },
    size,
    updates: {
      positions: Uint32Array.from(positions),
      ids: positions.map((position) => `item-${position}`),
      payloads: positions.map((position) => ({ kind: "row" as const, name: `Item ${position}`, text: "" })),
      embeddings: Float32Array.from(positions.flatMap((position) => news[position] ?? [])),
      dimension: 2,
      areReembedded: [],
    },
    acknowledgedStates: Uint8Array.from(truth, (one) => ACKNOWLEDGED_ITEM_STATES.indexOf(one)),
    replicas: [
      { replicaId: r1, alive: true, itemStates: bytes(first) },
      { replicaId: r2, alive: true, itemStates: bytes(second) },
    ],
  };
}

const three = {
  size: 3,
  news: { 0: [1, 0], 1: [0, 1], 2: [-1, 0] },
  truth: ["true", "lost", "deleted"],
  first: ["held", "held", "absent"],
  second: ["missing", "lost", "lost"],
} as const;

describe("MapModel", () => {
  it.each([false, true])("draws two models' items in separate spaces while both exist (stacked: %s)", (isStacked) => {
    const model = new MapModel(false);
    const first = makeUpdate({ ...three, truth: ["true", "true", "true"] });
    const reembed = (...areReembedded: boolean[]) =>
      model.update({ ...first, updates: { ...first.updates, areReembedded } });
    model.update(first);
    const spots = [0, 0, 1, 1, 2, 0];
    model.arrange(
      (id) => [spots[2 * Number(id.at(-1))] ?? 0, spots[2 * Number(id.at(-1)) + 1] ?? 0],
      Float64Array.from(spots),
    );
    model.stackSpaces(isStacked);
    reembed(false, true, false);
    const isIn = (name: "firstModel" | "secondModel") =>
      [0, 1, 2].map((position) => {
        const { left = 0, right = 0, top = 0, bottom = 0 } = model.spaces?.[name] ?? {};
        const [x = 0, y = 0] = model.coordinates.slice(2 * position);
        return left < x && x < right && top < y && y < bottom;
      });
    expect([isIn("firstModel"), isIn("secondModel")]).toEqual([
      [true, false, true],
      [false, true, false],
    ]);
    expect(model.itemsByModel).toEqual([2, 1]);
    reembed(true, true, true);
    expect(model.spaces).toBeUndefined();
    expect([...model.coordinates.slice(0, 6)]).toEqual(spots);
  });

  it("colours the items of the second embedding model, as long as they have such an embedding", () => {
    const model = new MapModel(false);
    const first = makeUpdate(three);
    const filled = () => [0, 1, 2].map((position) => model.pointsOf("all").fillOf?.(position) !== undefined);
    model.update({ ...first, updates: { ...first.updates, areReembedded: [false, true, false] } });
    expect(filled()).toEqual([false, true, false]);
    model.update(first);
    expect(filled()).toEqual([false, false, false]);
  });

  it("counts the items of each state, and shows the worst state for all replicas", () => {
    const model = new MapModel(false);
    model.update(makeUpdate(three));
    expect([0, 1, 2].map((position) => model.itemStateAt(r2, position))).toEqual(["missing", "lost", "lost"]);
    expect(model.countOf(r2, "lost")).toBe(2);
    expect([0, 1, 2].map((position) => model.itemStateAt("all", position))).toEqual(["missing", "lost", "lost"]);
  });

  it("positions items once it has a projection, including items added later", () => {
    const model = new MapModel(false);
    model.update(makeUpdate(three));
    expect(model.isLaidOut).toBe(false);
    expect(model.coordinatesOf(Float32Array.of(1, 0))).toBeUndefined();
    model.layOut(computePlaneSync(model.rows, 2));
    const placed = (position: number) => [model.coordinates[2 * position], model.coordinates[2 * position + 1]];
    expect(placed(0)).toEqual(model.coordinatesOf(Float32Array.of(1, 0)));
    model.update(
      makeUpdate({
        ...three,
        size: 4,
        news: { 3: [0, -1] },
        truth: [...three.truth, "true"],
        first: [...three.first, "held"],
        second: [...three.second, "onItsWay"],
      }),
    );
    expect(placed(3)).toEqual(model.coordinatesOf(Float32Array.of(0, -1)));
    expect(model.indexById.get("item-3")).toBe(3);
    expect(model.rowOf(0)).toEqual(Float32Array.of(1, 0));
  });

  it("applies an arrangement, places new items between their neighbours, and rotates all together", () => {
    const model = new MapModel(false);
    model.update(makeUpdate({ ...three, news: { 0: [1, 0], 1: [0, 1], 2: [0.9, 0.1] } }));
    const spots: Readonly<Record<string, readonly [number, number]>> = { "item-0": [4, 4], "item-1": [-9, 2] };
    model.arrange((id) => spots[id], Float64Array.of(4, 4, -9, 2));
    expect(model.isArranged).toBe(true);
    const placed = (position: number) => [
      model.coordinates[2 * position] ?? 0,
      model.coordinates[2 * position + 1] ?? 0,
    ];
    expect(placed(0)).toEqual([4, 4]);
    // The new item lies on the line between its two neighbours.
    const [x = 0, y = 0] = placed(2);
    expect((y - 2) / (x + 9)).toBeCloseTo(2 / 13, 6);
    model.rotateTo({ cosine: 0, sine: 1, mirror: 1 });
    expect(placed(0)).toEqual([-4, 4]);
    expect(placed(2)).toEqual(model.coordinatesOf(model.rowOf(2)));
    expect(model.extent).toEqual({ left: -4, right: -2, top: -9, bottom: 4 });
  });

  it("changes only the cache keys of the affected maps", () => {
    const model = new MapModel(false);
    model.update(makeUpdate(three));
    model.layOut(computePlaneSync(model.rows, 2));
    const keys = () => [model.keyOf(r1), model.keyOf(r2), model.keyOf("all")] as const;
    const [version, before] = [model.version, keys()];
    model.update(makeUpdate({ ...three, news: {} }));
    expect(model.version).toBe(version);
    expect(keys()).toEqual(before);
    model.update(makeUpdate({ ...three, news: {}, second: ["held", "outdated", "ghost"] }));
    expect(model.version).toBe(version + 1);
    const after = keys();
    expect(after[0]).toBe(before[0]);
    expect(after[1]).not.toBe(before[1]);
    expect(after[2]).not.toBe(before[2]);
  });

  it("resets for a new run", () => {
    const model = new MapModel(false);
    model.update(makeUpdate(three));
    model.layOut(computePlaneSync(model.rows, 2));
    model.update(
      makeUpdate({ epoch: 2, size: 1, news: { 0: [0, 1] }, truth: ["true"], first: ["held"], second: ["held"] }),
    );
    expect(model.isLaidOut).toBe(false);
    expect([...model.indexById]).toEqual([["item-0", 0]]);
  });

  it("has different cache keys for different runs with equal revision counts", () => {
    const [one, other] = [new MapModel(false), new MapModel(false)];
    for (const [model, epoch] of [
      [one, 1],
      [other, 2],
    ] as const) {
      model.update(makeUpdate({ ...three, epoch }));
      model.layOut(computePlaneSync(model.rows, 2));
    }
    expect(one.keyOf(r1)).not.toBe(other.keyOf(r1));
    expect(one.keyOf("all")).not.toBe(other.keyOf("all"));
  });

  it("positions colours by hue and lightness, with greys in their own column", () => {
    const model = new MapModel(true);
    const place = (name: string) => {
      const embedded = embedColour(name);
      if (!embedded.ok) throw new Error(embedded.message);
      model.dimension = embedded.vector.length;
      return model.coordinatesOf(embedded.vector) ?? [Number.NaN, Number.NaN];
    };
    expect(place("white")[1]).toBeLessThan(place("black")[1]);
    expect(place("gray")[0]).toBe(place("silver")[0]);
    expect(place("gray")[0]).toBeLessThan(0);
    const [red, green, blue] = [place("red")[0], place("lime")[0], place("blue")[0]];
    expect(red).toBeLessThan(green);
    expect(green).toBeLessThan(blue);
  });
});

describe("a hovered item", () => {
  it("describes its state on each replica", () => {
    const model = new MapModel(false);
    model.update(makeUpdate({ ...three, first: ["held", "held", "held"], second: ["held", "missing", "onItsWay"] }));
    expect([0, 1, 2].map((position) => describeItemState(model, "all", position))).toEqual([
      "",
      "has not reached r2 yet",
      "has yet to be applied on r2",
    ]);
    expect([0, 1, 2].map((position) => describeItemState(model, r1, position))).toEqual(["", "", ""]);
    expect([r1, r2].map((replicaId) => describeReplicaGaps(model, { replicaId, alive: true }))).toEqual([
      "none stale",
      "2 stale",
    ]);
    expect(describeReplicaGaps(model, { replicaId: r2, alive: false })).toBe("no map");
  });
});

describe("visible items", () => {
  it("include every item that a replica has or should have, without a limit", () => {
    const model = new MapModel(false);
    const size = 300;
    const held = Array.from({ length: size }, (): ReplicaItemState => "held");
    model.update(
      makeUpdate({
        size,
        news: Object.fromEntries(held.map((_, at) => [at, [at % 2, 1]])),
        truth: held.map(() => "true" as const),
        first: held,
        second: held,
      }),
    );
    for (let at = 0; at < size; at += 1) model.coordinates.set([at, 5], 2 * at);
    const fit = { scaleX: 1, scaleY: 1, shiftX: 0, shiftY: 0 };
    expect(listVisibleItems(model, fit, model.itemStatesOf("all"), 1_000, 10)).toHaveLength(300);
    expect(listVisibleItems(model, { ...fit, shiftX: -100 }, model.itemStatesOf("all"), 50, 10)).toEqual(
      Array.from({ length: 51 }, (_, at) => 100 + at),
    );
    expect(listVisibleItems(model, fit, model.itemStatesOf("all"), 1_000, 4)).toEqual([]);
  });
});

describe("the PCA sample", () => {
  it("copies all vectors, or every nth of a large set", () => {
    const few = Float32Array.of(1, 2, 3, 4);
    expect(sampledRows(few, 2)).toEqual(few);
    expect(sampledRows(few, 2)).not.toBe(few);
    const many = Float32Array.from({ length: 40_000 }, (_, at) => at);
    const kept = sampledRows(many, 2);
    expect(kept.length / 2).toBeLessThanOrEqual(8_000);
    expect([...kept.subarray(0, 4)]).toEqual([0, 1, 6, 7]);
  });
});
