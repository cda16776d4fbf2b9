// One rule finds a place for everything on any stage: nothing lies on anything, and nothing is given up without need.
import { describe, expect, it } from "vitest";
import { present } from "../../../src/base/assert.ts";
import { clientId, replicaId, replicaIds } from "../../../src/base/ids.ts";
import { millis } from "../../../src/base/units.ts";
import { DISTANCES } from "../../../src/view/layout/distances.ts";
import {
  centreOf,
  distance,
  distanceToBox,
  distanceToSegment,
  inflated,
  linesBetween,
  type Point,
  segmentsCross,
  segmentsOf,
  sharedArea,
} from "../../../src/view/layout/geometry.ts";
import { lengthOf, straightPieces } from "../../../src/view/layout/linkPaths.ts";
import type { StageCast } from "../../../src/view/layout/stageCast.ts";
import type { StageLayout } from "../../../src/view/layout/stageLayout.ts";
import { wholeLayout } from "../../../src/view/layout/wholeLayout.ts";
import { cases } from "../../support/cases.ts";
import { castOf, cutsInTwo, parted, STAGES, stageFaults } from "../../support/stages.ts";

const DESK = { width: 998, height: 754 };
const PHONE = { width: 390, height: 430 };
const COUNTS = [1, 2, 3, 4, 5, 6, 7, 8, 9];

it.each(COUNTS)("%i replicas, their cards and their clients lie on nothing, and are whole on the stage", (count) => {
  const all = STAGES.flatMap((stage) =>
    [0, 3, 12].flatMap((clients) => (["plain", "all", "window"] as const).map((scope) => ({ stage, clients, scope }))),
  );
  // Every commit tries one case in 29, and other ones for each number of replicas.
  const every = cases(1, 29);
  const faults = all
    .filter((_, at) => at % every === count % every)
    .flatMap(({ stage, clients, scope }) => {
      const layout = wholeLayout(stage, castOf(count, clients, scope));
      expect(layout.replicas).toHaveLength(count);
      return stageFaults(layout).map(
        (fault) => `${stage.width}x${stage.height}, ${clients} clients, ${scope}: ${fault}`,
      );
    });
  expect(faults).toEqual([]);
});

/** The cast with these replicas so many steps away. */
function pulled(cast: StageCast, steps: Readonly<Record<number, number>>): StageCast {
  const far = cast.ring.flatMap((id) => {
    const step = steps[id] ?? 0;
    return step === 0 ? [] : [{ replicaId: id, step, distance: present(DISTANCES[step], "a distance") }];
  });
  return { ...cast, far };
}

describe("with replicas far away", () => {
  it.each(COUNTS.slice(1))("nothing of %i lies on anything or leaves the stage, also with a cut", (count) => {
    const all = STAGES.flatMap((stage) =>
      [3, 12].flatMap((clients) =>
        (["plain", "all", "window"] as const).flatMap((scope) =>
          [1, 2, 3].map((step) => ({ stage, clients, scope, step })),
        ),
      ),
    );
    const every = cases(1, 149);
    const faults = all.flatMap(({ stage, clients, scope, step }, at) => {
      if (at % every !== (17 * count) % every) return [];
      // Each replica has its turn, alone and with another one.
      const [one, other] = [1 + (at % count), 1 + ((at >> 2) % count)];
      const cast = pulled(castOf(count, clients, scope), at % 4 === 0 ? { [other]: 2, [one]: step } : { [one]: step });
      const side = present(cutsInTwo(count)[at % cutsInTwo(count).length], "a side");
      const cut = parted(cast, [side, cast.ring.filter((id) => !side.includes(id))]);
      const name = `${stage.width}x${stage.height}, ${clients} clients, ${scope}, r${one} ${step} away, case ${at}`;
      const usual = wholeLayout(stage, { ...cast, far: [] });
      const [whole, walled] = [wholeLayout(stage, cast), wholeLayout(stage, cut)];
      expect(whole.clients, name).toHaveLength(usual.clients.length);
      return [...stageFaults(whole), ...stageFaults(walled)].map((fault) => `${name}: ${fault}`);
    });
    expect(faults).toEqual([]);
  });

  it.each([3, 5])("each step takes one of %i further from the others, and a link of it says its latency", (count) => {
    for (const stage of [DESK, PHONE]) {
      for (const id of replicaIds(cases(count, 2))) {
        const layouts = [0, 1, 2, 3].map((step) =>
          wholeLayout(stage, pulled(castOf(count, 3, "plain"), { [id]: step })),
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
        expect(layouts.map(({ links }) => links.some(({ tellsFar }) => tellsFar))).toEqual([false, true, true, true]);
      }
    }
  });

  it("three keep most of their size on the low stage of a lecture", () => {
    const scaleAt = (step: number) =>
      wholeLayout({ width: 1040, height: 422 }, pulled(castOf(3, 1, "plain"), { 3: step })).sizes.scale;
    expect(scaleAt(3) / scaleAt(0)).toBeGreaterThan(0.72);
  });

  it("one that a person holds is at the pointer as far as the stage goes, also on another one and across a wall", () => {
    const cast = pulled(castOf(3, 3, "plain"), { 3: 1 });
    const cut = parted(cast, [[replicaId(3)], replicaIds(2)]);
    const { replicas, sizes } = wholeLayout(DESK, cast);
    const heldAt = (at: Point) => {
      const { x, y } = present(
        wholeLayout(DESK, { ...cut, held: { replicaId: replicaId(3), at, beyond: 0 } }).replicas[2],
        "r3",
      );
      return { x, y };
    };
    for (const { x, y } of replicas) expect(heldAt({ x, y })).toEqual({ x, y });
    expect(heldAt({ x: -500, y: 5_000 })).toEqual({ x: sizes.reach, y: DESK.height - sizes.reach });
  });
});

it("the search for faults finds things on one another, off the stage and under a wall", () => {
  const layout = wholeLayout(DESK, castOf(3, 1, "plain"));
  const first = present(layout.replicas[0], "r1");
  const client = present(layout.clients[0], "c1");
  const { x, y } = first.card;
  expect(stageFaults({ ...layout, clients: [{ ...client, pill: first.card }] })).toEqual([
    `card of r1 on client ${client.clientId}`,
  ]);
  expect(stageFaults({ ...layout, size: { ...DESK, height: 500 } })).toContain("r2 off the stage");
  const wall = { lines: [[first, { x: x + 5, y: y + 5 }]], marks: [], width: 8 };
  expect(stageFaults({ ...layout, wall })).toEqual(["wall on card of r1", "wall on r1"]);
});

it.each([PHONE, { width: 521, height: 282 }])(
  "the messages of a client stay on the stage and pass under none of nine replicas, $width x $height",
  (stage) => {
    const { replicas, clients, sizes, pathBetween } = wholeLayout(stage, castOf(9, 3, "plain"));
    expect(clients).toHaveLength(3);
    for (const { clientId } of clients) {
      for (const target of replicas) {
        const pieces = straightPieces(present(pathBetween(clientId, target.replicaId), "a path"));
        expect(pieces.filter(({ b }) => distanceToBox(b, { x: 0, y: 0, ...stage }) > 0)).toEqual([]);
        const passed = replicas.filter((one) => pieces.some((piece) => distanceToSegment(one, piece) < sizes.reach));
        expect(passed.filter((one) => one !== target)).toEqual([]);
      }
    }
  },
);

it("the messages of a client bend through no wall on their way to a replica of its own side", () => {
  const cast = castOf(9, 3, "plain");
  const [c1, c2, c3] = [clientId(1), clientId(2), clientId(3)];
  const others = replicaIds(9).slice(2);
  const groups = [
    [...replicaIds(2), c1, c2],
    [...others, c3],
  ];
  const bent = [PHONE, { width: 824, height: 396 }, { width: 964, height: 440 }].flatMap((stage) => {
    const { pathBetween } = wholeLayout(stage, { ...cast, groups });
    return others.map((id) => present(pathBetween(c3, id), "a path")).filter(({ control }) => control !== undefined);
  });
  expect(bent.length).toBeGreaterThan(0);
  expect(bent.filter(({ wallAt }) => wallAt !== undefined)).toEqual([]);
});

it("a few clients in columns stand on their own side of every wall", () => {
  const cast = castOf(9, 3, "plain");
  for (const side of cutsInTwo(9).filter((_, at) => at % cases(1, 7) === 0)) {
    const layout = wholeLayout(
      { width: 320, height: 160 },
      parted(cast, [side, cast.ring.filter((id) => !side.includes(id))]),
    );
    const walls = present(layout.wall, "a wall").lines.flatMap(segmentsOf);
    const beyond = layout.clients.filter(({ pill, anchor }) => {
      const way = { a: centreOf(pill), b: present(layout.replicas[anchor - 1], "its replica") };
      return walls.filter((wall) => segmentsCross(wall, way)).length % 2 === 1;
    });
    expect([layout.isCrowd, walls.length > 0, beyond, stageFaults(layout)]).toEqual([true, true, [], []]);
  }
});

describe("the ring", () => {
  it("has r1 on top and goes clockwise", () => {
    const { replicas } = wholeLayout(DESK, castOf(5));
    expect(replicas.map(({ x }) => Math.sign(x - DESK.width / 2))).toEqual([0, 1, 1, -1, -1]);
    const heights = replicas.slice(0, 3).map(({ y }) => y);
    expect(heights).toEqual(heights.toSorted((a, b) => a - b));
  });

  it.each([2, 3, 4, 5])("of %i has links on which a message can be followed", (count) => {
    for (const stage of [DESK, PHONE]) {
      const { links, sizes } = wholeLayout(stage, castOf(count, 0, "plain"));
      for (const { path } of links)
        expect(lengthOf(path) + 2 * sizes.linkGap).toBeGreaterThanOrEqual(134 * sizes.scale);
    }
  });
});

describe("words and clients", () => {
  it.each(COUNTS)("all stay with %i replicas, on a desk and on a phone", (count) => {
    for (const stage of [DESK, PHONE]) {
      for (const scope of ["plain", "all"] as const) {
        const { sizes, clients, isCrowd } = wholeLayout(stage, castOf(count, 3, scope));
        expect({ shows: sizes.shows, clients: clients.length, isCrowd }).toEqual({
          shows: "words",
          clients: 3,
          isCrowd: false,
        });
        if (stage === DESK) expect(sizes.isTerse).toBe(false);
      }
    }
  });

  it("get fewer in the order: long words, all words, clients", () => {
    const shown = [1, 0.4, 0.2].map((share) => {
      const { sizes, clients } = wholeLayout({ width: 1_100 * share, height: 800 * share }, castOf(7, 3, "plain"));
      return [sizes.isTerse, sizes.shows === "words", clients.length];
    });
    expect(shown).toEqual([
      [false, true, 3],
      [true, true, 3],
      [true, false, 0],
    ]);
  });

  it.each([3, 9])("35 clients stand in columns beside %i replicas", (count) => {
    for (const stage of [DESK, PHONE, { width: 683, height: 249 }]) {
      const layout = wholeLayout(stage, castOf(count, 35));
      expect([layout.isCrowd, layout.clients.length, stageFaults(layout)]).toEqual([true, 35, []]);
    }
  });
});

describe.each([3, 5])("the story of the plain picture with %i replicas", (count) => {
  const cast = castOf(count, 3, "plain");
  const standsOf = ({ replicas, clients }: StageLayout) => [replicas.map(({ x, y }) => [x, y]), clients];

  it.each([DESK, { width: 870, height: 574 }])("gets larger logs on $width x $height, and nothing moves", (stage) => {
    const [usual, told] = [wholeLayout(stage, cast), wholeLayout(stage, { ...cast, readsLogs: true })];
    expect(told.sizes.cellHeight).toBeGreaterThan(usual.sizes.cellHeight);
    expect([stageFaults(told), standsOf(told)]).toEqual([[], standsOf(usual)]);
  });

  it.each([DESK, { width: 870, height: 574 }])("gets room for lost changes on $width x $height", (stage) => {
    for (const loser of replicaIds(count)) {
      const told = wholeLayout(stage, { ...cast, readsLogs: true, loser });
      const taller = told.replicas.filter(({ card }) => card.height > told.sizes.card.height);
      // Five replicas fill the smaller stage. A card without room for a line counts the changes in its title.
      if (stage === DESK || count === 3) expect(taller.map((replica) => replica.replicaId)).toEqual([loser]);
      expect([stageFaults(told), standsOf(told)]).toEqual([[], standsOf(wholeLayout(stage, cast))]);
    }
  });
});

it.each([PHONE, { width: 360, height: 245 }])(
  "a finger touches at least 24 px and never two things, $width x $height",
  (stage) => {
    for (const count of cases(9, 4) === 9 ? COUNTS : [1, 3, 5, 9]) {
      const { replicas, clients } = wholeLayout(stage, castOf(count));
      for (const { touch } of replicas) expect(2 * touch).toBeGreaterThanOrEqual(24);
      for (const { a, b } of linesBetween(replicas)) expect(distance(a, b) - a.touch - b.touch).toBeGreaterThan(-0.001);
      const touched = clients.map(({ pill, touch }) => inflated(pill, touch));
      for (const [at, box] of touched.entries()) {
        expect(Math.min(box.width, box.height)).toBeGreaterThanOrEqual(24);
        for (const other of touched.slice(at + 1)) expect(sharedArea(box, other)).toBe(0);
        for (const replica of replicas)
          expect(distanceToBox(replica, box)).toBeGreaterThanOrEqual(replica.touch - 0.001);
      }
    }
  },
);

it("a stage that is much too low, as while a window changes its size, still has every replica, and with 60 px every client", () => {
  const regions = [
    { name: "Ireland", replicas: replicaIds(2) },
    { name: "Sydney", replicas: [replicaId(3)] },
  ];
  const gaps = [{ between: [0, 1], roundTrip: millis(254) }] as const;
  const on = (height: number) => wholeLayout({ width: 422, height }, { ...castOf(3), regions, gaps });
  expect([on(60).replicas.length, on(60).clients.length, on(1).replicas.length]).toEqual([3, 3, 3]);
});
