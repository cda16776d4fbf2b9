/** Computes the titled box around each region's replicas, their cards and their clients. */
import type { Region } from "../../../model/protocol/config/config.ts";
import { type Box, boundsOf, cornersOf, distance, encloses, gapBetween, inflateBox, overlapArea } from "../geometry.ts";
import type { RegionBox, RegionFramer, StageFit } from "../stage/fitToViewport.ts";
import { addObstacles, findBestFreeBox, isBoxFree, type Obstacles } from "../stage/freeSpace.ts";
import { clientBoxes, type ReplicaPosition, replicaDisc, type StageArrangement } from "../stage/labelPlacement.ts";
import type { StageSize } from "../stage/stageSizes.ts";

/** A title is a touch target. A name that needs more than `maxWidth` is truncated. */
const TITLE_METRICS = { height: 24, letterWidth: 7.5, padding: 26, maxWidth: 190 };
/** The least distance from a box to its content, and to anything outside it. */
const MARGIN_PX = 3;
/** Wider paddings, for where there is space. */
const EXTRA_PADDINGS = [10, 6, 3];
/** The spacing of the places that a title tries when none along its box is free. */
const FALLBACK_SPACING_PX = 4;
/** If its full width fits nowhere, a title is truncated to one of these widths. */
const TRUNCATED_WIDTHS = [64, 44];

function enclose(boxes: readonly Box[]): Box {
  return boundsOf(boxes.flatMap(cornersOf));
}

/** The bounds of everything that belongs to the replicas of each region, and then to each replica without a region. */
function measureContents(
  regions: readonly Region[],
  { positions: stands, cards, clientPlacements, sizes }: StageArrangement,
): Box[] {
  const withoutRegion = stands.filter(({ replicaId }) => !regions.some(({ replicas }) => replicas.includes(replicaId)));
  const measure = (positions: readonly ReplicaPosition[]): Box =>
    enclose([
      ...positions.map(({ x, y }) => inflateBox({ x, y, width: 0, height: 0 }, sizes.outerRadius)),
      ...cards.filter(({ replica }) => positions.includes(replica)),
      ...clientPlacements.filter(({ homeReplica }) => positions.includes(homeReplica)).flatMap(clientBoxes),
    ]);
  return [
    ...regions.map(({ replicas }) => measure(stands.filter(({ replicaId }) => replicas.includes(replicaId)))),
    ...withoutRegion.map((position) => measure([position])),
  ];
}

/** Places for a title along the top and the bottom of `box`, best first. Each of `rises` moves it further outwards. */
function listTitleCandidates(name: string, box: Box, rises: readonly number[]): readonly Box[] {
  const { height } = TITLE_METRICS;
  const width = Math.min(TITLE_METRICS.maxWidth, TITLE_METRICS.padding + TITLE_METRICS.letterWidth * name.length);
  const levels = [...rises.map((rise) => box.y - rise), ...rises.map((rise) => box.y + box.height - height + rise)];
  return levels.flatMap((y) =>
    [0, 1, 0.5, 0.25, 0.75].map((fraction) => ({ x: box.x + fraction * (box.width - width), y, width, height })),
  );
}

/** Leaves out a region for whose box and title there is no space, unless boxes `mayOverlap`. */
function computeRegionBoxes(
  size: StageSize,
  regions: readonly Region[],
  fit: StageFit,
  mayOverlap: boolean,
): RegionBox[] {
  const controller = fit.controller ? [fit.controller] : [];
  const contents = measureContents(regions, mayOverlap ? { ...fit, cards: [], clientPlacements: [] } : fit);
  const areas = [...contents.map((box) => inflateBox(box, MARGIN_PX)), ...controller];
  const isClear = (box: Box, ownIndex: number): boolean =>
    encloses({ x: 0, y: 0, ...size }, box) &&
    areas.every((area, index) => index === ownIndex || gapBetween(area, box) >= MARGIN_PX);
  let obstacles: Obstacles = {
    size,
    discs: fit.positions.map((position) => replicaDisc(position, fit.sizes)),
    boxes: [
      ...fit.cards,
      ...fit.clientPlacements.flatMap(clientBoxes).map((box) => inflateBox(box, 2 * MARGIN_PX)),
      ...controller,
    ],
    partitionLines: [],
    links: fit.links,
  };
  const titledRegions = regions.flatMap((region, index) => {
    const content = contents[index];
    if (content === undefined) return [];
    const frame = (title: Box): Box => inflateBox(enclose([content, title]), MARGIN_PX);
    const candidates = listTitleCandidates(region.name, content, [0, 14, 27, 33]).filter(
      (title) => mayOverlap || isClear(frame(title), index),
    );
    const label = findBestFreeBox(candidates, obstacles) ?? (mayOverlap ? candidates[0] : undefined);
    if (label === undefined) return [];
    areas[index] = frame(label);
    obstacles = addObstacles(obstacles, [label]);
    return { ...region, label, box: frame(label) };
  });
  return titledRegions.map((region, index) => {
    const padding =
      EXTRA_PADDINGS.find((extraPadding) => isClear(inflateBox(region.box, 2 * extraPadding), index)) ?? 0;
    return { ...region, box: inflateBox(region.box, padding) };
  });
}

/** Makes the search for a layout keep the regions' boxes apart. */
export function createRegionFramer(size: StageSize, regions: readonly Region[]): RegionFramer {
  return {
    isAllowed: ({ replicaId }, box, arrangement) => {
      const contents = measureContents(regions, arrangement);
      const ownContent = contents[regions.findIndex(({ replicas }) => replicas.includes(replicaId))];
      const grownContent = ownContent ? enclose([ownContent, box]) : box;
      const otherContents = ownContent ? contents : contents.slice(0, regions.length);
      return otherContents.every(
        (otherBox) => otherBox === ownContent || gapBetween(otherBox, grownContent) >= 3 * MARGIN_PX,
      );
    },
    finish: (fit) => {
      const regionBoxes = computeRegionBoxes(size, regions, fit, false);
      if (regionBoxes.length < regions.length) return undefined;
      // Non-voters and the clients that a partition moves are placed later, and only avoid the titles.
      return {
        ...fit,
        regionBoxes,
        isAllowed: (_, box) => regionBoxes.every(({ label }) => gapBetween(label, box) > 0),
      };
    },
  };
}

/** Every place in or beside `box` that a title could move to, nearest first. */
function listFallbackTitleBoxes(title: Box, box: Box): readonly Box[] {
  const area = inflateBox(box, 2 * TITLE_METRICS.height);
  const listOffsets = (spareSpace: number): readonly number[] =>
    Array.from(
      { length: Math.max(0, Math.floor(spareSpace / FALLBACK_SPACING_PX)) + 1 },
      (_, index) => index * FALLBACK_SPACING_PX,
    );
  return listOffsets(area.height - title.height)
    .flatMap((offsetY) =>
      listOffsets(area.width - title.width).map((offsetX) => ({ ...title, x: area.x + offsetX, y: area.y + offsetY })),
    )
    .sort((a, b) => distance(a, title) - distance(b, title));
}

/** A free place that is not in another region's box, unless the two boxes overlap anyway. */
function findFallbackTitleBox(
  { label, box }: RegionBox,
  otherRegions: readonly RegionBox[],
  baseObstacles: Obstacles,
): Box | undefined {
  const separateBoxes = otherRegions.flatMap((otherBox) => (overlapArea(otherBox.box, box) === 0 ? otherBox.box : []));
  const obstacles = addObstacles(baseObstacles, separateBoxes);
  for (const width of [label.width, ...TRUNCATED_WIDTHS.filter((option) => option < label.width)]) {
    const freeBox = listFallbackTitleBoxes({ ...label, width }, box).find((option) => isBoxFree(option, obstacles));
    if (freeBox !== undefined) return freeBox;
  }
  return undefined;
}

/** The final boxes. A title moves if a partition line or a non-voter has taken its place, along its box if it can. */
export function placeRegions(regions: readonly Region[], fit: StageFit, obstacles: Obstacles): readonly RegionBox[] {
  const regionBoxes = [...(fit.regionBoxes ?? computeRegionBoxes(obstacles.size, regions, fit, true))];
  for (const [index, region] of regionBoxes.entries()) {
    if (isBoxFree(region.label, obstacles)) continue;
    const otherRegions = regionBoxes.filter((otherBox) => otherBox !== region);
    const obstaclesWithTitles = addObstacles(
      obstacles,
      otherRegions.map(({ label }) => label),
    );
    const label =
      findBestFreeBox(listTitleCandidates(region.name, inflateBox(region.box, -MARGIN_PX), [0]), obstaclesWithTitles) ??
      findFallbackTitleBox(region, otherRegions, obstaclesWithTitles);
    if (label !== undefined) regionBoxes[index] = { ...region, label, box: enclose([region.box, label]) };
  }
  return regionBoxes;
}
