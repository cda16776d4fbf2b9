// The ring around the replica to look at leaves its name readable, on every stage on which there is room between the two.
import { expect, it } from "vitest";
import { replicaIds } from "../../../../src/base/ids.ts";
import { distanceToBox } from "../../../../src/view/layout/geometry.ts";
import { wholeLayout } from "../../../../src/view/layout/wholeLayout.ts";
import { lookRadius } from "../../../../src/view/ui/course/CoursePins.tsx";

it.each([
  ["a phone", 390, 386],
  ["a phone over a tall panel", 390, 270],
  ["a laptop while a curve is drawn", 964, 356],
  ["a projector", 964, 516],
  ["a large screen", 1604, 830],
])("ends before every card on %s", (_name, width, height) => {
  for (const replicaCount of [3, 4, 5]) {
    const layout = wholeLayout({ width, height }, { ring: replicaIds(replicaCount), clients: [], groups: [] });
    for (const replica of layout.replicas) {
      const free = distanceToBox(replica, replica.card);
      expect(lookRadius(layout.sizes), `r${replica.replicaId} of ${replicaCount}`).toBeLessThanOrEqual(free + 0.5);
    }
  }
});
