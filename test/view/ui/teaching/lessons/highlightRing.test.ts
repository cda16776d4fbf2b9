// Checks that the highlight ring around a replica leaves its label readable.
import { expect, it } from "vitest";
import { replicaIds } from "../../../../../src/base/ids.ts";
import { distanceToBox } from "../../../../../src/view/layout/geometry.ts";
import { computeFullLayout } from "../../../../../src/view/layout/stage/fullLayout.ts";
import { getHighlightRadius } from "../../../../../src/view/ui/teaching/lessons/LessonMarkers.tsx";

it.each([
  ["a phone", 390, 386],
  ["a phone over a tall panel", 390, 270],
  ["a laptop while a curve is drawn", 964, 356],
  ["a projector", 964, 516],
  ["a large screen", 1604, 830],
])("does not overlap any label on %s", (_name, width, height) => {
  for (const replicaCount of [3, 4, 5]) {
    const layout = computeFullLayout({ width, height }, { ring: replicaIds(replicaCount), clients: [], groups: [] });
    for (const replica of layout.replicas) {
      const free = distanceToBox(replica, replica.card);
      expect(getHighlightRadius(layout.sizes), `r${replica.replicaId} of ${replicaCount}`).toBeLessThanOrEqual(
        free + 0.5,
      );
    }
  }
});
