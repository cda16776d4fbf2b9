/** Positions latency and rate labels beside their links, clear of passing messages. */
import type { Address } from "../../../base/ids.ts";
import type { Micros } from "../../../base/units.ts";
import { type Box, boxCentredAt, centreOf, direction, movePoint, overlapArea, type Point } from "../geometry.ts";
import { countLinksUnder, findBestFreeBox, type Obstacles } from "../stage/freeSpace.ts";
import { type DrawnLink, type LinkPath, pointOnPath } from "./linkPaths.ts";

export interface LinkLayout extends DrawnLink, LabelledLink {
  /** Usual round trip between the regions of the link's two ends; absent within a region. */
  readonly regionRoundTrip?: Micros;
  /** True for the single link that shows the round trip between its two regions. */
  readonly showsRegionRoundTrip?: boolean;
  /** Latency added to the configured one because an endpoint is distant. */
  readonly extraLatency?: Micros;
  /** Whether this link shows its latency. Only defined if an endpoint is distant. */
  readonly showsLatency?: boolean;
}

interface LabelledLink {
  readonly labelCentre: Point;
  /** Whether a message rate shown at `labelCentre` would be clear of all elements and links. */
  readonly hasRoomForRate: boolean;
}

/** Labels of long-distance links, which are placed before all other link labels. */
export interface DistanceLabels {
  readonly overridesByLink: ReadonlyMap<DrawnLink, Partial<LinkLayout>>;
  /** The obstacles on the stage, including these labels. */
  readonly obstacles: Obstacles;
}

/** Fits a label such as "70.5 ms". */
const LABEL_SIZE = { width: 62, height: 20 };
/** Candidate label positions, as fractions of the link's length. */
const LABEL_FRACTIONS = [0.5, 0.42, 0.58, 0.34, 0.66, 0.25, 0.75];
const LABEL_OFFSETS = [0, 14, 30, 50];

export function labelBox(centre: Point): Box {
  return boxCentredAt(centre, LABEL_SIZE);
}

/** Returns the free label box nearest the link, if any. At equal distance, prefers a box clear of those in `siblings`. */
export function placeLinkLabel(path: LinkPath, obstacles: Obstacles, siblings: readonly Box[] = []): Box | undefined {
  const { x, y } = direction(path.a, path.b);
  const baseOffset = (Math.abs(y) * LABEL_SIZE.width + Math.abs(x) * LABEL_SIZE.height) / 2 + 5;
  // As a last resort, put the label on the link itself.
  for (const offset of [...LABEL_OFFSETS.map((extraOffset) => baseOffset + extraOffset), 0]) {
    const candidates = LABEL_FRACTIONS.flatMap((fraction) =>
      [1, -1].map((side) => labelBox(movePoint(pointOnPath(path, fraction), { x: -y, y: x }, side * offset))),
    );
    const clearCandidates = candidates.filter((candidate) =>
      siblings.every((otherBox) => overlapArea(candidate, otherBox) === 0),
    );
    const box =
      findBestFreeBox(clearCandidates, obstacles) ??
      (clearCandidates.length < candidates.length ? findBestFreeBox(candidates, obstacles) : undefined);
    if (box !== undefined) return box;
  }
  return undefined;
}

/** Places every link's label clear of `obstacles`. */
export function withLabels(
  links: readonly DrawnLink[],
  { overridesByLink, obstacles }: DistanceLabels,
): readonly LinkLayout[] {
  /** Labels placed so far, by sender. A replica's links are often slow together, so their labels must not overlap. */
  const labels = new Map<Address, readonly Box[]>();
  return links.map((link) => {
    const siblings = labels.get(link.from) ?? [];
    const box = placeLinkLabel(link.path, obstacles, siblings);
    if (box !== undefined) labels.set(link.from, [...siblings, box]);
    const labelCentre = box === undefined ? pointOnPath(link.path, 0.5) : centreOf(box);
    const hasRoomForRate =
      box !== undefined && countLinksUnder(boxCentredAt(labelCentre, RATE_LABEL_SIZE), obstacles) === 0;
    return { ...link, labelCentre, hasRoomForRate, ...overridesByLink.get(link) };
  });
}

/** Fits a rate such as "120/s". */
const RATE_LABEL_SIZE = { width: 48, height: 20 };

/** Selects the `busyLinks` whose rate overlaps neither a label of `labelledLinks` nor an earlier link's rate. */
export function selectReadableRates<Link extends LabelledLink>(
  busyLinks: readonly Link[],
  labelledLinks: readonly LabelledLink[],
): ReadonlySet<Link> {
  const labels = labelledLinks.map(({ labelCentre }) => labelBox(labelCentre));
  const readable = new Set<Link>();
  for (const link of busyLinks) {
    const box = boxCentredAt(link.labelCentre, RATE_LABEL_SIZE);
    if (!link.hasRoomForRate || labels.some((label) => overlapArea(label, box) > 0)) continue;
    labels.push(box);
    readable.add(link);
  }
  return readable;
}
