// Tests that a message's label belongs to its own link and points at its receiver, in every kind of layout.
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { type Address, CONTROLLER, isClient, replicaIds } from "../../../../src/base/ids.ts";
import { millis } from "../../../../src/base/units.ts";
import { placeController } from "../../../../src/view/layout/controller/controllerPlacement.ts";
import { findLabelTrack, placeOnTrack } from "../../../../src/view/layout/following/messageLabelPlacement.ts";
import {
  type Box,
  distanceToSegment,
  gapBetween,
  movePoint,
  type Point,
  segmentIntersectsBox,
} from "../../../../src/view/layout/geometry.ts";
import { flattenPath, type LinkPath, reversePath } from "../../../../src/view/layout/network/linkPaths.ts";
import type { StageLayout } from "../../../../src/view/layout/stage/stageLayout.ts";
import type { StageScope, StageSize } from "../../../../src/view/layout/stage/stageSizes.ts";
import { caseCount } from "../../../support/cases.ts";
import { c1, r1 } from "../../../support/frameBuilders.ts";
import { buildLayoutInput, layOutStage, TEST_STAGE_SIZES } from "../../../support/layoutChecks.ts";

/** The stage beside the Write panel, in stage units. */
const SCREENS = [
  { name: "portrait", size: { width: 390, height: 270 }, scope: "plain" },
  { name: "landscape", size: { width: 438, height: 245 }, scope: "plain" },
  { name: "laptop", size: { width: 860, height: 560 }, scope: "plain" },
  { name: "presenter", size: { width: 440, height: 295 }, scope: "presented" },
] as const;
const KINDS = ["raft", "leaderless", "controller", "regions"] as const;
/** The size of "€149" and of "✓ ack". */
const LABEL = { width: 50, height: 20 };

function layOut(size: StageSize, scope: StageScope, kind: (typeof KINDS)[number], count: number, isFollowing = true) {
  const regions = [0, 1, 2].map((index) => ({
    name: `Region ${index}`,
    replicas: replicaIds(count).filter((id) => (id - 1) % 3 === index),
  }));
  const regionRoundTrips = [
    { between: [0, 1], roundTrip: millis(70) },
    { between: [0, 2], roundTrip: millis(236) },
    { between: [1, 2], roundTrip: millis(187) },
  ] as const;
  return layOutStage(size, {
    ...buildLayoutInput(count, 3, scope),
    isFollowing,
    hasLog: kind !== "leaderless",
    ...(kind === "controller" && { controller: placeController(size, count) }),
    ...(kind === "regions" && { ring: regions.flatMap(({ replicas }) => replicas), regions, regionRoundTrips }),
  });
}

function measureGap(point: Point, path: LinkPath): number {
  return Math.min(...flattenPath(path).map((line) => distanceToSegment(point, line)));
}

function hits(layout: StageLayout, receiver: Address, start: Point, heading: Point): boolean {
  const ray = { a: start, b: movePoint(start, heading, layout.size.width + layout.size.height) };
  const replica = layout.replicas.find(({ replicaId }) => replicaId === receiver);
  const box = replica?.box ?? layout.clients.find(({ clientId }) => clientId === receiver)?.box ?? layout.controller;
  return segmentIntersectsBox(ray, assertDefined(box, "the receiver"));
}

it("keeps each label nearest to its own link or tethers it there, with its arrow pointing at the receiver", async () => {
  const cases = fc.record({
    size: fc.constantFrom(...SCREENS.map(({ size }) => size), ...TEST_STAGE_SIZES),
    scope: fc.constantFrom<StageScope>("plain", "presented", "all"),
    kind: fc.constantFrom(...KINDS),
    count: fc.integer({ min: 3, max: 9 }),
    isFollowing: fc.boolean(),
    width: fc.integer({ min: 40, max: 110 }),
    progresses: fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 1, maxLength: 3 }),
  });
  const property = fc.property(cases, ({ size, scope, kind, count, isFollowing, width, progresses }) => {
    const layout = layOut(size, scope, kind, count, isFollowing);
    const drawnLinks = layout.links.filter(({ from }) => !(layout.hasClientColumns && isClient(from)));
    const ends = [
      ...layout.replicas.map(({ replicaId }) => replicaId),
      ...layout.clients.map(({ clientId }) => clientId),
    ];
    const pairs = [...ends, ...(layout.controller ? [CONTROLLER] : [])].flatMap(
      (end): (readonly [Address, Address])[] =>
        end === r1
          ? []
          : [
              [end, r1],
              [r1, end],
            ],
    );
    for (const [from, to] of pairs) {
      const path = assertDefined(layout.pathBetween(from, to), "a link");
      const others = drawnLinks.filter((link) => ![link.from, link.to].every((end) => end === from || end === to));
      const track = findLabelTrack(layout, path, { ...LABEL, width }, 1, layout.obstacles);
      const placed: Box[] = [];
      for (const progress of progresses) {
        const slot = placeOnTrack(track, progress, placed);
        if (slot === undefined) continue;
        placed.push(slot);
        const nearestOther = Math.min(...others.map((link) => measureGap(slot.centre, link.path)));
        if (slot.tether === undefined)
          expect(measureGap(slot.centre, path), `${from} to ${to}`).toBeLessThanOrEqual(nearestOther);
        else {
          expect(measureGap(slot.tether.b, path)).toBeLessThan(2);
          const earlier = placed.slice(0, -1);
          const freeSlots = track.slots.filter((free) => earlier.every((box) => gapBetween(free, box) >= 1));
          expect(freeSlots.filter(({ tether }) => tether === undefined)).toEqual([]);
        }
        expect(hits(layout, to, slot.arrowBase, slot.heading), `${from} points at ${to}`).toBe(true);
      }
    }
  });
  await fc.assert(property, { numRuns: caseCount(400, 40) });
});

it.each(SCREENS)("needs no tether for c1's write to three replicas: $name", ({ size, scope }) => {
  for (const kind of ["raft", "leaderless"] as const) {
    const layout = layOut(size, scope, kind, 3);
    for (const { from, to, path } of layout.links.filter((link) => link.from === c1 || !isClient(link.from)))
      for (const way of [path, reversePath(path)])
        for (const progress of [0, 0.5, 1]) {
          const slot = placeOnTrack(findLabelTrack(layout, way, LABEL, 1, layout.obstacles), progress, []);
          expect(assertDefined(slot, "a place").tether, `${kind}: ${from} and ${to}`).toBeUndefined();
        }
  }
});
