/** Lays out the arrow from the replica that answered a search to the results window, below or right of the stage. */
import type { ReplicaId } from "../../base/ids.ts";
import { type CustomerMarker, crossesPartition, placeCustomerMarker } from "./customerMarker.ts";
import {
  direction,
  distance,
  distanceToSegment,
  inflateBox,
  overlapArea,
  type Point,
  type Segment,
  segmentIntersectsBox,
  segmentsOf,
} from "./geometry.ts";
import { replicaDisc } from "./labelPlacement.ts";
import type { ReplicaLayout, StageLayout } from "./stageLayout.ts";

interface ResponseArrow {
  readonly line: string;
  readonly head: string;
  /** Position of the label, such as "r2 answered"; undefined when there is no space for it. */
  readonly label: (Point & { readonly anchor: "start" | "end" }) | undefined;
  /** Set if a partition line lies between the replica and the window. The arrow then ends at this box. */
  readonly customer?: CustomerMarker;
}

const ARROWHEAD_PX = 8;
/** Distance in CSS pixels between the end of the arrow and the edge of the stage, where the shop's window begins. */
const END_GAP_PX = 3;
/** Space reserved for the label, in CSS pixels. */
const LABEL_WIDTH = 130;
const LABEL_HEIGHT = 12;
const LABEL_MARGIN = 9;
/** A label this close to a replica would be read as that replica's caption. */
const CAPTION_DISTANCE_PX = 36;
/** The arrow's tip shifts sideways in steps of this size until the arrow clears the other replicas. */
const SHIFT_STEP_PX = 20;
const MAX_SHIFT_PX = 360;

/** Returns the arrow from replica `server` to the results window: to the right if `isBeside`, otherwise downwards. */
export function layoutResponseArrow(
  layout: StageLayout,
  server: ReplicaId,
  isBeside: boolean,
): ResponseArrow | undefined {
  const { size, sizes, replicas } = layout;
  const own = replicas.find(({ replicaId }) => replicaId === server);
  if (own === undefined) return undefined;
  const isUnder = own.card.side === "below" && sizes.shows !== "nothing";
  const top = isUnder ? own.card.y + own.card.height + 2 : own.y + sizes.reach + 6;
  if (isBeside) {
    const level = Math.min(size.height - 12, top + 16);
    const end = size.width - END_GAP_PX;
    const pieces = segmentsOf([own, { x: own.x, y: level }, { x: end, y: level }]);
    if (pieces.some((piece) => crossesPartition(layout.taken, piece))) return layoutShortArrow(layout, own);
    return {
      line: `M${own.x} ${top}V${level}H${end - 2}`,
      head: `M${end - ARROWHEAD_PX} ${level - ARROWHEAD_PX}L${end} ${level}L${end - ARROWHEAD_PX} ${level + ARROWHEAD_PX}`,
      label: undefined,
    };
  }
  const end = size.height - END_GAP_PX;
  const foot = { x: findClearEndX(layout, own, top, end), y: end };
  const way = { a: { x: own.x, y: top }, b: foot };
  if (segmentsOf([own, way.a, foot]).some((piece) => crossesPartition(layout.taken, piece)))
    return layoutShortArrow(layout, own);
  // The label is on the side towards which the arrow points, if it has space there.
  const isRight = foot.x < own.x ? foot.x < LABEL_WIDTH : foot.x + LABEL_WIDTH < size.width;
  return {
    ...traceArrow(way),
    label: sizes.isTerse
      ? undefined
      : (placeLabel(layout, own, way, isRight) ?? placeLabel(layout, own, way, !isRight)),
  };
}

/** The arrow to a customer on the replica's own side of a partition. Undefined if that side has no space. */
function layoutShortArrow(layout: StageLayout, own: ReplicaLayout): ResponseArrow | undefined {
  const customer = placeCustomerMarker(replicaDisc(own, layout.sizes), layout.taken);
  return customer && { ...traceArrow(customer.arrow), label: undefined, customer };
}

function traceArrow({ a, b }: Segment): Pick<ResponseArrow, "line" | "head"> {
  const { x, y } = direction(a, b);
  const barb = (sign: number): string =>
    `${round(b.x - ARROWHEAD_PX * (x + sign * y))} ${round(b.y - ARROWHEAD_PX * (y - sign * x))}`;
  return {
    line: `M${round(a.x)} ${round(a.y)}L${round(b.x - 2 * x)} ${round(b.y - 2 * y)}`,
    head: `M${barb(1)}L${round(b.x)} ${round(b.y)}L${barb(-1)}`,
  };
}

/**
 * The label beside the end of the arrow from `own`. It is undefined where it would lie on a card or a partition line,
 * leave the stage, or be read as the caption of another replica.
 */
function placeLabel(
  layout: StageLayout,
  own: Point,
  { a: top, b: foot }: Segment,
  isRight: boolean,
): ResponseArrow["label"] {
  const { replicas, size, sizes, taken } = layout;
  const side = isRight ? 1 : -1;
  const y = foot.y - 16;
  // Below a short arrow the label moves aside, off the rings of its replica.
  const isClose = replicas.some((one) => distance(one, { x: foot.x + side * 16, y }) < sizes.reach + 2 * LABEL_HEIGHT);
  // A slanted arrow leans over the label on one side.
  const lean = (side * (top.x - foot.x) * (16 + LABEL_HEIGHT)) / Math.max(1, foot.y - top.y);
  const aside = Math.max(isClose ? sizes.reach : 0, lean);
  const a = { x: foot.x + side * (16 + aside), y };
  const b = { ...a, x: foot.x + side * (LABEL_WIDTH + aside) };
  const letters = { x: Math.min(a.x, b.x), y: y - LABEL_HEIGHT, width: Math.abs(b.x - a.x), height: LABEL_HEIGHT };
  const words = inflateBox(letters, LABEL_MARGIN);
  const isTaken =
    replicas.some(({ card }) => overlapArea(card, words) > 0) ||
    replicas.some((one) => one !== own && distanceToSegment(one, { a, b }) < sizes.reach + CAPTION_DISTANCE_PX) ||
    taken.walls.some((wall) => segmentIntersectsBox(wall, words));
  return isTaken || b.x < 0 || b.x > size.width ? undefined : { ...a, anchor: isRight ? "start" : "end" };
}

/** The nearest x at the stage's lower edge that a straight line from `own` reaches past replicas and partition lines. */
function findClearEndX(layout: StageLayout, own: StageLayout["replicas"][number], top: number, end: number) {
  const { replicas, sizes, size } = layout;
  const others = replicas.filter((replica) => replica !== own);
  const isFree = (x: number) => {
    const way: Segment = { a: { x: own.x, y: top }, b: { x, y: end } };
    return (
      !crossesPartition(layout.taken, way) &&
      others.every((other) => distanceToSegment(other, way) > sizes.reach + 6) &&
      others.every(({ card }) => !segmentIntersectsBox(way, inflateBox(card, 4)))
    );
  };
  for (let aside = 0; aside <= MAX_SHIFT_PX; aside += SHIFT_STEP_PX) {
    const found = [own.x + aside, own.x - aside].find((x) => x > 20 && x < size.width - 20 && isFree(x));
    if (found !== undefined) return found;
  }
  return own.x;
}

function round(value: number): number {
  return Math.round(value * 10) / 10;
}
