// Shared by the tests that need a cluster in distant regions.

import { clientIds, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import type { RegionRoundTrip } from "../../../../src/model/protocol/network/roundTrips.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";

export const stages = [
  { name: "1920x1080", width: 1604, height: 830 },
  { name: "1440x900", width: 1124, height: 696 },
  { name: "1280x720", width: 964, height: 516 },
  { name: "a phone", width: 390, height: 386 },
];

/** The replica count of each region, and the round trip between each pair in milliseconds. */
export interface RegionSetup {
  readonly counts: readonly number[];
  readonly trips: readonly number[];
}

export function castOf(
  { counts, trips }: RegionSetup,
  clientCount = 3,
): StageInput & { readonly regionRoundTrips: readonly RegionRoundTrip[] } {
  const replicaCount = counts.reduce((sum, count) => sum + count, 0);
  const ids = replicaIds(replicaCount);
  const regions = counts.map((count, at) => {
    const start = counts.slice(0, at).reduce((sum, before) => sum + before, 0);
    return { name: `Region ${at + 1}`, replicas: ids.slice(start, start + count) };
  });
  const pairs = counts.flatMap((_, at) => counts.slice(at + 1).map((_count, next) => [at, at + 1 + next] as const));
  const regionRoundTrips = pairs.map(
    (between, at): RegionRoundTrip => ({ between, roundTrip: millis(trips[at] ?? 100) }),
  );
  const clients = clientIds(clientCount).map((clientId, at) => ({
    clientId,
    homeReplica: replicaId((at % replicaCount) + 1),
  }));
  return { ring: ids, clients, groups: [], scope: "plain", hasLog: true, regions, regionRoundTrips };
}

export const measured: readonly (readonly [string, RegionSetup])[] = [
  ["one in each of three", { counts: [1, 1, 1], trips: [70.5, 236, 187] }],
  ["two, two and one", { counts: [2, 2, 1], trips: [70.5, 236, 187] }],
  ["two and one", { counts: [2, 1], trips: [70.5] }],
  ["three and two", { counts: [3, 2], trips: [30] }],
];
