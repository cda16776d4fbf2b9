// Tests that fault badges and a lesson's answer pins cover no glyph, card, client or each other.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../../../src/base/assert.ts";
import { replicaIds } from "../../../../../../src/base/ids.ts";
import { centreOf, distance, distanceToBox, overlapArea } from "../../../../../../src/view/layout/geometry.ts";
import { computeFullLayout } from "../../../../../../src/view/layout/stage/fullLayout.ts";
import { createReplicaElement } from "../../../../../../src/view/ui/drawing/figures/replicaElement.ts";
import { placePins } from "../../../../../../src/view/ui/teaching/lessons/replicaPins.ts";
import { buildLayoutInput } from "../../../../../support/layoutChecks.ts";

it.each([
  { width: 1040, height: 520, replicas: 3 },
  { width: 887, height: 605, replicas: 5 },
  { width: 390, height: 420, replicas: 3 },
])(
  "badges and pins do not overlap at $width by $height with $replicas replicas",
  ({ width, height, replicas: count }) => {
    const layout = computeFullLayout(
      { width, height },
      { ...buildLayoutInput(count, 3, "plain"), faultyIds: replicaIds(count) },
    );
    const { replicas, clients, sizes } = layout;
    const pins = placePins(
      layout,
      [1, 2].map((replica) => ({ replica, label: "your guess", isCorrect: false })),
    );
    if (width > 600) expect(pins).toHaveLength(2);
    for (const { replica, box } of pins) {
      const [nearest, next] = replicas
        .map((one) => ({ ...one, far: distance(one, centreOf(box)) }))
        .sort((a, b) => a.far - b.far);
      expect(nearest?.replicaId).toBe(replica);
      expect(next?.far).toBeGreaterThan(1.3 * (nearest?.far ?? 0));
    }
    const plates = replicas.map((replica) => {
      const surface = document.createElement("div");
      createReplicaElement(surface, replica.replicaId, () => ({ resize: () => undefined })).applyLayout(replica, sizes);
      const { style } = assertDefined(
        surface.querySelector<HTMLElement>(".stage-fault-space"),
        "the room for the plate",
      );
      const [x = 0, y = 0, across = 0, down = 0] = [style.left, style.top, style.width, style.height].map(
        Number.parseFloat,
      );
      // Positions within a replica's element are relative to its centre.
      return { x: replica.x + x, y: replica.y + y, width: across, height: down };
    });
    const signs = [...plates, ...pins.map(({ box }) => box)];
    const standing = [...replicas.map(({ card }) => card), ...clients.map(({ clientBox }) => clientBox)];
    for (const [at, sign] of signs.entries()) {
      for (const replica of replicas) expect(distanceToBox(replica, sign)).toBeGreaterThan(sizes.outerRadius);
      for (const other of [...signs.slice(at + 1), ...standing]) expect(overlapArea(sign, other)).toBe(0);
    }
  },
);
