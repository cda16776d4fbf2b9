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

export interface LabelRoom {
  readonly width: number;
  readonly height: number;
  /** Other texts that lie over the map. */
  readonly taken: readonly Box[];
  /** The scale of `MARK_RADIUS_PX`. */
  readonly mark: number;
}

export interface ArrangedLabels<Label> {
  readonly items: readonly (Label & { readonly box: Box })[];
  readonly areas: readonly PlacedMapLabel[];
}

function isFree(box: Box, taken: readonly Box[]): boolean {
  return taken.every((other) => overlapArea(box, other) === 0);
}

/** A name that is in the way moves by one of `shifts` lines, or is left out. */
function fitAreas(areas: readonly PlacedMapLabel[], room: LabelRoom, shifts: readonly number[]): PlacedMapLabel[] {
  const kept: PlacedMapLabel[] = [];
  for (const area of areas) {
    const free = shifts
      .map((lines) => ({ ...area, y: area.y + lines * area.height }))
      .find((box) => encloses({ ...room, x: 0, y: 0 }, box) && isFree(box, [...room.taken, ...kept]));
    if (free !== undefined) kept.push(free);
  }
  return kept;
}

/** Keeps the first label of each item. */
function listOnce<Label extends ItemLabel>(labels: readonly (Label | undefined)[]): readonly Label[] {
  const all = labels.filter((label) => label !== undefined);
  return all.filter((label, at) => all.findIndex(({ position }) => position === label.position) === at);
}

/**
 * Gives each item at most one label. Where there is no room for all, the hovered item comes first, then the marked
 * item, the results and the areas. Hovering moves other labels only on such a crowded map.
 */
export function arrangeMapLabels<Label extends ItemLabel>(
  { cross, results, marked, hovered, areas, needsAreas }: WantedLabels<Label>,
  room: LabelRoom,
): ArrangedLabels<Label> {
  const around = (point: Point | undefined, radius: number): readonly Box[] =>
    point ? [boxCentredAt(point, { width: 2 * radius * room.mark, height: 2 * radius * room.mark })] : [];
  const place = (labels: readonly Label[], taken: readonly Box[]): readonly Box[] =>
    labels[0] ? placeItemLabels(labels, cross ?? labels[0], { ...room, taken }, room.mark) : [];
  const taken = [...room.taken, ...around(cross, MARK_RADIUS_PX.cross), ...around(marked, MARK_RADIUS_PX.ring)];
  const dots = results.flatMap((result) => around(result, MARK_RADIUS_PX.dot));
  const needed = needsAreas ? fitAreas(areas, { ...room, taken }, [0, -0.5, 0.5, -1.1, 1.1]) : [];
  const lasting = listOnce([marked, ...results]);
  const preferred = place(lasting, [...taken, ...needed]);
  const items = listOnce([hovered, ...lasting]).flatMap((label) => {
    const own = preferred[lasting.findIndex(({ position }) => position === label.position)];
    const others = [...taken, ...needed, ...dots, ...preferred.filter((box) => box !== own)];
    const fits = (box: Box): boolean => box.width === label.width && box.height === label.height && isFree(box, taken);
    const box = own && fits(own) ? own : (place([label], others).find(fits) ?? place([label], taken).find(fits));
    if (box === undefined) return [];
    taken.push(box);
    return [{ ...label, box }];
  });
  if (!needsAreas) taken.push(...dots, ...around(hovered, MARK_RADIUS_PX.ring));
  return { items, areas: fitAreas(needsAreas ? needed : areas, { ...room, taken }, [0]) };
}
