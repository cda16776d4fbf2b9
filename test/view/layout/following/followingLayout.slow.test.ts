// Tests that the followed item's labels fit on the stage, including the labels of messages that have only just left.
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { findLabelTrack, placeOnTrack } from "../../../../src/view/layout/following/messageLabelPlacement.ts";
import { type Box, centreOf, distance, overlapArea } from "../../../../src/view/layout/geometry.ts";
import { isBoxFree } from "../../../../src/view/layout/stage/freeSpace.ts";
import { buildLayoutInput, findLayoutOverlaps, layOutStage } from "../../../support/layoutChecks.ts";

const DESK = { width: 860, height: 540 };
const PHONE = { width: 390, height: 335 };
/** The arrow adds 14 units. */
const LABEL = { width: 50, height: 20 };

it.each([
  [3, DESK],
  [5, DESK],
  [9, DESK],
  [3, PHONE],
  [5, PHONE],
])("fits %i replicas, their clients and a broadcast in %o", (count, size) => {
  for (const hasLog of [true, false]) {
    const layout = layOutStage(size, { ...buildLayoutInput(count, 3, "plain"), hasLog, isFollowing: true });
    expect(findLayoutOverlaps(layout)).toEqual([]);
    expect([layout.clients.length, layout.sizes.hasClientCaption]).toEqual([3, true]);
    for (const progress of [0, 0.5, 1]) {
      const placed: Box[] = [];
      for (const receiver of layout.replicas.slice(1)) {
        const path = assertDefined(layout.pathBetween(replicaId(1), receiver.replicaId), "a link");
        const box = assertDefined(
          placeOnTrack(findLabelTrack(layout, path, LABEL, 1, layout.obstacles), progress, placed),
          "a place",
        );
        expect(isBoxFree(box, layout.obstacles)).toBe(true);
        expect(placed.filter((other) => overlapArea(box, other) > 0)).toEqual([]);
        placed.push(box);
      }
    }
  }
});

it("moves a label steadily towards its receiver", () => {
  const layout = layOutStage(DESK, {
    ...buildLayoutInput(3, 3, "plain"),
    isFollowing: true,
  });
  const path = assertDefined(layout.pathBetween(replicaId(1), replicaId(2)), "a link");
  const track = findLabelTrack(layout, path, LABEL, 1, layout.obstacles);
  const measureRest = (progress: number): number =>
    distance(centreOf(assertDefined(placeOnTrack(track, progress, []), "a place")), path.b);
  for (const progress of [0, 0.25, 0.5, 0.75])
    expect(measureRest(progress + 0.25)).toBeLessThan(measureRest(progress) - 10);
});
