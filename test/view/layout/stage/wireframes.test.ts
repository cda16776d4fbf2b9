// Lays out typical stages, checks that nothing overlaps, and compares each with a drawing in `wireframes`. Many
// layouts have no overlaps, so only the drawing shows when an element moves or disappears.
// After an intended change, run this file with --update, and look at the drawings.
import { expect, it } from "vitest";
import { replicaId } from "../../../../src/base/ids.ts";
import { placeController } from "../../../../src/view/layout/controller/controllerPlacement.ts";
import { labelBox } from "../../../../src/view/layout/network/linkLabels.ts";
import { flattenPath } from "../../../../src/view/layout/network/linkPaths.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import type { StageLayout } from "../../../../src/view/layout/stage/stageLayout.ts";
import type { StageSize } from "../../../../src/view/layout/stage/stageSizes.ts";
import {
  buildLayoutInput,
  findLayoutOverlaps,
  findWrongPartitionCrossings,
  layOutStage,
  withPartition,
} from "../../../support/layoutChecks.ts";
import { drawBox, drawLine, toWireframe } from "../../../support/wireframe.ts";
import { castOf } from "../network/regionHelpers.ts";
import { DESK, PHONE, withDistantReplicas } from "./layoutHelpers.ts";

const [r1, r2, r3, r4] = [replicaId(1), replicaId(2), replicaId(3), replicaId(4)];
const LAPTOP = { width: 870, height: 520 };

function withController(size: StageSize, count: number): StageInput {
  return { ...buildLayoutInput(count, 3, "plain"), controller: placeController(size, count) };
}

const STAGES: Readonly<Record<string, readonly [StageSize, StageInput]>> = {
  faults: [DESK, withPartition(buildLayoutInput(3), [[r1]])],
  pair: [LAPTOP, withPartition(buildLayoutInput(2, 2, "plain"), [[r2]])],
  interleavedPartition: [LAPTOP, withPartition(buildLayoutInput(5), [[r1, r3]])],
  phone: [PHONE, withPartition(buildLayoutInput(5, 3, "plain"), [[r1, r2]])],
  crowd: [LAPTOP, buildLayoutInput(7, 12)],
  following: [LAPTOP, { ...buildLayoutInput(3, 3, "plain"), isFollowing: true }],
  distantReplica: [DESK, withDistantReplicas(buildLayoutInput(3), { 3: 2 })],
  removedReplica: [DESK, { ...buildLayoutInput(5), unlinkedIds: [r4] }],
  nineOnPhone: [PHONE, buildLayoutInput(9, 3, "plain")],
  threeRegions: [DESK, castOf({ counts: [2, 2, 1], trips: [70, 236, 187] })],
  fourRegions: [DESK, castOf({ counts: [2, 1, 1, 1], trips: [70, 80, 90, 100, 110, 120] })],
  controller: [LAPTOP, withController(LAPTOP, 3)],
  controllerOnPhone: [PHONE, withController(PHONE, 2)],
};

function drawWireframe(layout: StageLayout): string {
  const { size, replicas, clients, links, regions, partitionBoundary, controller } = layout;
  return toWireframe(size, [
    ...replicas.flatMap(({ replicaId: id, box }) => drawBox(`r${id}`, box)),
    ...clients.flatMap(({ box }) => drawBox("client", box)),
    ...links.map(({ path }) => drawLine("link", [path.a, ...flattenPath(path).map(({ b }) => b)])),
    ...links.flatMap(({ labelCentre, showsLatency, showsRegionRoundTrip }) =>
      showsLatency || showsRegionRoundTrip ? drawBox("link label", labelBox(labelCentre)) : [],
    ),
    ...regions.flatMap(({ box, label }) => [...drawBox("region", box), ...drawBox("region label", label)]),
    ...[...(partitionBoundary?.lines ?? []), ...(partitionBoundary?.marks ?? [])].map((line) =>
      drawLine("partition", line),
    ),
    ...drawBox("partition label", partitionBoundary?.label),
    ...drawBox("controller", controller),
    ...(controller?.countdownSlots ?? []).flatMap((box) => drawBox("countdown", box)),
  ]);
}

it.each(Object.entries(STAGES))(
  "lays out %s without overlaps, and as in its wireframe",
  async (name, [size, input]) => {
    const layout = layOutStage(size, input);
    expect(findLayoutOverlaps(layout)).toEqual([]);
    expect(findWrongPartitionCrossings(layout, input)).toEqual([]);
    await expect(drawWireframe(layout)).toMatchFileSnapshot(`wireframes/${name}.svg`);
  },
);
