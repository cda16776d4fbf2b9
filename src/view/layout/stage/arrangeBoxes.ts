/** Puts replicas and clients into their slots, with the largest boxes that fit. No fault and no election affects this. */

import { extent, mean, sum } from "d3";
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
  type ClientLayout,
  CROWD_THRESHOLD,
  MIN_FIGURE_GAP,
  measureClientLink,
  measureClientRow,
  placeAtEdges,
  placeClient,
  type ReplicaLayout,
  STAGE_MARGIN,
  type Surroundings,
  slotOf,
} from "./clientSlots.ts";
import { placeOnRing, type RingShape } from "./ring.ts";
import type { StageMembers } from "./stageInput.ts";
import {
  BOX_SIZES,
  type BoxSize,
  computeStageSizes,
  DOT_BOX,
  isRoomyBox,
  PLAIN_BOX,
  SMALL_CLUSTER_SIZE,
  type StageSize,
  type StageSizes,
  TINY_SIZES,
} from "./stageSizes.ts";

type ClientPlaces = "beside" | "row" | "columns" | "none";

export interface Arrangement extends Surroundings {
  readonly clients: readonly ClientLayout[];
  readonly clientPlaces: ClientPlaces;
  readonly regions: readonly RegionBox[];
}

export type StageFigures = Arrangement & Pick<StageMembers, "controller">;

function listPlans(boxes: readonly BoxSize[], ...places: readonly ClientPlaces[]) {
  return places.flatMap((clientPlaces) => boxes.map((box) => ({ box, clientPlaces })));
}

/** Best first: the clients leave their replicas before the boxes lose their contents, and the stage only after that. */
const PLANS = [
  ...listPlans(BOX_SIZES, "beside", "row"),
  ...TINY_SIZES.flatMap((box) => listPlans([box], "beside", "row")),
  ...listPlans([...BOX_SIZES, ...TINY_SIZES], "columns"),
  ...listPlans([PLAIN_BOX], "beside", "row", "columns"),
  ...listPlans([...BOX_SIZES, ...TINY_SIZES, PLAIN_BOX], "none"),
  ...listPlans([DOT_BOX], "beside", "row", "columns", "none"),
];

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
/** Between three small boxes, this fits the label of a followed write, and leaves space for the item's versions. */
const FOLLOWED_LINK_LENGTH = 60;
const FURTHEST_STEP = 3;
const MAX_STRETCH_PLANS = 4;
/** The largest ring of three. On a larger stage, its links would be long without showing more. */
const MAX_SPAN = { width: 520, height: 380 };
/** Lengths of ring between two regions, in slots, where the round trip between them is of average length. Best first. */
const REGION_GAPS = [3, 2, 4.5, 1.5];

function describeRing(size: StageSize, members: StageMembers, regionGap: number): Omit<RingShape, "radii"> {
  const { ring, controller, regions = [], regionRoundTrips = [] } = members;
  const homes = ring.map((id) => regions.findIndex(({ replicas }) => replicas.includes(id)));
  const meanTrip = mean(regionRoundTrips, ({ roundTrip }) => roundTrip) ?? 1;
  const gaps = homes.map((home, index) => {
    const previousHome = homes.at(index - 1) ?? home;
    if (previousHome === home) return 1;
    const trip = regionRoundTrips.find(({ between }) => between.includes(home) && between.includes(previousHome));
    return regionGap * clampBetween(0.7, (trip?.roundTrip ?? meanTrip) / meanTrip, 1.3);
  });
  if (controller !== undefined) {
    // The controller stands in a gap at the top, so that its links pass no replica. r1 is on the left.
    const topGap = (gaps[0] ?? 0) + 1;
    const gapsWithTop = gaps.with(0, topGap);
    return { gaps: gapsWithTop, start: topGap / 2 / sum(gapsWithTop), isClockwise: false };
  }
  const sideways = size.width >= 0.8 * size.height ? 0.25 : 0;
  if (homes.every((home) => home === homes[0]))
    return ring.length === 2 ? { gaps, start: sideways, isClockwise: false } : { gaps, start: 0, isClockwise: true };
  // The first of two regions stands at a short side of the stage, and so do the nearest two of more regions.
  const shortestGap = Math.min(...gaps.filter((_, slot) => homes[slot] !== homes.at(slot - 1)));
  const middle =
    new Set(homes).size === 2
      ? homes.lastIndexOf(homes[0] ?? 0) / 2
      : sum(gaps.slice(0, gaps.indexOf(shortestGap) + 1)) - (gaps[0] ?? 0) - shortestGap / 2;
  return { gaps, start: sideways - middle / sum(gaps), isClockwise: false };
}

/** Best first. On a low stage, an even ring fits better with two replicas at the top than with one. */
function listRingShapes(size: StageSize, members: StageMembers): readonly Omit<RingShape, "radii">[] {
  const { ring, regions = [], controller } = members;
  const regionShapes = regions.length > 0 ? REGION_GAPS.map((gap) => describeRing(size, members, gap)) : [];
  // On a low stage, three regions of several replicas fit only side by side.
  const turns = regions.length > 2 && ring.length > 3 && controller === undefined ? [0, 0.125, -0.125, 0.25] : [0];
  if (regions.length > 0)
    return turns.flatMap((turn) => regionShapes.map((shape) => ({ ...shape, start: shape.start + turn })));
  const shape = describeRing(size, members, 1);
  const isEven = ring.length > 2 && ring.length % 2 === 0 && controller === undefined;
  return isEven ? [shape, { ...shape, start: -0.5 / ring.length }] : [shape];
}

/** The areas for the centres of the replicas, best first. */
function listRingAreas(size: StageSize, members: StageMembers, sizes: StageSizes, places: ClientPlaces): Box[] {
  const { controller, regions = [] } = members;
  const frame = regions.length > 0 ? REGION_FRAME : { padding: 0, titleHeight: 0 };
  const margin = STAGE_MARGIN + frame.padding;
  const clientLink = measureClientLink(sizes);
  const [clientWidth, clientHeight] = [
    sizes.clientSlotSize.width + clientLink,
    sizes.clientSlotSize.height + clientLink,
  ];
  const edges = places === "beside" ? CLIENT_EDGES : [{ sides: 0, top: 0, bottom: 0 }];
  return (controller ? [controller.y + controller.height + MIN_FIGURE_GAP, 0] : [0])
    .flatMap((strip) =>
      edges.map(({ sides, top, bottom }): Box => {
        const x = margin + sizes.width / 2 + (places === "columns" ? CLIENT_COLUMN_WIDTH : sides * clientWidth);
        const y = strip + margin + frame.titleHeight + sizes.height / 2 + top * clientHeight;
        const below = margin + sizes.height / 2 + (places === "row" ? measureClientRow(sizes) : bottom * clientHeight);
        return { x, y, width: size.width - 2 * x, height: size.height - y - below };
      }),
    )
    .filter(({ width, height }) => width >= 0 && height >= 0);
}

/** The shortest link that the cluster may have. Beside a distant replica, the links between the others are shorter. */
function measureLink(sizes: StageSizes, { gaps, radii }: RingShape): number {
  const share = gaps.length <= 3 ? 1 : gaps.length <= SMALL_CLUSTER_SIZE ? 0.7 : 0.35;
  const isLabelled = sizes.isFollowing && sizes.footerHeight > 0 && !isRoomyBox(sizes) && share === 1;
  return (isLabelled ? FOLLOWED_LINK_LENGTH : sizes.linkLength) * (radii.length > 0 ? Math.min(share, 0.5) : share);
}

function placeReplicas(members: StageMembers, shape: RingShape, area: Box, sizes: StageSizes): ReplicaLayout[] {
  const { ring, controller, regionRoundTrips = [] } = members;
  const linkLength = measureLink(sizes, { ...shape, radii: [] });
  const pitch = { width: sizes.width + linkLength, height: sizes.height + linkLength };
  const spread = Math.max(1, sum(shape.gaps) / 3);
  // Of three replicas in three regions, the nearest two stand above each other, as close as their round trip suggests.
  const [shortestTrip = 1, longestTrip = 1] = extent(regionRoundTrips, ({ roundTrip }) => roundTrip);
  const isTriangle = ring.length === 3 && regionRoundTrips.length === 3 && !controller && area.width > area.height / 2;
  const triangleHeight = Math.max(pitch.height + REGION_FRAME.titleHeight, (area.width * shortestTrip) / longestTrip);
  const maxSpan = { width: MAX_SPAN.width * spread, height: isTriangle ? triangleHeight : MAX_SPAN.height * spread };
  return placeOnRing(shape, area, maxSpan, pitch)
    .map((centre, slot) => ({
      ...centre,
      replicaId: assertDefined(ring[slot], "a replica for each slot"),
      box: boxCentredAt(centre, sizes),
    }))
    .sort((a, b) => a.replicaId - b.replicaId);
}

function hasRoomForLinks({ replicas, reservedBoxes, sizes }: Surroundings, shape: RingShape): boolean {
  const linkLength = measureLink(sizes, shape);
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
  if (places === "none") return [];
  const rowWidth = (around.sizes.hasClientCaption ? 2.2 : 1) * CLIENT_COLUMN_WIDTH;
  if (places === "row" && anchored.length * rowWidth > around.size.width) return undefined;
  if (places !== "beside") return [...placeAtEdges(around, anchored, places)];
  if (anchored.length >= CROWD_THRESHOLD) return undefined;
  const clients: ClientLayout[] = [];
  for (const { clientId, anchor } of anchored) {
    const client = placeClient(clientId, anchor, around, clients);
    if (client === undefined) return undefined;
    clients.push(client);
  }
  return clients;
}

function hasRoomForRegions(arrangement: Arrangement): boolean {
  const { size, sizes, regions, replicas, clients, clientPlaces, reservedBoxes } = arrangement;
  const isInRegion = ({ replicaId }: ReplicaLayout) => regions.some((region) => region.replicas.includes(replicaId));
  const outsiders = [
    ...replicas.filter((replica) => !isInRegion(replica)),
    ...(clientPlaces === "beside" ? [] : clients),
  ];
  const outsideBoxes = [...outsiders.map(({ box }) => box), ...reservedBoxes];
  // Between two regions of roomy boxes, the latency's label fits beside a partition line.
  const minGap = sizes.linkLength * (regions.length === 2 && !sizes.isTerse ? 1.4 : 0.6);
  return regions.every(
    ({ box }, index) =>
      encloses({ x: 0, y: 0, ...size }, box) &&
      outsideBoxes.every((outside) => gapBetween(box, outside) >= 2) &&
      regions.slice(0, index).every((other) => gapBetween(box, other.box) >= minGap),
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
  const shapes = listRingShapes(size, members);
  const reservedBoxes = members.controller ? [members.controller, ...members.controller.countdownSlots] : [];
  const arrangeIn = (area: Box, shape: RingShape): Arrangement | undefined => {
    const around = { size, sizes, reservedBoxes, replicas: placeReplicas(members, shape, area, sizes) };
    const clients = hasRoomForLinks(around, shape) ? placeClients(members, around, clientPlaces) : undefined;
    if (clients === undefined) return undefined;
    const slots = clientPlaces === "beside" ? clients.map((client) => ({ ...client, box: slotOf(client, sizes) })) : [];
    const regions = frameRegions(members.regions ?? [], around.replicas, slots);
    const arrangement = { ...around, clients, clientPlaces, regions };
    return hasRoomForRegions(arrangement) ? arrangement : undefined;
  };
  for (const shape of shapes)
    for (const area of listRingAreas(size, members, sizes, clientPlaces)) {
      const arrangements = radiiOptions.map((radii) => arrangeIn(area, { ...shape, radii }));
      if (!arrangements.includes(undefined)) return arrangements[0];
    }
  return undefined;
}

/** Moves the distant replicas outwards, as far as the next few plans allow. The boxes keep their contents. */
function stretchRing(size: StageSize, members: StageMembers, planIndex: number): Arrangement | undefined {
  const { ring, distantReplicas = [] } = members;
  const steps = ring.map((id) => distantReplicas.find(({ replicaId }) => replicaId === id)?.latencyStep ?? 0);
  if (ring.length < 3 || steps.every((step) => step === 0)) return undefined;
  // The stretch must fit the furthest step too, so that a greater distance never looks shorter.
  const furthestSteps = steps.map((step) => (step === 0 ? 0 : Math.max(step, FURTHEST_STEP)));
  const [basePlan, ...laterPlans] = PLANS.slice(planIndex);
  const smallerPlans = laterPlans.filter(
    ({ box, clientPlaces }) =>
      box.footerHeight > 0 && box.width <= (basePlan?.box.width ?? 0) && clientPlaces !== "none",
  );
  const plans = [...(basePlan ? [basePlan] : []), ...smallerPlans].slice(0, MAX_STRETCH_PLANS);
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
  // A client's place shows its region, which matters more than the size of the boxes.
  const regionPlans = members.regions?.length
    ? PLANS.filter(({ box, clientPlaces }) => clientPlaces === "beside" && box.footerHeight > 0)
    : [];
  for (const plan of new Set([...regionPlans, ...PLANS])) {
    const arrangement = tryPlan(size, members, plan, [[]]);
    if (arrangement !== undefined) return stretchRing(size, members, PLANS.indexOf(plan)) ?? arrangement;
  }
  // If nothing fits, give up the regions' frames, and then show a part of a larger stage.
  if (members.regions?.length) return arrangeBoxes(size, { ...members, regions: [] });
  return arrangeBoxes({ width: 1.2 * size.width + 20, height: 1.2 * size.height + 20 }, members);
}
