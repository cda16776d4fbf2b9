/** Decides which labels the embedding map shows, and where, so that none overlaps another or the query's cross. */
import { type Box, boxCentredAt, encloses, overlapArea, type Point } from "../geometry.ts";
import { type PlacedMapLabel, placeItemLabels } from "./mapLabels.ts";

/** Half the size of the query's cross, of a result's dot and of the ring around an item, in unscaled CSS pixels. */
export const MARK_RADIUS_PX = { cross: 12, dot: 8, ring: 15 } as const;

/** An item's point on the map, with the size of its label. */
export interface ItemLabel extends Box {
  /** The item's position in the dataset. */
  readonly position: number;
}

export interface WantedLabels<Label extends ItemLabel> {
  readonly cross: Point | undefined;
  /** The best result first. */
  readonly results: readonly Label[];
  readonly marked: Label | undefined;
  readonly hovered: Label | undefined;
  readonly areas: readonly PlacedMapLabel[];
  /** True if items' labels should avoid the areas' names instead of replacing them. */
  readonly needsAreas: boolean;
}

export interface MapLabelSpace {
  readonly width: number;
  readonly height: number;
  /** Other texts that lie over the map. */
  readonly occupiedBoxes: readonly Box[];
  /** The scale of `MARK_RADIUS_PX`. */
  readonly markScale: number;
}

export interface ArrangedLabels<Label> {
  readonly items: readonly (Label & { readonly box: Box })[];
  readonly areas: readonly PlacedMapLabel[];
}

function isFree(box: Box, occupiedBoxes: readonly Box[]): boolean {
  return occupiedBoxes.every((otherBox) => overlapArea(box, otherBox) === 0);
}

/** A name that is in the way moves by one of `shifts` lines, or is left out. */
function fitAreas(
  areas: readonly PlacedMapLabel[],
  labelArea: MapLabelSpace,
  shifts: readonly number[],
): PlacedMapLabel[] {
  const keptLabels: PlacedMapLabel[] = [];
  for (const area of areas) {
    const freeBox = shifts
      .map((lines) => ({ ...area, y: area.y + lines * area.height }))
      .find(
        (box) =>
          encloses({ ...labelArea, x: 0, y: 0 }, box) && isFree(box, [...labelArea.occupiedBoxes, ...keptLabels]),
      );
    if (freeBox !== undefined) keptLabels.push(freeBox);
  }
  return keptLabels;
}

/** Keeps the first label of each item. */
function dedupeLabels<Label extends ItemLabel>(labels: readonly (Label | undefined)[]): readonly Label[] {
  const definedLabels = labels.filter((label) => label !== undefined);
  return definedLabels.filter(
    (label, index) => definedLabels.findIndex(({ position }) => position === label.position) === index,
  );
}

/**
 * Gives each item at most one label. Where there is no room for all, the hovered item comes first, then the marked
 * item, the results and the areas. Hovering moves other labels only on such a crowded map.
 */
export function arrangeMapLabels<Label extends ItemLabel>(
  { cross, results, marked, hovered, areas, needsAreas }: WantedLabels<Label>,
  area: MapLabelSpace,
): ArrangedLabels<Label> {
  const boxesAround = (point: Point | undefined, radius: number): readonly Box[] =>
    point ? [boxCentredAt(point, { width: 2 * radius * area.markScale, height: 2 * radius * area.markScale })] : [];
  const placeLabels = (labels: readonly Label[], occupiedBoxes: readonly Box[]): readonly Box[] =>
    labels[0] ? placeItemLabels(labels, cross ?? labels[0], { ...area, occupiedBoxes }, area.markScale) : [];
  const occupiedBoxes = [
    ...area.occupiedBoxes,
    ...boxesAround(cross, MARK_RADIUS_PX.cross),
    ...boxesAround(marked, MARK_RADIUS_PX.ring),
  ];
  const dots = results.flatMap((result) => boxesAround(result, MARK_RADIUS_PX.dot));
  const areaLabels = needsAreas ? fitAreas(areas, { ...area, occupiedBoxes }, [0, -0.5, 0.5, -1.1, 1.1]) : [];
  const persistentLabels = dedupeLabels([marked, ...results]);
  const preferredBoxes = placeLabels(persistentLabels, [...occupiedBoxes, ...areaLabels]);
  const items = dedupeLabels([hovered, ...persistentLabels]).flatMap((label) => {
    const preferredBox = preferredBoxes[persistentLabels.findIndex(({ position }) => position === label.position)];
    const obstacles = [
      ...occupiedBoxes,
      ...areaLabels,
      ...dots,
      ...preferredBoxes.filter((box) => box !== preferredBox),
    ];
    const isUsable = (box: Box): boolean =>
      box.width === label.width && box.height === label.height && isFree(box, occupiedBoxes);
    const box =
      preferredBox && isUsable(preferredBox)
        ? preferredBox
        : (placeLabels([label], obstacles).find(isUsable) ?? placeLabels([label], occupiedBoxes).find(isUsable));
    if (box === undefined) return [];
    occupiedBoxes.push(box);
    return [{ ...label, box }];
  });
  if (!needsAreas) occupiedBoxes.push(...dots, ...boxesAround(hovered, MARK_RADIUS_PX.ring));
  return { items, areas: fitAreas(needsAreas ? areaLabels : areas, { ...area, occupiedBoxes }, [0]) };
}
