/** Puts replicas and clients into their slots, with the largest boxes that fit. No fault and no election affects this. */

import { mean, sum } from "d3";
import { assertDefined } from "../../../base/assert.ts";
import {
  type Box,
  boxCentredAt,
  clampBetween,
  distance,
  edgeTowards,
  encloses,
  gapBetween,
  linesBetween,
} from "../geometry.ts";
import { frameRegions, REGION_FRAME, type RegionBox } from "../network/regionBoxes.ts";
import {
  CLIENT_COLUMN_WIDTH,
  CLIENT_COLUMNS_THRESHOLD,
  type ClientLayout,
  MIN_FIGURE_GAP,
  measureClientLink,
  placeClient,
  placeInColumns,
  type ReplicaLayout,
  STAGE_MARGIN,
  type Surroundings,
} from "./clientSlots.ts";
import { placeOnRing, type RingShape } from "./ring.ts";
import type { StageMembers } from "./stageInput.ts";
import {
  BOX_SIZES,
  type BoxSize,
  computeStageSizes,
  PLAIN_SIZES,
  SMALL_CLUSTER_SIZE,
  type StageSize,
  type StageSizes,
} from "./stageSizes.ts";

type ClientPlaces = "beside" | "columns" | "none";

export interface Arrangement extends Surroundings {
  readonly clients: readonly ClientLayout[];
  readonly clientPlaces: ClientPlaces;
  readonly regions: readonly RegionBox[];
}

/** Best first: the clients leave their replicas, and then the stage, before the boxes lose their contents. */
const PLANS = [BOX_SIZES, ...PLAIN_SIZES.map((box) => [box])].flatMap((boxes) =>
  (["beside", "columns", "none"] as const).flatMap((clientPlaces) => boxes.map((box) => ({ box, clientPlaces }))),
);

/** The edges of the stage that the ring leaves to the clients, best first. */
const CLIENT_EDGES = [
  { sides: 1, top: 0, bottom: 0 },
  { sides: 0, top: 0, bottom: 0 },
  { sides: 1, top: 1, bottom: 0 },
  { sides: 0, top: 1, bottom: 0 },
  { sides: 0, top: 1, bottom: 1 },
  { sides: 1, top: 1, bottom: 1 },
];

/** The outward shift for each step of distance, in radii of a ring of three. The most visible one that fits is used. */
const STRETCHES = [0.6, 0.4, 0.25, 0.12];
const FURTHEST_STEP = 3;
/** The length of ring between two regions, in slots, where a round trip between them is of average length. */
const REGION_GAP = 2;

function describeRing(size: StageSize, members: StageMembers): Omit<RingShape, "radii"> {
  const { ring, controller, regions = [], regionRoundTrips = [] } = members;
  const homes = ring.map((id) => regions.findIndex(({ replicas }) => replicas.includes(id)));
  const meanTrip = mean(regionRoundTrips, ({ roundTrip }) => roundTrip) ?? 1;
  const gaps = homes.map((home, index) => {
    const previousHome = homes.at(index - 1) ?? home;
    if (previousHome === home) return 1;
    const trip = regionRoundTrips.find(({ between }) => between.includes(home) && between.includes(previousHome));
    return REGION_GAP * clampBetween(0.7, (trip?.roundTrip ?? meanTrip) / meanTrip, 1.3);
  });
  if (controller !== undefined) {
    // The controller stands in a gap at the top, so that its links pass no replica. r1 is on the left.
    const topGap = (gaps[0] ?? 0) + 1;
    const gapsWithTop = gaps.with(0, topGap);
    return { gaps: gapsWithTop, start: topGap / 2 / sum(gapsWithTop), isClockwise: false };
  }
  const firstRegionSize = homes.filter((home) => home === homes[0]).length;
  if (firstRegionSize === ring.length && ring.length !== 2) return { gaps, start: 0, isClockwise: true };
  // A pair of replicas, or the first region, starts at the left of a wide stage and at the top of a tall one.
  const halfRegion = firstRegionSize === ring.length ? 0 : (firstRegionSize - 1) / 2 / sum(gaps);
  return { gaps, start: (size.width >= 0.8 * size.height ? 0.25 : 0) - halfRegion, isClockwise: false };
}

/** The areas for the centres of the replicas, best first. */
function listRingAreas(size: StageSize, members: StageMembers, sizes: StageSizes, places: ClientPlaces): Box[] {
  const { controller, regions = [] } = members;
  const frame = regions.length > 0 ? REGION_FRAME : { padding: 0, titleHeight: 0 };
  const margin = STAGE_MARGIN + frame.padding;
  const clientLink = measureClientLink(sizes);
  const [clientWidth, clientHeight] = [sizes.clientSize.width + clientLink, sizes.clientSize.height + clientLink];
  const edges = places === "beside" ? CLIENT_EDGES : [{ sides: 0, top: 0, bottom: 0 }];
  return (controller ? [controller.y + controller.height + MIN_FIGURE_GAP, 0] : [0])
    .flatMap((strip) =>
      edges.map(({ sides, top, bottom }): Box => {
        const x = margin + sizes.width / 2 + (places === "columns" ? CLIENT_COLUMN_WIDTH : sides * clientWidth);
        const y = strip + margin + frame.titleHeight + sizes.height / 2 + top * clientHeight;
        const height = size.height - y - margin - sizes.height / 2 - bottom * clientHeight;
        return { x, y, width: size.width - 2 * x, height };
      }),
    )
    .filter(({ width, height }) => width >= 0 && height >= 0);
}

/** The shortest link that the cluster may have. */
function measureLink({ linkLength }: BoxSize, replicaCount: number): number {
  return linkLength * (replicaCount <= 3 ? 1 : replicaCount <= SMALL_CLUSTER_SIZE ? 0.7 : 0.35);
}

function placeReplicas(members: StageMembers, shape: RingShape, area: Box, sizes: StageSizes): ReplicaLayout[] {
  const { ring } = members;
  const spread = Math.max(1, sum(shape.gaps) / 3);
  const maxSpan = { width: 520 * spread, height: 380 * spread };
  const linkLength = measureLink(sizes, ring.length);
  const pitch = { width: sizes.width + linkLength, height: sizes.height + linkLength };
  return placeOnRing(shape, area, maxSpan, pitch)
    .map((centre, slot) => ({
      ...centre,
      replicaId: assertDefined(ring[slot], "a replica for each slot"),
      box: boxCentredAt(centre, sizes),
    }))
    .sort((a, b) => a.replicaId - b.replicaId);
}

function hasRoomForLinks({ replicas, reservedBoxes, sizes }: Surroundings): boolean {
  const linkLength = measureLink(sizes, replicas.length);
  const minGap = Math.min(MIN_FIGURE_GAP, linkLength);
  const isClear = ({ box }: ReplicaLayout): boolean =>
    reservedBoxes.every((reserved, index) => gapBetween(box, reserved) >= (index === 0 ? linkLength / 2 : 2));
  return (
    replicas.every(isClear) &&
    linesBetween(replicas).every(
      ({ a, b }) =>
        gapBetween(a.box, b.box) >= minGap && distance(edgeTowards(a.box, b), edgeTowards(b.box, a)) >= linkLength,
    )
  );
}

/** Undefined if a client has no free slot. */
function placeClients(members: StageMembers, around: Surroundings, places: ClientPlaces): ClientLayout[] | undefined {
  const anchored = members.clients.map(({ clientId, homeReplica, restsBy = homeReplica }) => ({
    clientId,
    anchor: assertDefined(
      around.replicas.find(({ replicaId }) => replicaId === restsBy),
      "a client's replica",
    ),
  }));
  if (places !== "beside") return places === "none" ? [] : [...placeInColumns(around.size, anchored)];
  if (anchored.length >= CLIENT_COLUMNS_THRESHOLD) return undefined;
  const clients: ClientLayout[] = [];
  for (const { clientId, anchor } of anchored) {
    const client = placeClient(clientId, anchor, around, clients);
    if (client === undefined) return undefined;
    clients.push(client);
  }
  return clients;
}

function hasRoomForRegions({ size, sizes, regions, replicas, reservedBoxes }: Arrangement): boolean {
  const isInRegion = ({ replicaId }: ReplicaLayout) => regions.some((region) => region.replicas.includes(replicaId));
  const outsideBoxes = [...replicas.filter((replica) => !isInRegion(replica)).map(({ box }) => box), ...reservedBoxes];
  return regions.every(
    ({ box }, index) =>
      encloses({ x: 0, y: 0, ...size }, box) &&
      outsideBoxes.every((outside) => gapBetween(box, outside) >= 2) &&
      regions.slice(0, index).every((other) => gapBetween(box, other.box) >= 0.4 * sizes.linkLength),
  );
}

/** `radiiOptions` must all fit, and the first is returned. */
function tryPlan(
  size: StageSize,
  members: StageMembers,
  { box, clientPlaces }: (typeof PLANS)[number],
  radiiOptions: readonly (readonly number[])[],
): Arrangement | undefined {
  const sizes = computeStageSizes(box, members);
  const shape = describeRing(size, members);
  const reservedBoxes = members.controller ? [members.controller, ...members.controller.countdownSlots] : [];
  const arrangeIn = (area: Box, radii: readonly number[]): Arrangement | undefined => {
    const around = { size, sizes, reservedBoxes, replicas: placeReplicas(members, { ...shape, radii }, area, sizes) };
    const clients = hasRoomForLinks(around) ? placeClients(members, around, clientPlaces) : undefined;
    if (clients === undefined) return undefined;
    const regions = frameRegions(members.regions ?? [], around.replicas, clientPlaces === "beside" ? clients : []);
    const arrangement = { ...around, clients, clientPlaces, regions };
    return hasRoomForRegions(arrangement) ? arrangement : undefined;
  };
  for (const area of listRingAreas(size, members, sizes, clientPlaces)) {
    const arrangements = radiiOptions.map((radii) => arrangeIn(area, radii));
    if (!arrangements.includes(undefined)) return arrangements[0];
  }
  return undefined;
}

/** Moves the distant replicas outwards, if that costs at most two sizes and neither the boxes' contents nor the clients. */
function stretchRing(size: StageSize, members: StageMembers, planIndex: number): Arrangement | undefined {
  const { ring, distantReplicas = [] } = members;
  const steps = ring.map((id) => distantReplicas.find(({ replicaId }) => replicaId === id)?.latencyStep ?? 0);
  if (ring.length < 3 || steps.every((step) => step === 0)) return undefined;
  // The stretch must fit the furthest step too, so that a greater distance never looks shorter.
  const furthestSteps = steps.map((step) => (step === 0 ? 0 : Math.max(step, FURTHEST_STEP)));
  const plans = PLANS.slice(planIndex, planIndex + 3).filter(
    ({ clientPlaces }) => clientPlaces === PLANS[planIndex]?.clientPlaces,
  );
  for (const stretch of STRETCHES) {
    const radii = [steps, furthestSteps].map((list) => list.map((step) => 1 + (step * stretch * 3) / ring.length));
    for (const plan of plans) {
      const arrangement = tryPlan(size, members, plan, radii);
      if (arrangement !== undefined) return arrangement;
    }
  }
  return undefined;
}

export function arrangeBoxes(size: StageSize, members: StageMembers): Arrangement {
  for (const [planIndex, plan] of PLANS.entries()) {
    const arrangement = tryPlan(size, members, plan, [[]]);
    if (arrangement !== undefined) return stretchRing(size, members, planIndex) ?? arrangement;
  }
  // If nothing fits, give up the regions' frames, and then show a part of a larger stage.
  if (members.regions?.length) return arrangeBoxes(size, { ...members, regions: [] });
  return arrangeBoxes({ width: 1.2 * size.width + 20, height: 1.2 * size.height + 20 }, members);
}
