/** Places for the labels of links, which show a delay or a distance: beside the link, where no message passes. */
import type { Address } from "../../base/ids.ts";
import type { Micros } from "../../base/units.ts";
import { bestFree, linksUnder, type Occupied, withBoxes } from "./freeRoom.ts";
import { type Box, boxAt, centreOf, direction, moved, type Point, sharedArea } from "./geometry.ts";
import { type DrawnLink, type LinkPath, lengthOf, pointOn } from "./linkPaths.ts";
import type { StageMembers } from "./stageCast.ts";

/** A link with the place of its label. */
export interface LinkPlace extends DrawnLink, LabelledLink {
  /** Usual round trip between the regions of the link's two ends; absent within a region. */
  readonly gap?: Micros;
  /** True for the single link that shows the round trip between its two regions. */
  readonly tellsGap?: boolean;
  /** Time that messages take longer than the settings of the link say, because an end is far away. */
  readonly extra?: Micros;
  /** Present if an end is far away: true for the few links that say their latency. */
  readonly tellsFar?: boolean;
}

interface LabelledLink {
  /** Centre of the link's label. */
  readonly labelAt: Point;
  /** True when a number of messages there covers nothing, and no link. */
  readonly hasRateRoom: boolean;
}

/** The links whose labels have their places before all others. */
export interface Distances {
  readonly distant: ReadonlyMap<DrawnLink, Partial<LinkPlace>>;
  /** All that is on the stage, with the labels of the distances. */
  readonly taken: Occupied;
}

/** Room for a label like "70.5 ms". */
const LABEL = { width: 62, height: 20 };
/** Shares of a link's length at which its label is tried, and additional distances from the link. */
const SHARES = [0.5, 0.42, 0.58, 0.34, 0.66, 0.25, 0.75];
const FURTHER = [0, 14, 30, 50];

/** The box that a link's label takes around its centre. */
export function labelBox(centre: Point): Box {
  return boxAt(centre, LABEL);
}

/**
 * The free place for the label of a link that is nearest to it; undefined without one. Among places at one distance it
 * prefers those that keep off the labels `beside`.
 */
export function labelRoom(path: LinkPath, taken: Occupied, beside: readonly Box[] = []): Box | undefined {
  const { x, y } = direction(path.a, path.b);
  const aside = (Math.abs(y) * LABEL.width + Math.abs(x) * LABEL.height) / 2 + 5;
  // The last places that are tried are on the link itself.
  for (const away of [...FURTHER.map((further) => aside + further), 0]) {
    const spots = SHARES.flatMap((share) =>
      [1, -1].map((side) => labelBox(moved(pointOn(path, share), { x: -y, y: x }, side * away))),
    );
    const apart = spots.filter((spot) => beside.every((other) => sharedArea(spot, other) === 0));
    const box = bestFree(apart, taken) ?? (apart.length < spots.length ? bestFree(spots, taken) : undefined);
    if (box !== undefined) return box;
  }
  return undefined;
}

/** The round trips of the links between regions. The shortest link with room for a label shows that of its two regions. */
export function distancesOf(links: readonly DrawnLink[], members: StageMembers, around: Occupied): Distances {
  const distant = new Map<DrawnLink, Partial<LinkPlace>>();
  let taken = around;
  for (const { between, roundTrip: gap } of members.gaps ?? []) {
    const ends = between.map((at) => new Set<Address>(members.regions?.[at]?.replicas));
    const joining = links.filter(({ from, to }) => ends.every((region) => region.has(from) || region.has(to)));
    let told: Box | undefined;
    for (const link of joining.sort((a, b) => lengthOf(a.path) - lengthOf(b.path))) {
      const box = told === undefined ? labelRoom(link.path, taken) : undefined;
      distant.set(link, box ? { gap, tellsGap: true, labelAt: centreOf(box), hasRateRoom: false } : { gap });
      told ??= box;
    }
    taken = withBoxes(taken, [told]);
  }
  return { distant, taken };
}

/** The links with their labels, which keep off all that is `taken`, and prefer places off the `avoided` boxes. */
export function withLabels(
  links: readonly DrawnLink[],
  { distant, taken }: Distances,
  avoided: readonly Box[],
): readonly LinkPlace[] {
  /** The labels so far of the links from each replica, which are often slow together. */
  const labels = new Map<Address, readonly Box[]>();
  return links.map((link) => {
    const beside = labels.get(link.from) ?? avoided;
    const box = labelRoom(link.path, taken, beside);
    if (box !== undefined) labels.set(link.from, [...beside, box]);
    const labelAt = box === undefined ? pointOn(link.path, 0.5) : centreOf(box);
    const hasRateRoom = box !== undefined && linksUnder(boxAt(labelAt, RATE), taken) === 0;
    return { ...link, labelAt, hasRateRoom, ...distant.get(link) };
  });
}

/** Room for a rate like "120/s". */
const RATE = { width: 48, height: 20 };

/** The links whose rates can be read: off the labels of `told`, and off the rates of links earlier in `busy`. */
export function readableRates<Link extends LabelledLink>(
  busy: readonly Link[],
  told: readonly LabelledLink[],
): ReadonlySet<Link> {
  const labels = told.map(({ labelAt }) => labelBox(labelAt));
  const readable = new Set<Link>();
  for (const link of busy) {
    const box = boxAt(link.labelAt, RATE);
    if (!link.hasRateRoom || labels.some((label) => sharedArea(label, box) > 0)) continue;
    labels.push(box);
    readable.add(link);
  }
  return readable;
}
