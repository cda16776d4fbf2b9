// Tests that distances on a region map are proportional to latency, and that nothing hides them.
import { describe, expect, it } from "vitest";
import { assertDefined } from "../../../../src/base/assert.ts";
import { clientIds, type ReplicaId, replicaId, replicaIds } from "../../../../src/base/ids.ts";
import { nextBetween, rngStream } from "../../../../src/base/rng.ts";
import { millis } from "../../../../src/base/units.ts";
import type { LinkOverride, RunConfig } from "../../../../src/model/protocol/config/config.ts";
import { defaultRun } from "../../../../src/model/protocol/config/defaults.ts";
import type { RegionRoundTrip } from "../../../../src/model/protocol/network/roundTrips.ts";
import { listFollowingVariants } from "../../../../src/view/layout/following/followingVariants.ts";
import {
  centreOf,
  distance,
  distanceToBox,
  distanceToSegment,
  encloses,
  inflateBox,
  overlapArea,
  segmentIntersectsBox,
  segmentsOf,
} from "../../../../src/view/layout/geometry.ts";
import type { LinkLayout } from "../../../../src/view/layout/network/linkLabels.ts";
import { flattenPath, linkPathLength } from "../../../../src/view/layout/network/linkPaths.ts";
import { layoutQuorumArc } from "../../../../src/view/layout/network/quorumArc.ts";
import { distantRegionGaps } from "../../../../src/view/layout/network/regionMap.ts";
import { CLIENT_COLUMNS_THRESHOLD } from "../../../../src/view/layout/stage/clientColumns.ts";
import { computeFullLayout } from "../../../../src/view/layout/stage/fullLayout.ts";
import type { StageInput } from "../../../../src/view/layout/stage/stageInput.ts";
import type { StageLayout } from "../../../../src/view/layout/stage/stageLayout.ts";
import { caseCount } from "../../../support/cases.ts";
import { findLayoutOverlaps } from "../../../support/layoutChecks.ts";

const stages = [
  { name: "1920x1080", width: 1604, height: 830 },
  { name: "1440x900", width: 1124, height: 696 },
  { name: "1280x720", width: 964, height: 516 },
  { name: "a phone", width: 390, height: 386 },
];

/** The replica count of each region, and the round trip between each pair in milliseconds. */
interface RegionSetup {
  readonly counts: readonly number[];
  readonly trips: readonly number[];
}

function castOf(
  { counts, trips }: RegionSetup,
  clientCount = 3,
): StageInput & { readonly regionRoundTrips: readonly RegionRoundTrip[] } {
  const replicaCount = counts.reduce((sum, count) => sum + count, 0);
  const ids = replicaIds(replicaCount);
  const regions = counts.map((count, at) => {
    const start = counts.slice(0, at).reduce((sum, before) => sum + before, 0);
    return { name: `Region ${at + 1}`, replicas: ids.slice(start, start + count) };
  });
  const pairs = counts.flatMap((_, at) => counts.slice(at + 1).map((_count, next) => [at, at + 1 + next] as const));
  const regionRoundTrips = pairs.map(
    (between, at): RegionRoundTrip => ({ between, roundTrip: millis(trips[at] ?? 100) }),
  );
  const clients = clientIds(clientCount).map((clientId, at) => ({
    clientId,
    homeReplica: replicaId((at % replicaCount) + 1),
  }));
  return { ring: ids, clients, groups: [], regions, regionRoundTrips };
}

const measured: readonly (readonly [string, RegionSetup])[] = [
  ["one in each of three", { counts: [1, 1, 1], trips: [70.5, 236, 187] }],
  ["two, two and one", { counts: [2, 2, 1], trips: [70.5, 236, 187] }],
  ["two and one", { counts: [2, 1], trips: [70.5] }],
  ["three and two", { counts: [3, 2], trips: [30] }],
];

/** Inter-region links, grouped by round-trip time. */
function byGap({ links }: StageLayout): readonly (readonly LinkLayout[])[] {
  const gaps = new Set(
    links.flatMap(({ regionRoundTrip }) => (regionRoundTrip === undefined ? [] : [regionRoundTrip])),
  );
  return [...gaps].map((gap) => links.filter((link) => link.regionRoundTrip === gap));
}

describe.each(stages.slice(caseCount(0, 3)))("the map of regions on $name", (stage) => {
  const layouts = new Map<RegionSetup, StageLayout>();
  /** Cached, because several tests use the same layout. */
  const layoutOf = (cast: RegionSetup) => {
    const layout = layouts.get(cast) ?? computeFullLayout(stage, castOf(cast));
    layouts.set(cast, layout);
    return layout;
  };

  it("makes link length proportional to latency with one replica per region", () => {
    const rng = rngStream(stage.width, 1);
    for (let round = 0; round < caseCount(60, 2); round += 1) {
      const [a, b] = [nextBetween(rng, 100, 200), nextBetween(rng, 100, 200)];
      const cast = castOf({ counts: [1, 1, 1], trips: [a, b, nextBetween(rng, 100, Math.min(200, a + b))] });
      const layout = computeFullLayout(stage, cast);
      const scale = assertDefined(
        layout.mapScale,
        `a map for ${cast.regionRoundTrips.map(({ roundTrip }) => roundTrip).join()}`,
      );
      const between = layout.links.filter(({ regionRoundTrip }) => regionRoundTrip !== undefined);
      expect(between).toHaveLength(3);
      for (const { path, regionRoundTrip = 0 } of between)
        expect(linkPathLength(path)).toBeCloseTo(regionRoundTrip * scale, 0);
    }
  });

  it.each(measured)("%s: the mean link length between two regions is proportional to latency", (_name, cast) => {
    const layout = layoutOf(cast);
    const scale = assertDefined(layout.mapScale, "a map");
    for (const links of byGap(layout)) {
      const mean = links.reduce((sum, { path }) => sum + linkPathLength(path), 0) / links.length;
      // A link that curves around a glyph is slightly longer.
      expect(Math.abs(mean / ((links[0]?.regionRoundTrip ?? 0) * scale) - 1)).toBeLessThan(0.08);
      expect(links.filter(({ showsRegionRoundTrip }) => showsRegionRoundTrip === true)).toHaveLength(1);
    }
  });

  it.each(measured)("%s: no card hides a link, a glyph or another card, and all is on the stage", (_name, cast) => {
    const layout = layoutOf(cast);
    const { replicas, links, sizes } = layout;
    const field = { x: 0, y: 0, width: stage.width, height: stage.height };
    for (const { card, replicaId: id } of replicas) {
      expect(encloses(field, card), `card of r${id}`).toBe(true);
      for (const other of replicas) {
        expect(distanceToBox(other, card), `card of r${id}`).toBeGreaterThanOrEqual(sizes.outerRadius);
        if (other.replicaId !== id) expect(overlapArea(card, other.card), `card of r${id}`).toBe(0);
      }
      // A curved link may pass behind a card.
      const straight = links.filter(({ path }) => path.controlPoint === undefined);
      const hidden = straight.filter(
        ({ regionRoundTrip, path }) =>
          regionRoundTrip !== undefined && flattenPath(path).some((a) => segmentIntersectsBox(a, card)),
      );
      expect(hidden, `card of r${id}`).toEqual([]);
    }
  });

  it.each(measured)("%s: no link runs through a glyph, and no distance is written over a name", (_name, cast) => {
    const { replicas, links, sizes, regions } = layoutOf(cast);
    for (const { from, to, path, labelCentre, showsRegionRoundTrip } of links) {
      for (const other of replicas.filter(({ replicaId: id }) => id !== from && id !== to)) {
        const room = Math.min(...flattenPath(path).map((piece) => distanceToSegment(other, piece)));
        expect(room, `r${from} to r${to} at r${other.replicaId}`).toBeGreaterThan(sizes.discRadius / 2);
      }
      const names = regions.filter(
        ({ label }) => showsRegionRoundTrip === true && distanceToBox(labelCentre, assertDefined(label, "a name")) < 10,
      );
      expect(names, `r${from} to r${to}`).toEqual([]);
    }
  });

  it.each(measured)("%s: every client is closer to its own region than to any other", (_name, cast) => {
    for (const clientCount of [3, 8]) {
      const whole = castOf(cast, clientCount);
      const { clients, replicas } = computeFullLayout(stage, whole);
      expect(clients).toHaveLength(clientCount);
      for (const { clientId, clientBox } of clients) {
        const home = whole.clients.find((client) => client.clientId === clientId)?.homeReplica;
        const own = assertDefined(
          (whole.regions ?? []).find((region) => region.replicas.some((id) => id === home)),
          "a home",
        );
        const isOwn = (id: ReplicaId) => own.replicas.includes(id);
        const nearest = (side: boolean) =>
          Math.min(
            ...replicas
              .filter((place) => isOwn(place.replicaId) === side)
              .map((at) => distance(at, centreOf(clientBox))),
          );
        expect(nearest(true), `c${clientId} of ${own.name}, of ${clientCount}`).toBeLessThan(nearest(false));
      }
    }
  });

  it.each(measured)("%s: a partition between regions crosses only inter-region links", (_name, cast) => {
    const whole = castOf(cast);
    const groups = (whole.regions ?? []).map(({ replicas }) => [...replicas]);
    const layout = computeFullLayout(stage, { ...whole, clients: [], groups });
    // `partitionFraction` is where messages are shown being dropped.
    for (const { from, to, path, regionRoundTrip } of layout.links) {
      expect(path.partitionFraction !== undefined, `r${from} to r${to}`).toBe(regionRoundTrip !== undefined);
    }
  });
});

describe("the map of regions", () => {
  const stage = { width: 1124, height: 696 };

  it("falls back to the ring for four regions or distances that form no triangle", () => {
    const four = computeFullLayout(stage, castOf({ counts: [1, 1, 1, 1], trips: [70, 80, 90, 100, 110, 120] }));
    expect(four.mapScale).toBeUndefined();
    expect(four.links.filter(({ showsRegionRoundTrip }) => showsRegionRoundTrip === true)).toHaveLength(6);
    expect(computeFullLayout(stage, castOf({ counts: [1, 1, 1], trips: [10, 200, 10] })).mapScale).toBeUndefined();
  });

  it("falls back to the ring when clients are in columns", () => {
    const cast = { counts: [1, 1, 1], trips: [70, 80, 90] };
    expect(computeFullLayout(stage, castOf(cast, CLIENT_COLUMNS_THRESHOLD - 1)).mapScale).toBeDefined();
    expect(computeFullLayout(stage, castOf(cast, CLIENT_COLUMNS_THRESHOLD)).mapScale).toBeUndefined();
  });

  it("is drawn only where regions are further apart than their own replicas", () => {
    const { network } = defaultRun(1);
    const regions = castOf({ counts: [2, 1], trips: [0] }).regions ?? [];
    expect(distantRegionGaps(network, regions)).toEqual([]);
    const near = { ...network.quality, latency: { kind: "constant", value: millis(1) } } as const;
    const overrides: readonly LinkOverride[] = [
      { from: replicaId(1), to: replicaId(2), quality: near },
      { from: replicaId(2), to: replicaId(1), quality: near },
    ];
    expect(distantRegionGaps({ ...network, overrides }, regions)).toEqual([{ between: [0, 1], roundTrip: millis(25) }]);
  });

  it.each([1, 2, 3])("draws the quorum arc out to the W-th nearest replica for W = %i", (writeQuorum) => {
    const cast = castOf({ counts: [1, 1, 1], trips: [70, 236, 187] });
    const { cluster, network, ...rest } = defaultRun(1);
    const overrides = cast.regionRoundTrips.flatMap(({ between: [one, other], roundTrip }): readonly LinkOverride[] => {
      const [from, to] = [replicaId(one + 1), replicaId(other + 1)];
      const quality = { ...network.quality, latency: { kind: "constant", value: millis(roundTrip / 2_000) } } as const;
      return [
        { from, to, quality },
        { from: to, to: from, quality },
      ];
    });
    const config: RunConfig = { ...rest, cluster: { ...cluster, writeQuorum }, network: { ...network, overrides } };
    const layout = computeFullLayout(stage, cast);
    const arc = layoutQuorumArc(layout, config, replicaId(1), 120);
    if (writeQuorum === 1) return expect(arc).toBeUndefined();
    const routes = layout.clients.flatMap(({ clientId }) => layout.pathBetween(clientId, replicaId(1)) ?? []);
    const { label } = assertDefined(arc, "an arc");
    expect(routes.flatMap(flattenPath).filter((line) => segmentIntersectsBox(line, label))).toEqual([]);
    const [leader, ...copies] = layout.replicas;
    const copy = assertDefined(copies[writeQuorum - 2], "the W-th copy");
    const edge = distance(assertDefined(leader, "the leader"), copy) - layout.sizes.outerRadius - layout.sizes.linkGap;
    expect(assertDefined(arc, "an arc").radius).toBeCloseTo(edge, 0);
    for (const size of stages.filter(({ width }) => width > 900)) {
      const other = computeFullLayout(size, cast);
      const { from, to } = assertDefined(layoutQuorumArc(other, config, replicaId(1), 136), `an arc at ${size.name}`);
      for (const end of [from, to]) {
        expect(distanceToBox(end, { x: 0, y: 0, ...size })).toBe(0);
        expect(other.obstacles.boxes.filter((box) => distanceToBox(end, box) === 0)).toEqual([]);
      }
    }
    return undefined;
  });
});

it.each([
  { width: 1124, height: 696 },
  { width: 964, height: 516 },
  { width: 390, height: 284 },
])("keeps a distance label clear of the partition line at $width x $height", (size) => {
  const cast = castOf({ counts: [2, 2], trips: [71] }, 4);
  const groups = (cast.regions ?? []).map(({ replicas }) => [
    ...replicas,
    ...cast.clients.filter(({ homeReplica }) => replicas.includes(homeReplica)).map(({ clientId }) => clientId),
  ]);
  const layout = computeFullLayout(size, { ...cast, groups });
  const { x, y } = assertDefined(
    layout.links
      .flatMap(({ labelCentre, showsRegionRoundTrip }) => (showsRegionRoundTrip === true ? [labelCentre] : []))
      .at(0),
    "the distance",
  );
  const walls = assertDefined(layout.partitionBoundary, "a wall").lines.flatMap(segmentsOf);
  const label = { x: x - 24, y: y - 8, width: 48, height: 16 };
  expect(walls.filter((wall) => segmentIntersectsBox(wall, inflateBox(label, 6)))).toEqual([]);
});

it.each([276, 282, 288])("keeps everything apart on a phone's stage of %i pixels over a tall panel", (height) => {
  const { regions = [], ...cast } = castOf({ counts: [2, 2, 1], trips: [71, 254, 198] }, 5);
  const named = ["Ireland", "Virginia", "Sydney"].flatMap((name, at) => {
    const region = regions[at];
    return region === undefined ? [] : [{ ...region, name }];
  });
  const layout = computeFullLayout({ width: 390, height }, { ...cast, regions: named });
  const distances = layout.links.flatMap(({ labelCentre, showsRegionRoundTrip }) =>
    showsRegionRoundTrip === true ? [labelCentre] : [],
  );
  const boxes = [
    ...layout.replicas.map(({ card }) => card),
    ...layout.clients.map(({ clientBox }) => clientBox),
    ...layout.regions.flatMap(({ label }) => label ?? []),
    // As wide as "254 ms".
    ...distances.map(({ x, y }) => ({ x: x - 24, y: y - 8, width: 48, height: 16 })),
  ];
  const covering = boxes.flatMap((box, at) => boxes.slice(at + 1).filter((other) => overlapArea(box, other) > 0));
  expect(distances).toHaveLength(3);
  expect(covering).toEqual([]);
});

it.each([
  { width: 854, height: 568 },
  { width: 1124, height: 696 },
])("moves no replica or client when an item is followed: $width", (size) => {
  const input = { ...castOf({ counts: [1, 1, 1], trips: [70.5, 236, 187] }), scope: "plain" } as const;
  const listPlaces = ({ replicas, clients }: StageLayout) => [
    ...replicas.map(({ x, y }) => ({ x, y })),
    ...clients.map(({ clientBox }) => clientBox),
  ];
  const following = computeFullLayout(size, { ...input, variants: listFollowingVariants("plain", true) });
  expect(following.sizes.copySpace).toBeDefined();
  expect(findLayoutOverlaps(following)).toEqual([]);
  expect(listPlaces(following)).toEqual(listPlaces(computeFullLayout(size, input)));
});
