/** Finds space for the caption of each client for which the layout has reserved none. This moves nothing. */
import type { ClientId } from "../../../base/ids.ts";
import { type Box, boxCentredAt, centreOf, clampBetween } from "../geometry.ts";
import { addObstacles, findBestFreeBox } from "./freeSpace.ts";
import type { StageLayout } from "./stageLayout.ts";

const LABEL_SIZES = [
  { width: 108, height: 32 },
  { width: 68, height: 46 },
];
const LABEL_GAP_PX = 3;
/** Below, above and beside the client, as shares of the distance at which the two boxes touch. */
const OFFSETS = [0, 0.5, -0.5].flatMap((shift) => [
  { x: shift, y: 1 },
  // Above the client, its status icon needs space too.
  { x: shift, y: -1.3 },
  { x: 1, y: shift },
  { x: -1, y: shift },
]);

export function withSpareClientLabels(layout: StageLayout): StageLayout {
  let { obstacles } = layout;
  const spareLabels = new Map<ClientId, Box>();
  for (const { clientId, clientBox, label } of layout.clients) {
    if (label !== undefined) continue;
    const centre = centreOf(clientBox);
    const candidates = LABEL_SIZES.flatMap((size) =>
      OFFSETS.map((offset) => {
        const edge = size.width / 2 + LABEL_GAP_PX;
        const x = clampBetween(edge, centre.x + offset.x * (clientBox.width / 2 + edge), layout.size.width - edge);
        return boxCentredAt(
          { x, y: centre.y + offset.y * ((clientBox.height + size.height) / 2 + LABEL_GAP_PX) },
          size,
        );
      }),
    );
    const spareLabel =
      findBestFreeBox(candidates, obstacles) ?? findBestFreeBox(candidates, { ...obstacles, partitionLines: [] });
    obstacles = addObstacles(obstacles, [spareLabel]);
    if (spareLabel !== undefined) spareLabels.set(clientId, spareLabel);
  }
  // Unless an item is followed, these captions appear only on demand.
  return { ...layout, spareLabels, obstacles: layout.sizes.copySpace ? obstacles : layout.obstacles };
}
