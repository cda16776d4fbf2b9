// Tests that a partition line crosses every blocked link, touches nothing else and moves no replica.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { type ReplicaId, replicaIds } from "../../../../src/base/ids.ts";
import { randomIntBelow, rngStream } from "../../../../src/base/rng.ts";
import { partitionGroupIndex } from "../../../../src/view/layout/faults/partitionGroups.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import { caseCount } from "../../../support/cases.ts";
import {
  buildLayoutInput,
  findLayoutOverlaps,
  findWrongPartitionCrossings,
  layOutStage,
  TEST_STAGE_SIZES,
  withPartition,
} from "../../../support/layoutChecks.ts";
import { DESK, sidesOf, spreadOverRegions } from "./partitionBoundaryHelpers.ts";

it("the link checker detects both missed and wrongly crossed links", () => {
  const cast = buildLayoutInput(3, 0);
  const layout = layOutStage(DESK, withPartition(cast, sidesOf([1])));
  expect(findWrongPartitionCrossings(layout, withPartition(cast, sidesOf([2])))).toEqual([
    "1-3 is cut",
    "2-3 is left whole",
  ]);
});

describe("more than two sides", () => {
  it("include an implicit group of unlisted replicas", () => {
    const layout = layOutStage(DESK, { ...buildLayoutInput(3, 0), groups: sidesOf([2]) });
    expect(layout.links.map(({ path }) => path.partitionFraction !== undefined)).toEqual([true, false, true]);
  });
});

it("interleaved groups get a short mark on every blocked link", () => {
  const { partitionBoundary } = layOutStage(DESK, {
    ...buildLayoutInput(5, 0),
    groups: sidesOf([1, 3], [2, 4, 5]),
  });
  expect([partitionBoundary?.lines.length, partitionBoundary?.marks.length]).toEqual([0, 6]);
  expect(partitionBoundary?.label).toBeDefined();
});

describe("a client that a partition separates from its home", () => {
  it("gets a partition tag even in a column, where its link is hidden", () => {
    const cast = buildLayoutInput(3, 12);
    expect(
      layOutStage(DESK, { ...cast, groups: [cast.clients.slice(0, 1).map(({ clientId }) => clientId)] })
        .partitionBoundary?.label,
    ).toBeDefined();
  });

  it("stays put, with a mark on its link, if no replica is on its side", () => {
    const { partitionBoundary, clients } = layOutStage(DESK, {
      ...buildLayoutInput(3, 1),
      groups: [replicaIds(3)],
    });
    expect([clients[0]?.anchorReplica, partitionBoundary?.lines.length, partitionBoundary?.marks.length]).toEqual([
      1, 0, 1,
    ]);
  });
});

/** A random cluster, possibly with regions and a partition. */
function anyCast(rng: ReturnType<typeof rngStream>, count: number): StageInput {
  const cast = spreadOverRegions(count, Math.min(count, [0, 2, 3][randomIntBelow(rng, 3)] ?? 0));
  const mixed: readonly ReplicaId[] = replicaIds(count).filter(() => randomIntBelow(rng, 2) === 0);
  const casts = [
    cast,
    withPartition(cast, [mixed]),
    { ...cast, groups: [mixed] },
    withPartition(
      cast,
      cast.regions.map(({ replicas }) => replicas),
    ),
  ];
  return casts[randomIntBelow(rng, casts.length)] ?? cast;
}

it.each([1, 2, 3, 5, 7, 9])("has no overlaps with %i replicas, for random regions and partitions", (count) => {
  const rng = rngStream(count, 1);
  for (let round = 0; round < caseCount(100, 1); round += 1) {
    const stage = assertDefined(TEST_STAGE_SIZES[randomIntBelow(rng, TEST_STAGE_SIZES.length)], "a stage");
    const cast = anyCast(rng, count);
    const layout = layOutStage(stage, cast);
    const parts = layout.links.filter(
      ({ from, to, path }) =>
        path.partitionFraction !== undefined &&
        partitionGroupIndex(cast.groups, from) === partitionGroupIndex(cast.groups, to),
    );
    expect([...findLayoutOverlaps(layout), ...parts], JSON.stringify([stage, cast])).toEqual([]);
  }
});
