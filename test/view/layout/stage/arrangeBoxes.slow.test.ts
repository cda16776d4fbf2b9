// Tests that the stage layout fits any viewport without overlaps, and hides detail only when it must.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientId, type ReplicaId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { distance, distanceToBox, gapBetween, linesBetween, type Point } from "../../../../src/view/layout/geometry.ts";
import { flattenPath, linkPathLength } from "../../../../src/view/layout/network/linkPaths.ts";
import { arrangeBoxes } from "../../../../src/view/layout/stage/arrangeBoxes.ts";
import { findProjectorGrowth } from "../../../../src/view/layout/stage/projectorGrowth.ts";
import { convertToStageUnits } from "../../../../src/view/layout/stage/stageSizes.ts";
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
import { COUNTS, DESK, PHONE, withDistantReplicas } from "./layoutHelpers.ts";

it.each(COUNTS)("fits %i replicas and their clients on the stage without overlap", (count) => {
  const all = TEST_STAGE_SIZES.flatMap((stage) =>
    [0, 3, 12].flatMap((clients) =>
      (["plain", "all", "presented"] as const).map((scope) => ({ stage, clients, scope })),
    ),
  );
  // The quick run samples one case in 29, offset by the replica count.
  const every = caseCount(1, 29);
  const faults = all
    .filter((_, at) => at % every === count % every)
    .flatMap(({ stage, clients, scope }) => {
      const layout = layOutStage(stage, { ...buildLayoutInput(count, clients, scope), isFollowing: clients === 3 });
      expect(layout.replicas).toHaveLength(count);
      return findLayoutOverlaps(layout).map(
        (fault) => `${stage.width}x${stage.height}, ${clients} clients, ${scope}: ${fault}`,
      );
    });
  expect(faults).toEqual([]);
});

describe("with replicas far away", () => {
  it.each(COUNTS.slice(1))("fits %i replicas without overlap, with and without a partition", (count) => {
    const all = TEST_STAGE_SIZES.flatMap((stage) =>
      [3, 12].flatMap((clients) =>
        (["plain", "all", "presented"] as const).flatMap((scope) =>
          [1, 2, 3].map((step) => ({ stage, clients, scope, step })),
        ),
      ),
    );
    const every = caseCount(1, 149);
    const faults = all.flatMap(({ stage, clients, scope, step }, at) => {
      if (at % every !== (17 * count) % every) return [];
      // Vary which replica is distant, and sometimes add a second.
      const [one, other] = [1 + (at % count), 1 + ((at >> 2) % count)];
      const cast = withDistantReplicas(
        buildLayoutInput(count, clients, scope),
        at % 4 === 0 ? { [other]: 2, [one]: step } : { [one]: step },
      );
      const side = assertDefined(listRingPartitions(count)[at % listRingPartitions(count).length], "a side");
      const cut = withPartition(cast, [side, cast.ring.filter((id) => !side.includes(id))]);
      const name = `${stage.width}x${stage.height}, ${clients} clients, ${scope}, r${one} ${step} away, case ${at}`;
      const usual = layOutStage(stage, { ...cast, distantReplicas: [] });
      const [whole, walled] = [layOutStage(stage, cast), layOutStage(stage, cut)];
      expect(whole.clients, name).toHaveLength(usual.clients.length);
      return [...findLayoutOverlaps(whole), ...findLayoutOverlaps(walled)].map((fault) => `${name}: ${fault}`);
    });
    expect(faults).toEqual([]);
  });

  it.each([3, 5])("moves one of %i replicas further away with each step, and labels its latency", (count) => {
    for (const stage of [DESK, PHONE]) {
      for (const id of replicaIds(caseCount(count, 2))) {
        const layouts = [0, 1, 2, 3].map((step) =>
          layOutStage(stage, withDistantReplicas(buildLayoutInput(count, 3, "plain"), { [id]: step })),
        );
        const remoteness = layouts.map(({ replicas }) => {
          const lines = linesBetween(replicas);
          const shortest = (isOwn: boolean) =>
            Math.min(
              ...lines
                .filter(({ a, b }) => [a, b].some((end) => end.replicaId === id) === isOwn)
                .map(({ a, b }) => distance(a, b)),
            );
          return shortest(true) / shortest(false);
        });
        expect(remoteness.slice(1)).toEqual([...new Set(remoteness.slice(1))].sort((a, b) => a - b));
        expect(remoteness.at(-1)).toBeGreaterThan(1.4);
        expect(layouts.map(({ links }) => links.some(({ showsLatency }) => showsLatency))).toEqual([
          false,
          true,
          true,
          true,
        ]);
      }
    }
  });

  it("puts a dragged replica at the pointer, clamped to the stage, even over another replica or a partition", () => {
    const cast = withDistantReplicas(buildLayoutInput(3, 3, "plain"), { 3: 1 });
    const cut = withPartition(cast, [[replicaId(3)], replicaIds(2)]);
    const { replicas, sizes } = layOutStage(DESK, cast);
    const heldAt = (point: Point) => {
      const { x, y } = assertDefined(
        layOutStage(DESK, { ...cut, dragged: { replicaId: replicaId(3), point, stepOffset: 0 } }).replicas[2],
        "r3",
      );
      return { x, y };
    };
    for (const { x, y } of replicas) expect(heldAt({ x, y })).toEqual({ x, y });
    expect(heldAt({ x: -500, y: 5_000 })).toEqual({ x: sizes.width / 2, y: DESK.height - sizes.height / 2 });
  });
});

it("the overlap checker detects overlaps, elements off the stage and elements under a partition line", () => {
  const layout = layOutStage(DESK, buildLayoutInput(3, 1, "plain"));
  const first = assertDefined(layout.replicas[0], "r1");
  const client = assertDefined(layout.clients[0], "c1");
  expect(findLayoutOverlaps({ ...layout, clients: [{ ...client, box: first.box }] })).toEqual([
    `r1 on client ${client.clientId}`,
  ]);
  expect(findLayoutOverlaps({ ...layout, size: { ...DESK, height: 500 } })).toContain("r2 off the stage");
  const partitionBoundary = { lines: [[first, { x: first.x + 5, y: first.y }]], marks: [], width: 8, label: undefined };
  expect(findLayoutOverlaps({ ...layout, partitionBoundary })).toEqual(["wall on r1"]);
});

describe("the ring", () => {
  it("has r1 on top and goes clockwise", () => {
    const { replicas } = layOutStage(DESK, buildLayoutInput(5));
    expect(replicas.map(({ x }) => Math.sign(x - DESK.width / 2))).toEqual([0, 1, 1, -1, -1]);
    const heights = replicas.slice(0, 3).map(({ y }) => y);
    expect(heights).toEqual(heights.toSorted((a, b) => a - b));
  });

  it("is not affected by gaps in the replica ids", () => {
    const centres = (ring: readonly ReplicaId[]) =>
      layOutStage(DESK, { ...buildLayoutInput(3, 0), ring }).replicas.map(({ box }) => box);
    expect(centres([2, 7, 12].map(replicaId))).toEqual(centres(replicaIds(3)));
  });

  it.each([2, 3, 4, 5])("has links long enough to follow a message with %i replicas", (count) => {
    for (const [stage, least] of [
      [DESK, 75],
      [PHONE, 33],
    ] as const)
      for (const { path } of layOutStage(stage, buildLayoutInput(count, 0, "plain")).links)
        expect(linkPathLength(path)).toBeGreaterThanOrEqual(least);
  });

  it.each(COUNTS)("keeps the links between %i replicas on the stage, and out of other boxes", (count) => {
    for (const stage of [DESK, PHONE]) {
      const { replicas, links } = layOutStage(stage, buildLayoutInput(count, 0, "plain"));
      for (const { from, to, path } of links)
        for (const { b } of flattenPath(path)) {
          expect(distanceToBox(b, { x: 0, y: 0, ...stage })).toBe(0);
          expect(
            replicas.filter(({ box }) => distanceToBox(b, box) === 0),
            `${from}-${to}`,
          ).toEqual([]);
        }
    }
  });
});

it("does not curve a client's message across a partition to reach a replica on its own side", () => {
  const cast = buildLayoutInput(9, 3, "plain");
  const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];
  const others = replicaIds(9).slice(2);
  const groups = [
    [...replicaIds(2), c1, c2],
    [...others, c3],
  ];
  const bent = [PHONE, { width: 824, height: 396 }, { width: 964, height: 440 }].flatMap((stage) => {
    const { pathBetween } = layOutStage(stage, { ...cast, groups });
    return others
      .map((id) => assertDefined(pathBetween(c3, id), "a path"))
      .filter(({ controlPoint }) => controlPoint !== undefined);
  });
  expect(bent.length).toBeGreaterThan(0);
  expect(bent.filter(({ partitionFraction }) => partitionFraction !== undefined)).toEqual([]);
});

it("moves a row of clients to their own sides of a partition", () => {
  const [stage, cast] = [{ ...PHONE, height: 400 }, buildLayoutInput(9, 3, "plain")];
  const cut = withPartition(cast, [replicaIds(4)]);
  const layout = layOutStage(stage, cut);
  expect([layOutStage(stage, cast).clientPlaces, layout.clientPlaces]).toEqual(["row", "beside"]);
  expect([layout.partitionBoundary?.lines.length, findWrongPartitionCrossings(layout, cut)]).toEqual([1, []]);
});

it("gives 50 replicas and 100 clients plain boxes that do not overlap", () => {
  const layout = layOutStage(DESK, buildLayoutInput(50, 100, "plain"));
  expect([layout.sizes.footerHeight, layout.clients.length, findLayoutOverlaps(layout)]).toEqual([0, 100, []]);
});

it("keeps every replica on an extremely short stage", () => {
  const regions = [{ name: "Ireland", replicas: replicaIds(2) }];
  for (const height of [60, 1])
    expect(layOutStage({ width: 422, height }, { ...buildLayoutInput(3), regions }).replicas).toHaveLength(3);
});

it("a presentation keeps 24 px text while the boxes have contents", () => {
  const findTextSize = (width: number, count: number, pageTextSize = 16): number => {
    const arrange = (growth: number) =>
      arrangeBoxes(convertToStageUnits({ width, height: 500 }, growth), buildLayoutInput(count, 3, "presented"));
    return Math.round(13 * findProjectorGrowth(pageTextSize / 13, arrange));
  };
  expect([findTextSize(720, 3), findTextSize(1280, 5), findTextSize(720, 5), findTextSize(1280, 9)]).toEqual([
    24, 24, 24, 24,
  ]);
  expect(findTextSize(720, 9)).toBeLessThan(24);
  expect(findTextSize(2560, 3, 32)).toBe(32);
});

describe("the contents of the boxes", () => {
  it.each(COUNTS)("include vectors with %i replicas, beside all clients, on desktop and phone", (count) => {
    for (const stage of [DESK, PHONE]) {
      const { sizes, clients, replicas } = layOutStage(stage, buildLayoutInput(count, 3, "plain"));
      expect([sizes.rows.vectors > 0, clients.length]).toEqual([true, 3]);
      // Their touch targets have at least 24 px, and the margins of 7 px around clients do not overlap.
      for (const { a, b } of linesBetween([...replicas, ...clients].map(({ box }) => box)))
        expect(Math.min(a.height, b.height, gapBetween(a, b) + 12)).toBeGreaterThanOrEqual(24);
    }
  });

  it("lose the log before the vectors, except in a run about logs", () => {
    const rowsOf = (stage: typeof DESK, isAboutLogs: boolean) => {
      const { rows } = layOutStage(stage, { ...buildLayoutInput(5, 3, "plain"), isAboutLogs }).sizes;
      return [rows.vectors > 0, rows.log > 0];
    };
    expect([rowsOf(DESK, false), rowsOf(DESK, true), rowsOf(PHONE, false), rowsOf(PHONE, true)]).toEqual([
      [true, true],
      [true, true],
      [true, false],
      [false, true],
    ]);
  });

  it.each([3, 9])("uses columns for 35 clients with %i replicas", (count) => {
    for (const stage of [DESK, PHONE, { width: 683, height: 249 }]) {
      const layout = layOutStage(stage, buildLayoutInput(count, 35));
      expect([layout.hasClientColumns, layout.clients.length, findLayoutOverlaps(layout)]).toEqual([true, 35, []]);
    }
  });
});

describe.each([3, 5])("narration in the simple view with %i replicas", (count) => {
  const cast = buildLayoutInput(count, 3, "plain");

  it.each([DESK, { width: 870, height: 574 }])(
    "numbers the terms in the logs without moving anything at $width x $height",
    (stage) => {
      const [usual, told] = [layOutStage(stage, cast), layOutStage(stage, { ...cast, showsLogTerms: true })];
      expect([usual.sizes.showsCellDigits, told.sizes.showsCellDigits]).toEqual([false, true]);
      expect([findLayoutOverlaps(told), told.replicas]).toEqual([[], usual.replicas]);
    },
  );
});
