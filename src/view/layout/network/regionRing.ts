/** Keeps the replicas of each region together on the ring, where no map of the regions fits. */
import type { ReplicaId } from "../../../base/ids.ts";
import type { Region } from "../../../model/protocol/config/config.ts";
import { type Box, boundsOf, type Point } from "../geometry.ts";

/** The order of replicas around the ring: by id, but with the replicas of each region next to each other. */
export function ringOrder(ids: readonly ReplicaId[], regions: readonly Region[]): readonly ReplicaId[] {
  const orderedIds = new Set<ReplicaId>();
  for (const id of ids) {
    const region = regions.find(({ replicas }) => replicas.includes(id));
    for (const member of region?.replicas.toSorted((a, b) => a - b) ?? [id])
      if (ids.includes(member)) orderedIds.add(member);
  }
  return [...orderedIds];
}

/** Fills `area` with a ring that has an empty place between regions, for their boxes. The largest is on the left. */
export function placeRegionsOnRing(
  area: Box,
  ring: readonly ReplicaId[],
  regions: readonly Region[],
): readonly Point[] {
  const homes = ring.map((id) => regions.find(({ replicas }) => replicas.includes(id)));
  let total = 0;
  const slots = homes.map((region, index) => {
    total += region === homes.at(index - 1) ? 1 : 2;
    return total;
  });
  const maxRegionSize = Math.max(...regions.map(({ replicas }) => replicas.length));
  const middle =
    (slots.find((_, index) => homes[index]?.replicas.length === maxRegionSize) ?? 0) + (maxRegionSize - 1) / 2;
  const points = slots.map((slot) => {
    const angle = (2 * Math.PI * (slot - middle)) / total;
    return { x: -Math.cos(angle), y: Math.sin(angle) };
  });
  const bounds = boundsOf(points);
  return points.map(({ x, y }) => ({
    x: Math.round(area.x + (area.width * (x - bounds.x)) / bounds.width),
    y: Math.round(area.y + (area.height * (y - bounds.y)) / bounds.height),
  }));
}
