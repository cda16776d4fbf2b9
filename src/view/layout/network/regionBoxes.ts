/** Computes the titled box around each region's replicas, their cards and their clients. */
import type { Region } from "../../../model/protocol/config/config.ts";
import { type Box, boundsOf, cornersOf, distance, encloses, gapBetween, inflateBox, overlapArea } from "../geometry.ts";
import type { RegionBox, RegionFramer, StageFit } from "../stage/fitToViewport.ts";
import { findBestFreeBox, isBoxFree, type Obstacles, withBoxes } from "../stage/freeSpace.ts";
import { clientBoxes, type ReplicaPosition, replicaDisc, type StageArrangement } from "../stage/labelPlacement.ts";
import type { StageSize } from "../stage/stageSizes.ts";

/** A title is a touch target. A name that needs more than `maxWidth` is truncated. */
const TITLE = { height: 24, letterWidth: 7.5, padding: 26, maxWidth: 190 };
/** The least distance from a box to its content, and to anything outside it. */
const MARGIN = 3;
/** Wider paddings, for where there is space. */
const EXTRA_PADDINGS = [10, 6, 3];
/** The spacing of the places that a title tries when none along its box is free. */
const SPARE_STEP = 4;
/** If its full width fits nowhere, a title is truncated to one of these widths. */
const TRUNCATED_WIDTHS = [64, 44];

function enclose(boxes: readonly Box[]): Box {
  return boundsOf(boxes.flatMap(cornersOf));
}

/** The bounds of everything that belongs to the replicas of each region, and then to each replica without a region. */
function measureContents(regions: readonly Region[], { stands, cards, shops, sizes }: StageArrangement): Box[] {
  const strays = stands.filter(({ replicaId }) => !regions.some(({ replicas }) => replicas.includes(replicaId)));
  const measure = (own: readonly ReplicaPosition[]): Box =>
    enclose([
      ...own.map(({ x, y }) => inflateBox({ x, y, width: 0, height: 0 }, sizes.reach)),
      ...cards.filter(({ owner }) => own.includes(owner)),
      ...shops.filter(({ owner }) => own.includes(owner)).flatMap(clientBoxes),
    ]);
  return [
    ...regions.map(({ replicas }) => measure(stands.filter(({ replicaId }) => replicas.includes(replicaId)))),
    ...strays.map((stand) => measure([stand])),
  ];
}

/** Places for a title along the top and the bottom of `box`, best first. Each of `rises` moves it further outwards. */
function listTitlePlaces(name: string, box: Box, rises: readonly number[]): readonly Box[] {
  const { height } = TITLE;
  const width = Math.min(TITLE.maxWidth, TITLE.padding + TITLE.letterWidth * name.length);
  const levels = [...rises.map((rise) => box.y - rise), ...rises.map((rise) => box.y + box.height - height + rise)];
  return levels.flatMap((y) =>
    [0, 1, 0.5, 0.25, 0.75].map((share) => ({ x: box.x + share * (box.width - width), y, width, height })),
  );
}

/** Leaves out a region for whose box and title there is no space, unless boxes `mayOverlap`. */
function frameRegions(size: StageSize, regions: readonly Region[], fit: StageFit, mayOverlap: boolean): RegionBox[] {
  const controller = fit.controller ? [fit.controller] : [];
  const contents = measureContents(regions, mayOverlap ? { ...fit, cards: [], shops: [] } : fit);
  const areas = [...contents.map((box) => inflateBox(box, MARGIN)), ...controller];
  const isClear = (box: Box, own: number): boolean =>
    encloses({ x: 0, y: 0, ...size }, box) && areas.every((area, at) => at === own || gapBetween(area, box) >= MARGIN);
  let taken: Obstacles = {
    size,
    discs: fit.stands.map((stand) => replicaDisc(stand, fit.sizes)),
    boxes: [...fit.cards, ...fit.shops.flatMap(clientBoxes).map((box) => inflateBox(box, 2 * MARGIN)), ...controller],
    walls: [],
    links: fit.links,
  };
  const titled = regions.flatMap((region, at) => {
    const content = contents[at];
    if (content === undefined) return [];
    const frame = (title: Box): Box => inflateBox(enclose([content, title]), MARGIN);
    const places = listTitlePlaces(region.name, content, [0, 14, 27, 33]).filter(
      (title) => mayOverlap || isClear(frame(title), at),
    );
    const label = findBestFreeBox(places, taken) ?? (mayOverlap ? places[0] : undefined);
    if (label === undefined) return [];
    areas[at] = frame(label);
    taken = withBoxes(taken, [label]);
    return { ...region, label, box: frame(label) };
  });
  return titled.map((region, at) => {
    const padding = EXTRA_PADDINGS.find((extra) => isClear(inflateBox(region.box, 2 * extra), at)) ?? 0;
    return { ...region, box: inflateBox(region.box, padding) };
  });
}

/** Makes the search for a layout keep the regions' boxes apart. */
export function createRegionFramer(size: StageSize, regions: readonly Region[]): RegionFramer {
  return {
    allows: ({ replicaId }, box, arrangement) => {
      const contents = measureContents(regions, arrangement);
      const own = contents[regions.findIndex(({ replicas }) => replicas.includes(replicaId))];
      const grown = own ? enclose([own, box]) : box;
      const others = own ? contents : contents.slice(0, regions.length);
      return others.every((other) => other === own || gapBetween(other, grown) >= 3 * MARGIN);
    },
    finish: (fit) => {
      const regionBoxes = frameRegions(size, regions, fit, false);
      if (regionBoxes.length < regions.length) return undefined;
      // Non-voters and the clients that a partition moves are placed later, and only avoid the titles.
      return { ...fit, regionBoxes, allows: (_, box) => regionBoxes.every(({ label }) => gapBetween(label, box) > 0) };
    },
  };
}

/** Every place in or beside `box` that a title could move to, nearest first. */
function listSparePlaces(title: Box, box: Box): readonly Box[] {
  const area = inflateBox(box, 2 * TITLE.height);
  const listOffsets = (room: number): readonly number[] =>
    Array.from({ length: Math.max(0, Math.floor(room / SPARE_STEP)) + 1 }, (_, at) => at * SPARE_STEP);
  return listOffsets(area.height - title.height)
    .flatMap((down) =>
      listOffsets(area.width - title.width).map((across) => ({ ...title, x: area.x + across, y: area.y + down })),
    )
    .sort((a, b) => distance(a, title) - distance(b, title));
}

/** A free place that is not in another region's box, unless the two boxes overlap anyway. */
function findSparePlace({ label, box }: RegionBox, others: readonly RegionBox[], taken: Obstacles): Box | undefined {
  const apart = others.flatMap((other) => (overlapArea(other.box, box) === 0 ? other.box : []));
  const obstacles = withBoxes(taken, apart);
  for (const width of [label.width, ...TRUNCATED_WIDTHS.filter((one) => one < label.width)]) {
    const place = listSparePlaces({ ...label, width }, box).find((one) => isBoxFree(one, obstacles));
    if (place !== undefined) return place;
  }
  return undefined;
}

/** The final boxes. A title moves if a partition line or a non-voter has taken its place, along its box if it can. */
export function placeRegions(regions: readonly Region[], fit: StageFit, taken: Obstacles): readonly RegionBox[] {
  const placed = [...(fit.regionBoxes ?? frameRegions(taken.size, regions, fit, true))];
  for (const [at, region] of placed.entries()) {
    if (isBoxFree(region.label, taken)) continue;
    const others = placed.filter((other) => other !== region);
    const titled = withBoxes(
      taken,
      others.map(({ label }) => label),
    );
    const label =
      findBestFreeBox(listTitlePlaces(region.name, inflateBox(region.box, -MARGIN), [0]), titled) ??
      findSparePlace(region, others, titled);
    if (label !== undefined) placed[at] = { ...region, label, box: enclose([region.box, label]) };
  }
  return placed;
}
