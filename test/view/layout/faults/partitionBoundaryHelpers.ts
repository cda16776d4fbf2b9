// Shared by partitionBoundary.test.ts and partitionBoundary.slow.test.ts.

import { replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import type { RegionRoundTrip } from "../../../../src/model/protocol/network/roundTrips.ts";
import { orderByRegion } from "../../../../src/view/layout/network/regionBoxes.ts";
import { buildLayoutInput } from "../../../support/layoutChecks.ts";

export const DESK = { width: 998, height: 754 };

export const sidesOf = (...sides: readonly (readonly number[])[]) => sides.map((side) => side.map(replicaId));

const NAMES = ["Virginia", "Singapore", "São Paulo"];
const GAPS: readonly RegionRoundTrip[] = [
  { between: [0, 1], roundTrip: millis(70) },
  { between: [0, 2], roundTrip: millis(236) },
  { between: [1, 2], roundTrip: millis(187) },
];

export function spreadOverRegions(count: number, regionCount: number) {
  const ids = replicaIds(count);
  const regions = NAMES.slice(0, regionCount).map((name, at) => ({
    name,
    replicas: ids.filter((_, slot) => slot % regionCount === at),
  }));
  return {
    ...buildLayoutInput(count, 3, "plain"),
    ring: orderByRegion(ids, regions),
    regions,
    regionRoundTrips: GAPS.filter(({ between }) => between[1] < regionCount),
  };
}
