// The wall of a partition crosses each link that it cuts, touches nothing else, and moves no replica.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { type ReplicaId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { nextBelow, rngStream } from "../../../src/base/rng.ts";
import { millis } from "../../../src/base/units.ts";
import type { RegionGap } from "../../../src/model/protocol/roundTrips.ts";
import { boxAt, sharedArea } from "../../../src/view/layout/geometry.ts";
import { groupOf } from "../../../src/view/layout/groups.ts";
import { labelBox } from "../../../src/view/layout/linkLabels.ts";
import type { StageCast } from "../../../src/view/layout/stageCast.ts";
import type { StageLayout } from "../../../src/view/layout/stageLayout.ts";
import { wholeLayout } from "../../../src/view/layout/wholeLayout.ts";
import { cases } from "../../support/cases.ts";
import { castOf, cutsInTwo, linksWronglyCut, parted, STAGES, stageFaults } from "../../support/stages.ts";

const DESK = { width: 998, height: 754 };

const sidesOf = (...sides: readonly (readonly number[])[]) => sides.map((side) => side.map(replicaId));

function placesOf({ replicas, clients }: StageLayout) {
  return [replicas.map(({ x, y, card }) => [x, y, card]), clients.map(({ pill }) => pill)];
}

it.each([2, 3, 4, 5, 6, 7, 8, 9])("every cut of %i replicas in two is one wall that touches nothing", (count) => {
  const all = STAGES.flatMap((stage) => (["plain", "all"] as const).map((scope) => ({ stage, scope })));
  // Every commit tries a thirteenth of the stages, other ones for each number of replicas, and three cuts on each.
  const every = cases(1, 13);
  const faults: string[] = [];
  for (const [turn, { stage, scope }] of all.filter((_, at) => at % every === count % every).entries()) {
    const cast = castOf(count, 3, scope);
    const whole = wholeLayout(stage, cast);
    const cuts = cutsInTwo(count);
    const apart = cases(1, Math.ceil(cuts.length / 3));
    for (const side of cuts.filter((_, at) => at % apart === turn % apart)) {
      const cut = parted(cast, [side]);
      const layout = wholeLayout(stage, cut);
      expect(placesOf(layout)).toEqual(placesOf(whole));
      const found = [...stageFaults(layout), ...linksWronglyCut(layout, cut)];
      // Two replicas in a row have one link, and one short wall across it.
      const isRow = count === 2 && whole.replicas[0]?.y === whole.replicas[1]?.y;
      if (layout.wall?.lines.length === 0 && !isRow) found.push("short walls");
      faults.push(...found.map((fault) => `${stage.width}x${stage.height}, ${scope}, ${side} alone: ${fault}`));
    }
  }
  expect(faults).toEqual([]);
});

it("the tag keeps off the signs at the upper corners of shops", () => {
  const cast = castOf(3, 3, "plain");
  for (const side of cutsInTwo(3)) {
    const { tag, clients } = wholeLayout({ width: 600, height: 593 }, parted(cast, [side]));
    const signs = clients.map(({ pill: { x, y, width }, align }) =>
      boxAt({ x: align === "end" ? x - 1 : x + width + 1, y: y - 1 }, { width: 18, height: 18 }),
    );
    expect(signs.filter((sign) => sharedArea(sign, present(tag, "a tag")) > 0)).toEqual([]);
  }
});

it("the search for wrong cuts finds a link that is left whole, and one that is cut", () => {
  const cast = castOf(3, 0);
  const layout = wholeLayout(DESK, parted(cast, sidesOf([1])));
  expect(linksWronglyCut(layout, parted(cast, sidesOf([2])))).toEqual(["1-3 is cut", "2-3 is left whole"]);
});

describe("more than two sides", () => {
  it("are parted by walls that meet", () => {
    const cast = parted(castOf(5), sidesOf([1, 2], [3], [4, 5]));
    const layout = wholeLayout(DESK, cast);
    const ends = present(layout.wall, "a wall").lines.flatMap((line) =>
      [line[0], line.at(-1)].map((end) => `${end?.x} ${end?.y}`),
    );
    expect([ends.length, new Set(ends).size]).toEqual([6, 4]);
    expect([...stageFaults(layout), ...linksWronglyCut(layout, cast)]).toEqual([]);
  });

  it.each([3, 5, 9])("leave no two of %i replicas together where each stands alone", (count) => {
    for (const stage of [DESK, { width: 390, height: 430 }]) {
      const cast = parted(
        castOf(count, 3, "plain"),
        replicaIds(count).map((id) => [id]),
      );
      const layout = wholeLayout(stage, cast);
      expect([...stageFaults(layout), ...linksWronglyCut(layout, cast)]).toEqual([]);
    }
  });

  it("include one of all who are in no group", () => {
    const layout = wholeLayout(DESK, { ...castOf(3, 0), groups: sidesOf([2]) });
    expect(layout.links.map(({ path }) => path.wallAt !== undefined)).toEqual([true, false, true]);
  });
});

it("interleaved sides have a short wall on every cut link", () => {
  const { wall, tag } = wholeLayout(DESK, { ...castOf(5, 0), groups: sidesOf([1, 3], [2, 4, 5]) });
  expect([wall?.lines.length, wall?.marks.length]).toEqual([0, 6]);
  expect(tag).toBeDefined();
});

describe("a client that a partition separates from its home", () => {
  it.each([3, 4, 5])("moves to a replica on its own side, and no other client of %i replicas moves", (count) => {
    for (const scope of ["plain", "all"] as const) {
      const cast = castOf(count, 3, scope);
      const whole = wholeLayout(DESK, cast);
      for (const alone of replicaIds(count)) {
        const cut = { ...cast, groups: [[alone]] };
        const layout = wholeLayout(DESK, cut);
        expect([...stageFaults(layout), ...linksWronglyCut(layout, cut)]).toEqual([]);
        expect(layout.clients.filter(({ anchor }) => anchor === alone)).toEqual([]);
        const staying = (_: unknown, at: number) => whole.clients[at]?.anchor !== alone;
        expect(layout.clients.filter(staying).map(({ pill }) => pill)).toEqual(
          whole.clients.filter(staying).map(({ pill }) => pill),
        );
      }
    }
  });

  it("has the tag of the cut even in a column, where its line is not drawn", () => {
    const cast = castOf(3, 12);
    expect(
      wholeLayout(DESK, { ...cast, groups: [cast.clients.slice(0, 1).map(({ clientId }) => clientId)] }).tag,
    ).toBeDefined();
  });

  it("stays, with a short wall on its line, when no replica is on its side", () => {
    const { wall, clients } = wholeLayout(DESK, { ...castOf(3, 1), groups: [replicaIds(3)] });
    expect([clients[0]?.anchor, wall?.lines.length, wall?.marks.length]).toEqual([1, 0, 1]);
  });
});

it("the numbers on links stand beside the tag of a wall, not under it", () => {
  for (const count of [2, 3, 5, 7]) {
    for (const alone of replicaIds(count)) {
      const { links, tag } = wholeLayout(DESK, parted(castOf(count), [[alone]]));
      for (const { labelAt } of links.filter(({ hasRateRoom }) => hasRateRoom))
        expect(sharedArea(labelBox(labelAt), present(tag, "a tag"))).toBe(0);
    }
  }
});

const NAMES = ["Virginia", "Singapore", "São Paulo"];
const GAPS: readonly RegionGap[] = [
  { between: [0, 1], roundTrip: millis(70) },
  { between: [0, 2], roundTrip: millis(236) },
  { between: [1, 2], roundTrip: millis(187) },
];

/** A cluster with clients and perhaps regions, and a cut of some kind. */
function anyCast(rng: ReturnType<typeof rngStream>, count: number): StageCast {
  const ids = replicaIds(count);
  const regionCount = Math.min(count, [0, 2, 3][nextBelow(rng, 3)] ?? 0);
  const regions = NAMES.slice(0, regionCount).map((name, at) => ({
    name,
    replicas: ids.filter((_, slot) => slot % regionCount === at),
  }));
  const cast = { ...castOf(count, 3, "plain"), regions, gaps: GAPS.filter(({ between }) => between[1] < regionCount) };
  const mixed: readonly ReplicaId[] = ids.filter(() => nextBelow(rng, 2) === 0);
  const casts = [
    cast,
    parted(cast, [mixed]),
    { ...cast, groups: [mixed] },
    parted(
      cast,
      regions.map(({ replicas }) => replicas),
    ),
  ];
  return casts[nextBelow(rng, casts.length)] ?? cast;
}

it.each([1, 2, 3, 5, 7, 9])(
  "nothing lies on anything with %i replicas, whatever the regions and the cut are",
  (count) => {
    const rng = rngStream(count, 1);
    for (let round = 0; round < cases(100, 1); round += 1) {
      const stage = present(STAGES[nextBelow(rng, STAGES.length)], "a stage");
      const cast = anyCast(rng, count);
      const layout = wholeLayout(stage, cast);
      const parts = layout.links.filter(
        ({ from, to, path }) => path.wallAt !== undefined && groupOf(cast.groups, from) === groupOf(cast.groups, to),
      );
      expect([...stageFaults(layout), ...parts], JSON.stringify([stage, cast])).toEqual([]);
    }
  },
);
