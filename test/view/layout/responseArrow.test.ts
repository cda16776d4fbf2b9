// Tests the small stage next to a client's results window, and the arrow from the answering replica.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, clientIds, type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { computeFullLayout } from "../../../src/view/layout/fullLayout.ts";
import {
  distance,
  distanceToBox,
  inflateBox,
  segmentIntersectsBox,
  segmentsCross,
} from "../../../src/view/layout/geometry.ts";
import { labelBox } from "../../../src/view/layout/linkLabels.ts";
import { layoutResponseArrow } from "../../../src/view/layout/responseArrow.ts";
import type { StageLayout } from "../../../src/view/layout/stageLayout.ts";
import type { StageSize } from "../../../src/view/layout/stageSizes.ts";
import { buildLayoutInput } from "../../support/layoutChecks.ts";

const SIZES = [
  ["a laptop's", 770, 431],
  ["a low laptop's", 660, 256],
  ["a projector's", 1036, 178],
  ["beside a list", 590, 236],
  ["a phone's", 390, 132],
] as const;

it.each(SIZES)("keeps replicas apart on %s stage, with an arrow from each", (_, width, height) => {
  for (const count of [1, 2, 3, 5, 9]) {
    const clients = clientIds(Math.min(3, count)).map((id, at) => ({ clientId: id, home: replicaId(at + 1) }));
    const layout = computeFullLayout(
      { width, height },
      { ring: replicaIds(count), clients, groups: [], scope: "window" },
    );
    const { replicas, sizes } = layout;
    expect(replicas).toHaveLength(count);
    for (const [at, one] of replicas.entries()) {
      expect(one.y - sizes.reach, `${count} servers`).toBeGreaterThanOrEqual(0);
      expect(one.y + sizes.reach, `${count} servers`).toBeLessThanOrEqual(height);
      for (const other of replicas.slice(at + 1))
        expect(distance(one, other), `${count} servers`).toBeGreaterThanOrEqual(2 * sizes.disc);
    }
    for (const id of replicaIds(count)) expect(layoutResponseArrow(layout, id, false)).toBeDefined();
  }
});

it("keeps the arrow's label clear of a partition line", () => {
  const clients = clientIds(2).map((id, at) => ({ clientId: id, home: replicaId(at + 1) }));
  let labels = 0;
  for (const width of [640, 853, 960, 1280]) {
    const cast = { ring: replicaIds(3), clients, groups: [[replicaId(3)]], scope: "window" } as const;
    const layout = computeFullLayout({ width, height: 160 }, cast);
    for (const id of cast.ring) {
      const label = layoutResponseArrow(layout, id, false)?.label;
      if (label === undefined) continue;
      labels += 1;
      const box = { x: label.anchor === "start" ? label.x : label.x - 100, y: label.y - 12, width: 100, height: 16 };
      expect(layout.taken.walls.filter((wall) => segmentIntersectsBox(wall, box))).toEqual([]);
    }
  }
  expect(labels).toBeGreaterThan(0);
});

describe("the response arrow", () => {
  const ring = replicaIds(3);
  const clients = clientIds(3).map((id, at) => ({ clientId: id, home: replicaId(at + 1) }));
  const sizes = [
    { width: 684, height: 251 },
    { width: 770, height: 431 },
    { width: 1_030, height: 440 },
  ];
  const layouts = sizes.flatMap((size) =>
    [[], [[replicaId(1), clientId(1)]]].map((groups) =>
      computeFullLayout(size, { ring, clients, groups, scope: "window" }),
    ),
  );
  const arrows = layouts.flatMap((layout) =>
    ring.map((id) => {
      const { line, label } = present(layoutResponseArrow(layout, id, false), "an arrow");
      const [ax = 0, ay = 0, bx = 0, by = 0] = line.slice(1).split(/[ L]/).map(Number);
      const words = label && {
        x: label.x - (label.anchor === "end" ? 100 : 0),
        y: label.y - 14,
        width: 100,
        height: 16,
      };
      return { layout, id, words, shaft: { a: { x: ax, y: ay }, b: { x: bx, y: by } } };
    }),
  );

  it("has its label beside it, away from other replicas", () => {
    const named = arrows.flatMap(({ words, ...arrow }) => (words === undefined ? [] : { words, ...arrow }));
    expect(named.length).toBeGreaterThan(arrows.length / 2);
    for (const { layout, id, words, shaft } of named) {
      const others = layout.replicas.filter((one) => one.replicaId !== id);
      expect(others.filter((one) => distanceToBox(one, words) < layout.sizes.reach + 20)).toEqual([]);
      expect(segmentIntersectsBox(shaft, inflateBox(words, 3))).toBe(false);
    }
  });

  it("crosses no rate label when it runs straight down", () => {
    for (const { layout, shaft } of arrows.filter(({ shaft: { a, b } }) => Math.abs(a.x - b.x) < 1)) {
      const rates = layout.links.filter(({ hasRateRoom }) => hasRateRoom);
      expect(rates.length).toBeGreaterThan(0);
      expect(rates.filter(({ labelAt }) => segmentIntersectsBox(shaft, labelBox(labelAt)))).toEqual([]);
    }
  });
});

it("omits the partition tag, because the panel below has a heal button", () => {
  const groups = [[replicaId(1)]];
  for (const [, width, height] of SIZES) {
    const { wall, tag } = computeFullLayout(
      { width, height },
      { ring: replicaIds(3), clients: [], groups, scope: "window" },
    );
    expect(wall).toBeDefined();
    expect(tag).toBeUndefined();
  }
});

describe("across a partition", () => {
  const isolate = (count: number, id: ReplicaId, size: StageSize): StageLayout => {
    const cast = buildLayoutInput(count, 3, "window");
    // The window replaces the isolated replica's client.
    const clients = cast.clients.filter(({ home }) => home !== id);
    return computeFullLayout(size, { ...cast, clients, groups: [[id]] });
  };

  it.each(SIZES)("never passes through the line on %s stage", (_, width, height) => {
    for (const count of [3, 5, 9]) {
      const layout = isolate(count, replicaId(1), { width, height });
      for (const id of replicaIds(count)) {
        const line = layoutResponseArrow(layout, id, false)?.line ?? "";
        const [ax = 0, ay = 0, bx = 0, by = 0] = line.slice(1).split(/[ L]/).map(Number);
        const shaft = { a: { x: ax, y: ay }, b: { x: bx, y: by } };
        expect(layout.taken.walls.filter((wall) => segmentsCross(wall, shaft))).toEqual([]);
      }
    }
  });

  it.each([false, true])("ends at a customer on the isolated replica's side (window at the side: %s)", (isBeside) => {
    for (const size of [
      { width: 684, height: 251 },
      { width: 770, height: 431 },
    ]) {
      const arrow = layoutResponseArrow(isolate(3, replicaId(1), size), replicaId(1), isBeside);
      expect(arrow?.customer?.hasWords).toBe(true);
    }
  });
});
