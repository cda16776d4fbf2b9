import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { replicaId, replicaIds } from "../../../src/base/ids.ts";
import { micros } from "../../../src/base/units.ts";
import { hullOf, isWithin, segmentMeetsBox } from "../../../src/view/layout/geometry.ts";
import { straightPieces } from "../../../src/view/layout/linkPaths.ts";
import type { StageCast } from "../../../src/view/layout/stageCast.ts";
import type { StageLayout } from "../../../src/view/layout/stageLayout.ts";
import { wholeLayout } from "../../../src/view/layout/wholeLayout.ts";
import { castOf, STAGES, stageFaults } from "../../support/stages.ts";

const [r1, r2, r3, r7, r12] = [replicaId(1), replicaId(2), replicaId(3), replicaId(7), replicaId(12)];
const LARGE = { width: 1124, height: 600 };

const joined = (cast: StageCast): StageCast => ({ ...cast, outside: [{ replicaId: r12, isSpent: false }], feeder: r1 });
const ringOf = ({ replicas }: StageLayout) => replicas.filter(({ own }) => own === undefined);
const placesOf = (layout: StageLayout) => [
  ringOf(layout).map(({ x, y, card }) => [x, y, card.x, card.y]),
  layout.clients,
];

const mapped: StageCast = {
  ...castOf(3, 3, "plain"),
  regions: [
    { name: "east", replicas: [r1, r2] },
    { name: "west", replicas: [r3] },
  ],
  gaps: [{ between: [0, 1], roundTrip: micros(70_000) }],
};

describe("a replica without a vote", () => {
  it.each([
    ["three, plain", castOf(3, 3, "plain"), STAGES],
    ["three", castOf(3), STAGES],
    ["eight", castOf(8, 3, "plain"), STAGES.filter((_, at) => at % 3 === 2)],
    ["two regions", mapped, [LARGE, { width: 390, height: 430 }]],
  ])("stands outside a ring of %s, and nothing lies on anything", (_, cast, stages) => {
    const faults = stages.flatMap((size) => {
      const layout = wholeLayout(size, joined(cast));
      const newcomer = present(
        layout.replicas.find(({ replicaId: id }) => id === r12),
        "the newcomer",
      );
      const isInside = newcomer.own === undefined || isWithin(hullOf(ringOf(layout)), newcomer);
      return [...stageFaults(layout), ...(isInside ? ["inside"] : [])].map(
        (fault) => `${size.width}x${size.height}: ${fault}`,
      );
    });
    expect(faults).toEqual([]);
  });

  it("moves nothing when it appears, and has one line, from the leader", () => {
    for (const cast of [castOf(3, 3, "plain"), castOf(3), castOf(8, 3, "plain")]) {
      const layout = wholeLayout(LARGE, joined(cast));
      expect(placesOf(layout)).toEqual(placesOf(wholeLayout(LARGE, cast)));
      expect(layout.links.filter(({ to }) => to === r12).map(({ from }) => from)).toEqual([r1]);
    }
  });

  it("gets its copy on a line that passes no client, also on a phone", () => {
    const crossed = [430, 340].flatMap((height) =>
      [r1, r2, r3].filter((feeder) => {
        const { replicas, clients } = wholeLayout({ width: 390, height }, { ...joined(castOf(3, 3, "plain")), feeder });
        const [a, b] = [feeder, r12].map((id) => replicas.find(({ replicaId: own }) => own === id));
        const line = { a: present(a, "the leader"), b: present(b, "the newcomer") };
        return clients.some(({ pill }) => segmentMeetsBox(line, pill));
      }),
    );
    expect(crossed).toEqual([]);
  });

  it("gets its copy on a way that passes no card, in the windows of a presentation", () => {
    const cast = { ...castOf(3, 3, "plain"), outside: [{ replicaId: r12, isSpent: false, near: r2 }], feeder: r1 };
    for (const size of [
      { width: 1280, height: 520 },
      { width: 960, height: 390 },
      { width: 853, height: 347 },
    ]) {
      const { replicas, pathBetween } = wholeLayout(size, cast);
      const pieces = straightPieces(present(pathBetween(r1, r12), "the way of the copy"));
      const crossed = replicas.filter(({ card }) => pieces.some((piece) => segmentMeetsBox(piece, card)));
      expect(
        crossed.map(({ replicaId: id }) => id),
        `${size.width}x${size.height}`,
      ).toEqual([]);
    }
  });

  it("never moves the ring once it is removed and down", () => {
    const cast = castOf(5, 3, "plain");
    for (const size of STAGES.slice(-6)) {
      const spent = wholeLayout(size, { ...cast, outside: [{ replicaId: r7, isSpent: true }] });
      expect(placesOf(spent)).toEqual(placesOf(wholeLayout(size, cast)));
    }
  });
});

it("a ring whose numbers have gaps stands like one without", () => {
  const ring = [r2, r7, r12];
  const cast = castOf(3);
  const clients = cast.clients.map((client, at) => ({ ...client, home: present(ring[at], "a home") }));
  const centres = (layout: StageLayout) => layout.replicas.map(({ x, y }) => [x, y]);
  const layout = wholeLayout(LARGE, { ...cast, ring, clients });
  expect(centres(layout)).toEqual(centres(wholeLayout(LARGE, { ...cast, ring: replicaIds(3) })));
  expect(layout.clients.map(({ anchor }) => anchor)).toEqual(ring);
});
