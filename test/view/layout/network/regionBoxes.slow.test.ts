// Tests the regions' boxes, their titles and the grouping of their replicas on the ring.
import { describe, expect, it } from "vitest";
import { clientIds, type ReplicaId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import type { Region } from "../../../../src/model/protocol/config/config.ts";
import { encloses, overlapArea, segmentsCross, segmentsOf } from "../../../../src/view/layout/geometry.ts";
import { orderByRegion } from "../../../../src/view/layout/network/regionBoxes.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import type { StageLayout } from "../../../../src/view/layout/stage/stageLayout.ts";
import { layOutStage } from "../../../support/layoutChecks.ts";

const stages = [
  { name: "1440x900", width: 1124, height: 696 },
  { name: "1024x768", width: 1024, height: 564 },
  { name: "a phone", width: 390, height: 340 },
];

function region(name: string, ...ids: readonly number[]): Region {
  return { name, replicas: ids.map(replicaId) };
}

const casts: readonly (readonly [string, number, readonly Region[]])[] = [
  ["three and two", 5, [region("east", 1, 2, 3), region("west", 4, 5)]],
  ["two, two and one", 5, [region("a", 1, 4), region("b", 2, 5), region("c", 3)]],
  ["interleaved", 7, [region("odd", 1, 3, 5, 7), region("even", 2, 4, 6)]],
  ["three threes", 9, [region("north", 1, 2, 3), region("south", 4, 5, 6), region("island", 7, 8, 9)]],
  ["one of three", 3, [region("far away", 3)]],
];

function castOf(count: number, regions: readonly Region[], groups: StageInput["groups"] = []): StageInput {
  const homes = replicaIds(count);
  const clients = clientIds(Math.min(count, 5)).map((clientId, at) => ({
    clientId,
    homeReplica: homes[at % count] ?? replicaId(1),
  }));
  return { ring: orderByRegion(homes, regions), clients, groups, regions, scope: "all", hasLog: true };
}

function placeOf(layout: StageLayout, id: ReplicaId) {
  const place = layout.replicas.find((replica) => replica.replicaId === id);
  if (place === undefined) throw new Error(`r${id} is not on the stage`);
  return place;
}

describe.each(stages)("regions on $name", (stage) => {
  it.each(casts)("%s: each box holds its title, replicas and clients, and nothing else", (_name, count, regions) => {
    const layout = layOutStage(stage, castOf(count, regions));
    expect(layout.regions.map(({ name }) => name)).toEqual(regions.map(({ name }) => name));
    for (const { name, box, label, replicas } of layout.regions) {
      expect(encloses({ x: 0, y: 0, ...stage }, box) && encloses(box, label), name).toBe(true);
      expect(layout.regions.filter((other) => overlapArea(box, other.box) > 0)).toHaveLength(1);
      for (const id of replicaIds(count)) {
        const place = placeOf(layout, id);
        const isOwn = replicas.includes(id);
        const clients =
          layout.clientPlaces !== "beside" ? [] : layout.clients.filter(({ anchorReplica }) => anchorReplica === id);
        for (const part of [place.box, ...clients.map(({ box }) => box)]) {
          expect(isOwn ? encloses(box, part) : overlapArea(box, part) === 0, `${name}, r${id}`).toBe(true);
          expect(overlapArea(label, part), `${name}, r${id}`).toBe(0);
        }
      }
    }
  });

  it("changes nothing for a cluster without regions", () => {
    const bare = { ...castOf(5, []), regions: [] };
    const { regions: _, ...without } = castOf(5, []);
    expect(layOutStage(stage, bare).replicas).toEqual(layOutStage(stage, without).replicas);
    expect(layOutStage(stage, without).regions).toEqual([]);
  });
});

describe("on a wide stage", () => {
  const stage = { width: 1124, height: 696 };

  it("groups a region's replicas, so that a partition by region is a single line", () => {
    const regions = [region("odd", 1, 3, 5), region("even", 2, 4)];
    const groups = regions.map(({ replicas }) => [...replicas]);
    const layout = layOutStage(stage, { ...castOf(5, regions, groups), clients: [] });
    expect(layout.partitionBoundary?.marks).toEqual([]);
    const walls = (layout.partitionBoundary?.lines ?? []).flatMap(segmentsOf);
    for (const a of layout.replicas) {
      for (const b of layout.replicas.filter(({ replicaId: id }) => id > a.replicaId)) {
        const together = regions.some(
          ({ replicas }) => replicas.includes(a.replicaId) && replicas.includes(b.replicaId),
        );
        if (together) expect(walls.some((wall) => segmentsCross(wall, { a, b }))).toBe(false);
      }
    }
  });
});

describe("the order around the ring", () => {
  it("follows the ids if regions are already contiguous", () => {
    expect(orderByRegion(replicaIds(5), [region("east", 1, 2, 3), region("west", 4, 5)])).toEqual(replicaIds(5));
  });

  it("makes a region's replicas adjacent and omits none", () => {
    expect(orderByRegion(replicaIds(6), [region("a", 1, 4), region("b", 2, 6)])).toEqual(
      [1, 4, 2, 6, 3, 5].map(replicaId),
    );
  });
});
