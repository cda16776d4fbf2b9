// The plain picture over the window of a shop: every server has room, in every cluster and every form of the window.
import { expect, it } from "vitest";
import { clientIds, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { answerWay } from "../../../src/view/layout/answerWay.ts";
import { distance, segmentMeetsBox } from "../../../src/view/layout/geometry.ts";
import { wholeLayout } from "../../../src/view/layout/wholeLayout.ts";

const SIZES = [
  ["a laptop's", 770, 431],
  ["a low laptop's", 660, 256],
  ["a projector's", 1036, 178],
  ["beside a list", 590, 236],
  ["a phone's", 390, 132],
] as const;

it.each(SIZES)("keeps servers apart on %s stage, with an arrow from each", (_, width, height) => {
  for (const count of [1, 2, 3, 5, 9]) {
    const clients = clientIds(Math.min(3, count)).map((clientId, at) => ({ clientId, home: replicaId(at + 1) }));
    const layout = wholeLayout({ width, height }, { ring: replicaIds(count), clients, groups: [], scope: "window" });
    const { replicas, sizes } = layout;
    expect(replicas).toHaveLength(count);
    for (const [at, one] of replicas.entries()) {
      expect(one.y - sizes.reach, `${count} servers`).toBeGreaterThanOrEqual(0);
      expect(one.y + sizes.reach, `${count} servers`).toBeLessThanOrEqual(height);
      for (const other of replicas.slice(at + 1))
        expect(distance(one, other), `${count} servers`).toBeGreaterThanOrEqual(2 * sizes.disc);
    }
    for (const id of replicaIds(count)) expect(answerWay(layout, id, false)).toBeDefined();
  }
});

it("has no wall through the words beside the arrow", () => {
  const clients = clientIds(2).map((clientId, at) => ({ clientId, home: replicaId(at + 1) }));
  let labels = 0;
  for (const width of [640, 853, 960, 1280]) {
    const cast = { ring: replicaIds(3), clients, groups: [[replicaId(3)]], scope: "window" } as const;
    const layout = wholeLayout({ width, height: 160 }, cast);
    for (const id of cast.ring) {
      const label = answerWay(layout, id, false)?.label;
      if (label === undefined) continue;
      labels += 1;
      const box = { x: label.anchor === "start" ? label.x : label.x - 100, y: label.y - 12, width: 100, height: 16 };
      expect(layout.taken.walls.filter((wall) => segmentMeetsBox(wall, box))).toEqual([]);
    }
  }
  expect(labels).toBeGreaterThan(0);
});

it("has a wall without a tag, because the panel below heals", () => {
  const groups = [[replicaId(1)]];
  for (const [, width, height] of SIZES) {
    const { wall, tag } = wholeLayout({ width, height }, { ring: replicaIds(3), clients: [], groups, scope: "window" });
    expect(wall).toBeDefined();
    expect(tag).toBeUndefined();
  }
});
