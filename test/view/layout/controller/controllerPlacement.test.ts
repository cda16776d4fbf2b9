// Tests the layout of a cluster with a controller: its box, links, countdowns and partitions.
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { CONTROLLER, replicaIds } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import { placeController, placeCountdowns } from "../../../../src/view/layout/controller/controllerPlacement.ts";
import { partitionAlongLine } from "../../../../src/view/layout/faults/partitionFromLine.ts";
import { distance } from "../../../../src/view/layout/geometry.ts";
import { withReservedPlaces } from "../../../../src/view/layout/membership/reservedPlaces.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import type { StageScope, StageSize } from "../../../../src/view/layout/stage/stageSizes.ts";
import { caseCount } from "../../../support/cases.ts";
import { c1, c2, c3, r1, r2, r3, r4 } from "../../../support/frameBuilders.ts";
import {
  buildLayoutInput,
  findLayoutOverlaps,
  findWrongPartitionCrossings,
  layOutStage,
  TEST_STAGE_SIZES,
  withPartition,
} from "../../../support/layoutChecks.ts";

const LAPTOP = { width: 870, height: 520 };
const PHONE = { width: 390, height: 430 };

function buildInput(size: StageSize, count: number, scope: StageScope = "plain"): StageInput {
  return { ...buildLayoutInput(count, 3, scope), controller: placeController(size, count) };
}

const clusters = fc.integer({ min: 1, max: 9 }).chain((count) =>
  fc.record({
    count: fc.constant(count),
    size: fc.constantFrom(...TEST_STAGE_SIZES),
    scope: fc.constantFrom<StageScope>("plain", "all"),
    silent: fc.subarray([...replicaIds(count)]),
  }),
);

it("has no overlaps, a link to each replica, and a bar for each silent replica", async () => {
  const property = fc.property(clusters, ({ count, size, scope, silent }) => {
    const layout = layOutStage(size, withPartition(buildInput(size, count, scope), [silent]));
    expect(findLayoutOverlaps(layout)).toEqual([]);
    expect(layout.links.filter(({ to }) => to === CONTROLLER)).toHaveLength(count);
    const countdowns = silent.map((replicaId) => ({ kind: "silence", replicaId }) as const);
    const bars = placeCountdowns(assertDefined(layout.controller, "the controller"), countdowns);
    if (size.width >= PHONE.width) expect(bars.flatMap(({ replicas }) => replicas)).toEqual(silent);
  });
  await fc.assert(property, { seed: 1, numRuns: caseCount(600, 20) });
});

describe.each([LAPTOP, PHONE])("a stage of $width by $height", (size) => {
  it.each([1, 2, 3, 5])("isolates the controller or one of %i replicas with a line, and moves nothing", (count) => {
    const healthy = buildInput(size, count);
    const { replicas } = layOutStage(size, healthy);
    for (const input of [
      { ...healthy, groups: [[CONTROLLER]] },
      ...healthy.ring.map((id) => withPartition(healthy, [[id]])),
    ]) {
      const layout = layOutStage(size, input);
      expect(layout.partitionBoundary?.lines.length, `${input.groups}`).toBeGreaterThan(0);
      expect(findWrongPartitionCrossings(layout, input)).toEqual([]);
      expect(layout.replicas).toEqual(replicas);
    }
  });

  const regions = [
    { name: "Paris", replicas: [r1, r2] },
    { name: "Ohio", replicas: [r3] },
  ];
  it.each<[string, Partial<StageInput>]>([
    ["regions", { regions }],
    ["distant regions", { regions, regionRoundTrips: [{ between: [0, 1], roundTrip: millis(90) }] }],
    [
      "reserved places",
      withReservedPlaces(buildInput(size, 3), { initialCount: 3, total: 5, announcedReplicas: [r4] }),
    ],
    ["a distant replica", { distantReplicas: [{ replicaId: r3, extraLatency: millis(80), latencyStep: 3 }] }],
    ["many clients", { clients: buildLayoutInput(3, 20).clients }],
  ])("has no overlaps with %s", (_, parts) => {
    const layout = layOutStage(size, { ...buildInput(size, 3), ...parts, groups: [[CONTROLLER]] });
    expect(findLayoutOverlaps(layout)).toEqual([]);
    expect(layout.links.filter(({ to }) => to === CONTROLLER)).toHaveLength(layout.replicas.length);
  });
});

it("draws a distant replica further from its neighbour", () => {
  const { replicas } = layOutStage(LAPTOP, {
    ...buildInput(LAPTOP, 3),
    distantReplicas: [{ replicaId: r3, extraLatency: millis(80), latencyStep: 3 }],
  });
  const [near = 0, , far = 0] = replicas.map((replica) => distance(replica, assertDefined(replicas[1], "r2")));
  expect(far).toBeGreaterThan(1.2 * near);
});

it("isolates the controller with a line drawn below it", () => {
  const layout = layOutStage(LAPTOP, buildInput(LAPTOP, 2));
  const { y, height } = assertDefined(layout.controller, "the controller");
  const cut = partitionAlongLine(layout, { x: 0, y: y + height }, { x: 100, y: y + height });
  expect(cut?.groups).toEqual([[r1, r2, c1, c2, c3], [CONTROLLER]]);
  expect(cut?.crossedLinkKeys.size).toBe(2);
});
