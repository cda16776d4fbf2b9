// Tests that a partition line crosses every blocked link, touches nothing else and moves no replica.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { overlapArea } from "../../../../src/view/layout/geometry.ts";
import { labelBox } from "../../../../src/view/layout/network/linkLabels.ts";
import { caseCount } from "../../../support/cases.ts";
import {
  buildLayoutInput,
  findLayoutOverlaps,
  findWrongPartitionCrossings,
  layOutStage,
  listRingPartitions,
  TEST_STAGE_SIZES,
  withPartition,
} from "../../../support/layoutChecks.ts";
import { DESK, sidesOf, spreadOverRegions } from "./partitionBoundaryHelpers.ts";

it.each([2, 3, 4, 5, 6, 7, 8, 9])(
  "draws each two-way split of %i replicas as one line that touches nothing",
  (count) => {
    const all = TEST_STAGE_SIZES.flatMap((stage) => (["plain", "all"] as const).map((scope) => ({ stage, scope })));
    // The quick run samples one stage in 13, offset by the replica count, with three partitions each.
    const every = caseCount(1, 13);
    const faults: string[] = [];
    for (const [turn, { stage, scope }] of all.filter((_, at) => at % every === count % every).entries()) {
      const cast = buildLayoutInput(count, 3, scope);
      const whole = layOutStage(stage, cast);
      const cuts = listRingPartitions(count);
      const apart = caseCount(1, Math.ceil(cuts.length / 3));
      for (const side of cuts.filter((_, at) => at % apart === turn % apart)) {
        const cut = withPartition(cast, [side]);
        const layout = layOutStage(stage, cut);
        expect(layout.replicas).toEqual(whole.replicas);
        // A row of clients cannot be on both sides.
        if (whole.clientPlaces !== "row") expect(layout.clients).toEqual(whole.clients);
        const found = [...findLayoutOverlaps(layout), ...findWrongPartitionCrossings(layout, cut)];
        if (layout.partitionBoundary?.lines.length === 0) found.push("short walls");
        faults.push(...found.map((fault) => `${stage.width}x${stage.height}, ${scope}, ${side} alone: ${fault}`));
      }
    }
    expect(faults).toEqual([]);
  },
);

describe("more than two sides", () => {
  it("are separated by lines that meet", () => {
    const cast = withPartition(buildLayoutInput(5), sidesOf([1, 2], [3], [4, 5]));
    const layout = layOutStage(DESK, cast);
    const ends = assertDefined(layout.partitionBoundary, "a wall").lines.flatMap((line) =>
      [line[0], line.at(-1)].map((end) => `${end?.x} ${end?.y}`),
    );
    expect([ends.length, new Set(ends).size]).toEqual([6, 4]);
    expect([...findLayoutOverlaps(layout), ...findWrongPartitionCrossings(layout, cast)]).toEqual([]);
  });

  it.each([3, 5, 9])("can separate each of %i replicas from all others", (count) => {
    for (const stage of [DESK, { width: 390, height: 430 }]) {
      const cast = withPartition(
        buildLayoutInput(count, 3, "plain"),
        replicaIds(count).map((id) => [id]),
      );
      const layout = layOutStage(stage, cast);
      expect([...findLayoutOverlaps(layout), ...findWrongPartitionCrossings(layout, cast)]).toEqual([]);
    }
  });
});

describe("a client that a partition separates from its home", () => {
  it.each([3, 4, 5])("moves to a replica on its own side, and no other client of %i replicas moves", (count) => {
    for (const scope of ["plain", "all"] as const) {
      const cast = buildLayoutInput(count, 3, scope);
      const whole = layOutStage(DESK, cast);
      for (const alone of replicaIds(count)) {
        const cut = { ...cast, groups: [[alone]] };
        const layout = layOutStage(DESK, cut);
        expect([...findLayoutOverlaps(layout), ...findWrongPartitionCrossings(layout, cut)]).toEqual([]);
        expect(layout.clients.filter(({ anchorReplica }) => anchorReplica === alone)).toEqual([]);
        const staying = (_: unknown, at: number) => whole.clients[at]?.anchorReplica !== alone;
        expect(layout.clients.filter(staying).map(({ box }) => box)).toEqual(
          whole.clients.filter(staying).map(({ box }) => box),
        );
      }
    }
  });

  it.each([
    [undefined, 3],
    [replicaId(2), 3],
    [replicaId(4), 4],
  ])("is linked to the replica that it asks, or else reaches next (fallback %s)", (fallback, asked) => {
    const c1 = clientId(1);
    const clients = [{ clientId: c1, homeReplica: replicaId(1), fallback }];
    const { links } = layOutStage(DESK, { ...buildLayoutInput(5, 1), clients, groups: sidesOf([1, 2]) });
    expect(links.filter(({ from }) => from === c1).map(({ to }) => to)).toEqual([asked]);
  });
});

it("link labels avoid the partition tag", () => {
  for (const count of [2, 3, 5, 7]) {
    for (const alone of replicaIds(count)) {
      const { links, partitionBoundary } = layOutStage(DESK, withPartition(buildLayoutInput(count), [[alone]]));
      for (const { labelCentre } of links.filter(({ hasRoomForRate }) => hasRoomForRate))
        expect(overlapArea(labelBox(labelCentre), assertDefined(partitionBoundary?.label, "a tag"))).toBe(0);
    }
  }
});

it.each([
  ["a replica", { width: 320, height: 160 }, spreadOverRegions(7, 2)],
  ["a partition line", { width: 360, height: 245 }, withPartition(spreadOverRegions(5, 3), [[2, 4, 5].map(replicaId)])],
])("keeps a region's title clear of %s on a small stage", (_, stage, cast) => {
  expect(findLayoutOverlaps(layOutStage(stage, cast))).toEqual([]);
});
