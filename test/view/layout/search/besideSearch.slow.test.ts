// Tests the stage at the sizes that it has while the search panel is open.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId } from "../../../../src/base/ids.ts";
import { distanceToBox, encloses, overlapArea, segmentIntersectsBox } from "../../../../src/view/layout/geometry.ts";
import { placeAnswerBadge } from "../../../../src/view/layout/search/answerBadgePlacement.ts";
import { computeFullLayout } from "../../../../src/view/layout/stage/fullLayout.ts";
import { findProjectorGrowth } from "../../../../src/view/layout/stage/projectorGrowth.ts";
import { convertToStageUnits, hasBacklogSpace } from "../../../../src/view/layout/stage/stageSizes.ts";
import { caseCount, isLongSuite } from "../../../support/cases.ts";
import {
  buildLayoutInput,
  findLayoutOverlaps,
  findWrongPartitionCrossings,
  listRingPartitions,
  withPartition,
} from "../../../support/layoutChecks.ts";

const LAPTOP = { width: 950, height: 615 };
const LESSON = { width: 505, height: 567 };
const PHONE = { width: 390, height: 380 };
/** 720 by 500 pixels, in which the smallest text has 24 pixels. */
const PROJECTOR = { width: 390, height: 271 };
const STAGES = [
  LAPTOP,
  { width: 950, height: 565 },
  { width: 865, height: 567 },
  { width: 865, height: 520 },
  { width: 720, height: 500 },
  LESSON,
  PHONE,
  { width: 390, height: 350 },
  PROJECTOR,
];

/** The other stages are slightly smaller variants of these. */
const MAIN_STAGES = [LAPTOP, LESSON, PHONE, PROJECTOR];

describe.each(isLongSuite ? STAGES : MAIN_STAGES)("at $width x $height", (stage) => {
  const scope = stage === PROJECTOR ? "presented" : "plain";

  it.each([3, 5, 9])("one partition of %i replicas is one line", (count) => {
    for (const side of listRingPartitions(count).filter((_, at) => at % caseCount(1, 2 * count) === 0)) {
      const input = withPartition(buildLayoutInput(count, 3, scope), [side]);
      const layout = computeFullLayout(stage, input);
      expect([layout.partitionBoundary?.lines.length, layout.partitionBoundary?.marks.length], `${side} alone`).toEqual(
        [1, 0],
      );
      expect([...findLayoutOverlaps(layout), ...findWrongPartitionCrossings(layout, input)]).toEqual([]);
    }
  });

  it.each([3, 5, 9])("the fault badges of %i replicas stay on the stage", (count) => {
    const input = withPartition(buildLayoutInput(count, 3, scope), [[replicaId(1), replicaId(2)]]);
    for (const { faultBadge } of computeFullLayout(stage, { ...input, faultyIds: input.ring }).replicas)
      expect(encloses({ x: 0, y: 0, ...stage }, assertDefined(faultBadge, "a fault badge"))).toBe(true);
  });

  it.each([3, 5, 9])("the answer badge covers nothing among %i replicas", (count) => {
    const input = withPartition(buildLayoutInput(count, 3, scope), [[replicaId(1), replicaId(2)]]);
    const layout = computeFullLayout(stage, { ...input, faultyIds: [replicaId(3)] });
    const { replicas, clients, sizes, partitionLabel } = layout;
    const boxes = [
      partitionLabel,
      ...replicas.flatMap(({ card, faultBadge }) => [card, faultBadge]),
      ...clients.map(({ clientBox }) => clientBox),
    ];
    for (const replica of replicas) {
      const badge = placeAnswerBadge(layout, replica.replicaId, []);
      if (stage.width > 800 && count <= 5) expect(badge, `r${replica.replicaId}`).toBeDefined();
      if (badge === undefined) continue;
      expect(encloses({ x: 0, y: 0, ...stage }, badge)).toBe(true);
      expect(layout.obstacles.partitionLines.filter((wall) => segmentIntersectsBox(wall, badge))).toEqual([]);
      expect(boxes.filter((box) => box && overlapArea(box, badge) > 0)).toEqual([]);
      expect(distanceToBox(replica, badge)).toBeGreaterThan(sizes.outerRadius);
      expect(Math.min(...replicas.map((one) => distanceToBox(one, badge)))).toBe(distanceToBox(replica, badge));
    }
  });
});

it("the answer badge avoids other labels, and is omitted without space", () => {
  const layout = computeFullLayout(LAPTOP, buildLayoutInput(3, 3, "plain"));
  const first = assertDefined(placeAnswerBadge(layout, replicaId(3), []), "a badge");
  expect(overlapArea(first, assertDefined(placeAnswerBadge(layout, replicaId(3), [first]), "a badge"))).toBe(0);
  expect(placeAnswerBadge(layout, replicaId(3), [{ x: 0, y: 0, ...LAPTOP }])).toBeUndefined();
});

it.each([
  [LESSON, "plain"],
  [PHONE, "plain"],
  [PROJECTOR, "presented"],
] as const)("an isolated replica of three has its answer badge at %o", (stage, scope) => {
  const layout = computeFullLayout(stage, withPartition(buildLayoutInput(3, 3, scope), [[replicaId(3)]]));
  expect(placeAnswerBadge(layout, replicaId(3), [])).toBeDefined();
});

it("five replicas on a laptop are 120 px wide, with a line each for queue and lag", () => {
  const { sizes } = computeFullLayout(LAPTOP, buildLayoutInput(5, 3, "plain"));
  expect(2 * sizes.outerRadius).toBeGreaterThanOrEqual(120);
  expect(sizes).toMatchObject({ isTerse: false, backlogLines: 2, textSize: 17 });
});

it("on a laptop, the cards on the right stand beside their replicas", () => {
  const { replicas } = computeFullLayout(LAPTOP, buildLayoutInput(5, 3, "plain"));
  for (const { x, card } of replicas.slice(0, 3)) expect([card.side, card.x > x]).toEqual(["beside", true]);
});

it("five replicas on a phone have discs of 50 px and one line for lag and queue", () => {
  const input = withPartition(buildLayoutInput(5, 0, "plain"), [[replicaId(1), replicaId(2)]]);
  const layout = computeFullLayout({ width: 390, height: 363 }, input);
  expect(2 * layout.sizes.discRadius).toBeGreaterThanOrEqual(50);
  expect(layout.sizes).toMatchObject({ isTerse: false, backlogLines: 1 });
  expect([...findLayoutOverlaps(layout), ...findWrongPartitionCrossings(layout, input)]).toEqual([]);
});

it.each(STAGES.filter((stage) => stage !== PROJECTOR))(
  "lag and queue fit at $width x $height, and replace the role only above five replicas",
  (stage) => {
    for (const count of [3, 5, 9]) {
      const { sizes } = computeFullLayout(stage, buildLayoutInput(count, 3, "plain"));
      expect(!sizes.isTerse || sizes.backlogLines > 0).toBe(true);
      expect(hasBacklogSpace(sizes)).toBe(count <= 5);
    }
  },
);

it("a presentation has 24 px labels unless they would cost terms or queues", () => {
  const findTextSize = (width: number, count: number, pageTextSize = 16): number => {
    const input = buildLayoutInput(count, 3, "presented");
    const computeLayout = (growth: number) =>
      computeFullLayout(convertToStageUnits({ width, height: 500 }, growth), input);
    return Math.round(13 * findProjectorGrowth(pageTextSize / 13, computeLayout));
  };
  expect([findTextSize(720, 3), findTextSize(1280, 5), findTextSize(720, 5), findTextSize(720, 9)]).toEqual([
    24, 24, 21, 18,
  ]);
  expect(findTextSize(2560, 3, 32)).toBe(32);
});
