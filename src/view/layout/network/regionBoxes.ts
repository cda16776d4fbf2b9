/** The titled frame around each region's replicas and their clients. */

import type { ReplicaId } from "../../../base/ids.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import { type Box, boundsOf, cornersOf, inflateBox } from "../geometry.ts";
import type { ClientLayout, ReplicaLayout } from "../stage/clientSlots.ts";

export interface RegionBox extends Region {
  readonly box: Box;
  /** The space for the title, at the top of `box`. A longer name is truncated. */
  readonly label: Box;
}

/** A title is a touch target, and stands above the region's figures. */
export const REGION_FRAME = { padding: 5, titleHeight: 26 };
/** Fits a name such as "Frankfurt", which a region of plain boxes would otherwise truncate. */
const MIN_FRAME_WIDTH = 68;

/** The order of replicas around the ring: by id, but with the replicas of each region next to each other. */
export function orderByRegion(ids: readonly ReplicaId[], regions: readonly Region[]): readonly ReplicaId[] {
  const listRegion = (id: ReplicaId) => regions.find(({ replicas }) => replicas.includes(id))?.replicas ?? [id];
  return [...new Set(ids.flatMap((id) => listRegion(id).toSorted((a, b) => a - b)))];
}

export function frameRegions(
  regions: readonly Region[],
  replicas: readonly ReplicaLayout[],
  clients: readonly ClientLayout[],
): readonly RegionBox[] {
  const { padding, titleHeight } = REGION_FRAME;
  return regions.map((region) => {
    const figures = [
      ...replicas.filter(({ replicaId }) => region.replicas.includes(replicaId)),
      ...clients.filter(({ anchorReplica }) => region.replicas.includes(anchorReplica)),
    ];
    const content = inflateBox(boundsOf(figures.flatMap(({ box }) => cornersOf(box))), padding);
    const width = Math.max(MIN_FRAME_WIDTH, content.width);
    const [x, y] = [content.x - (width - content.width) / 2, content.y - titleHeight];
    return {
      ...region,
      box: { x, y, width, height: content.height + titleHeight },
      label: { x: x + 2, y: y + 2, width: width - 4, height: titleHeight - 2 },
    };
  });
}
