// Tests that the distances between regions are labelled, grow with latency, and are hidden by nothing.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import type { LinkOverride } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import { centreOf, inflateBox, segmentIntersectsBox, segmentsOf } from "../../../../src/view/layout/geometry.ts";
import { distantRegionGaps } from "../../../../src/view/layout/network/latencySteps.ts";
import { labelBox } from "../../../../src/view/layout/network/linkLabels.ts";
import { linkPathLength } from "../../../../src/view/layout/network/linkPaths.ts";
import type { StageLayout } from "../../../../src/view/layout/stage/stageLayout.ts";
import { findLayoutOverlaps, layOutStage, withPartition } from "../../../support/layoutChecks.ts";
import { castOf, measured, stages } from "./regionHelpers.ts";

describe.each(stages)("regions on $name", (stage) => {
  it.each(measured)("%s: each pair of regions has one label, and nothing overlaps", (_name, cast) => {
    const layout = layOutStage(stage, castOf(cast));
    expect(layout.links.filter(({ showsRegionRoundTrip }) => showsRegionRoundTrip)).toHaveLength(cast.trips.length);
    expect([layout.clients.length, findLayoutOverlaps(layout)]).toEqual([3, []]);
    expect(layout.sizes.rows.vectors).toBeGreaterThan(0);
  });

  it.each(measured)("%s: a partition between regions crosses only inter-region links", (_name, cast) => {
    const whole = castOf(cast);
    const groups = (whole.regions ?? []).map(({ replicas }) => [...replicas]);
    // `partitionFraction` is where messages are shown being dropped.
    for (const { from, to, path, regionRoundTrip } of layOutStage(stage, { ...whole, clients: [], groups }).links)
      expect(path.partitionFraction !== undefined, `r${from} to r${to}`).toBe(regionRoundTrip !== undefined);
  });

  it.each([[[70, 236, 187]], [[236, 70, 187]], [[236, 187, 70]]])("draws the nearest regions nearest: %j", (trips) => {
    const links = layOutStage(stage, castOf({ counts: [1, 1, 1], trips }, 0)).links;
    const [shortest] = links.toSorted((a, b) => linkPathLength(a.path) - linkPathLength(b.path));
    expect(shortest?.regionRoundTrip).toBe(millis(70));
  });
});

it.each([
  { width: 1124, height: 696 },
  { width: 964, height: 516 },
])("keeps a distance label clear of the partition line at $width x $height", (size) => {
  const cast = castOf({ counts: [2, 2], trips: [71] }, 4);
  const layout = layOutStage(size, withPartition(cast, [cast.ring.slice(0, 2)]));
  const link = assertDefined(
    layout.links.find(({ showsRegionRoundTrip }) => showsRegionRoundTrip),
    "the distance",
  );
  const walls = assertDefined(layout.partitionBoundary, "a wall").lines.flatMap(segmentsOf);
  expect(walls.filter((wall) => segmentIntersectsBox(wall, inflateBox(labelBox(link.labelCentre), 4)))).toEqual([]);
});

describe("the distance between regions", () => {
  it("is labelled only where regions are further apart than their own replicas", () => {
    const { network } = defaultRun(1);
    const regions = castOf({ counts: [2, 1], trips: [0] }).regions ?? [];
    expect(distantRegionGaps(network, regions)).toEqual([]);
    const near = { ...network.quality, latency: { kind: "constant", value: millis(1) } } as const;
    const overrides: readonly LinkOverride[] = [
      { from: replicaId(1), to: replicaId(2), quality: near },
      { from: replicaId(2), to: replicaId(1), quality: near },
    ];
    expect(distantRegionGaps({ ...network, overrides }, regions)).toEqual([{ between: [0, 1], roundTrip: millis(25) }]);
  });
});

it.each([
  { width: 854, height: 568 },
  { width: 1124, height: 696 },
])("moves no replica or client when an item is followed: $width", (size) => {
  const input = { ...castOf({ counts: [1, 1, 1], trips: [70.5, 236, 187] }), scope: "plain" } as const;
  const listPlaces = ({ replicas, clients }: StageLayout) => [
    ...replicas.map(({ x, y }) => ({ x, y })),
    ...clients.map(({ box }) => centreOf(box)),
  ];
  const following = layOutStage(size, { ...input, isFollowing: true });
  expect(following.sizes.rows.copy).toBeGreaterThan(0);
  expect(findLayoutOverlaps(following)).toEqual([]);
  expect(listPlaces(following)).toEqual(listPlaces(layOutStage(size, input)));
});
