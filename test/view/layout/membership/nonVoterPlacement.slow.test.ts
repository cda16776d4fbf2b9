// Tests the placement of learners and removed replicas outside the ring.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { micros } from "../../../../src/base/units.ts";
import { convexHull, isInPolygon, segmentIntersectsBox } from "../../../../src/view/layout/geometry.ts";
import { flattenPath } from "../../../../src/view/layout/network/linkPaths.ts";
import { computeFullLayout } from "../../../../src/view/layout/stage/fullLayout.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import type { StageLayout } from "../../../../src/view/layout/stage/stageLayout.ts";
import { buildLayoutInput, findLayoutOverlaps, TEST_STAGE_SIZES } from "../../../support/layoutChecks.ts";

const [r1, r2, r3, r7, r12] = [replicaId(1), replicaId(2), replicaId(3), replicaId(7), replicaId(12)];
const LARGE = { width: 1124, height: 600 };

const joined = (cast: StageInput): StageInput => ({
  ...cast,
  nonVoters: [{ replicaId: r12, isRetired: false }],
  catchUpSource: r1,
});
const ringOf = ({ replicas }: StageLayout) => replicas.filter(({ offRingSizes }) => offRingSizes === undefined);
const placesOf = (layout: StageLayout) => [
  ringOf(layout).map(({ x, y, card }) => [x, y, card.x, card.y]),
  layout.clients,
];

const mapped: StageInput = {
  ...buildLayoutInput(3, 3, "plain"),
  regions: [
    { name: "east", replicas: [r1, r2] },
    { name: "west", replicas: [r3] },
  ],
  regionRoundTrips: [{ between: [0, 1], roundTrip: micros(70_000) }],
};

describe("a replica without a vote", () => {
  it.each([
    ["three, plain", buildLayoutInput(3, 3, "plain"), TEST_STAGE_SIZES],
    ["three", buildLayoutInput(3), TEST_STAGE_SIZES],
    ["eight", buildLayoutInput(8, 3, "plain"), TEST_STAGE_SIZES.filter((_, at) => at % 3 === 2)],
    ["two regions", mapped, [LARGE, { width: 390, height: 430 }]],
  ])("is placed outside a ring of %s without overlap", (_, cast, stages) => {
    const faults = stages.flatMap((size) => {
      const layout = computeFullLayout(size, joined(cast));
      const newcomer = assertDefined(
        layout.replicas.find(({ replicaId: id }) => id === r12),
        "the newcomer",
      );
      const isInside = newcomer.offRingSizes === undefined || isInPolygon(convexHull(ringOf(layout)), newcomer);
      return [...findLayoutOverlaps(layout), ...(isInside ? ["inside"] : [])].map(
        (fault) => `${size.width}x${size.height}: ${fault}`,
      );
    });
    expect(faults).toEqual([]);
  });

  it("moves nothing when it appears, and is linked only to the leader", () => {
    for (const cast of [buildLayoutInput(3, 3, "plain"), buildLayoutInput(3), buildLayoutInput(8, 3, "plain")]) {
      const layout = computeFullLayout(LARGE, joined(cast));
      expect(placesOf(layout)).toEqual(placesOf(computeFullLayout(LARGE, cast)));
      expect(layout.links.filter(({ to }) => to === r12).map(({ from }) => from)).toEqual([r1]);
    }
  });

  it("has a link to the leader that avoids clients on a phone", () => {
    const crossed = [430, 340].flatMap((height) =>
      [r1, r2, r3].filter((catchUpSource) => {
        const { replicas, clients } = computeFullLayout(
          { width: 390, height },
          { ...joined(buildLayoutInput(3, 3, "plain")), catchUpSource },
        );
        const [a, b] = [catchUpSource, r12].map((id) => replicas.find(({ replicaId: own }) => own === id));
        const line = { a: assertDefined(a, "the leader"), b: assertDefined(b, "the newcomer") };
        return clients.some(({ clientBox }) => segmentIntersectsBox(line, clientBox));
      }),
    );
    expect(crossed).toEqual([]);
  });

  it("has a link to the leader that avoids cards at presentation sizes", () => {
    const cast = {
      ...buildLayoutInput(3, 3, "plain"),
      nonVoters: [{ replicaId: r12, isRetired: false, nearVoter: r2 }],
      catchUpSource: r1,
    };
    for (const size of [
      { width: 1280, height: 520 },
      { width: 960, height: 390 },
      { width: 853, height: 347 },
    ]) {
      const { replicas, pathBetween } = computeFullLayout(size, cast);
      const pieces = flattenPath(assertDefined(pathBetween(r1, r12), "the way of the copy"));
      const crossed = replicas.filter(({ card }) => pieces.some((piece) => segmentIntersectsBox(piece, card)));
      expect(
        crossed.map(({ replicaId: id }) => id),
        `${size.width}x${size.height}`,
      ).toEqual([]);
    }
  });

  it("never moves the ring once it is removed and down", () => {
    const cast = buildLayoutInput(5, 3, "plain");
    for (const size of TEST_STAGE_SIZES.slice(-6)) {
      const spent = computeFullLayout(size, { ...cast, nonVoters: [{ replicaId: r7, isRetired: true }] });
      expect(placesOf(spent)).toEqual(placesOf(computeFullLayout(size, cast)));
    }
  });
});

it("gaps in the replica ids do not affect the ring", () => {
  const ring = [r2, r7, r12];
  const cast = buildLayoutInput(3);
  const clients = cast.clients.map((client, at) => ({ ...client, homeReplica: assertDefined(ring[at], "a home") }));
  const centres = (layout: StageLayout) => layout.replicas.map(({ x, y }) => [x, y]);
  const layout = computeFullLayout(LARGE, { ...cast, ring, clients });
  expect(centres(layout)).toEqual(centres(computeFullLayout(LARGE, { ...cast, ring: replicaIds(3) })));
  expect(layout.clients.map(({ anchorReplica }) => anchorReplica)).toEqual(ring);
});
