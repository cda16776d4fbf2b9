/**
 * Shows write latency on a region map as an arc around the leader that reaches the furthest replica a write waits for.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { replicationDelays } from "../../../model/protocol/network/roundTrips.ts";
import { boxCentredAt, distance, encloses, overlapArea, type Point } from "../geometry.ts";
import { countLinksUnder, isBoxFree } from "../stage/freeSpace.ts";
import type { StageLayout } from "../stage/stageLayout.ts";

/** An arc around the leader, clockwise from `from` to `to`. */
interface QuorumArc {
  /** How many replicas must store a write. `waits` is how long that takes, in microseconds. */
  readonly copies: number;
  readonly waits: number;
  readonly radius: number;
  readonly from: Point;
  readonly to: Point;
  /** Centre of the text beside the arc. */
  readonly label: Point;
}

/** No arc is drawn if the required replicas are closer to the leader than this. */
const MIN_DISTANCE = 20;
/** Length of the arc, and the largest part of a circle that it may cover. */
const LENGTH = 230;
const WIDEST = Math.PI / 2;
/** Where the whole arc has no room, these shorter ones are tried in turn. */
const LENGTH_SHARES = [1, 1 / 2, 1 / 4];
const STEPS = 24;
/** An arc that passes no replica within this distance would not show what it measures. */
const MAX_GAP = 60;

/**
 * The arc counts as touching a replica within this distance, since replicas of one region are not exactly equidistant.
 */
const TOUCH_TOLERANCE = 14;

function touchesReplica({ replicas, sizes }: StageLayout, centre: Point, radius: number): boolean {
  const edge = sizes.reach + sizes.linkGap;
  return replicas.some((place) => Math.abs(distance(centre, place) - edge - radius) <= TOUCH_TOLERANCE);
}

/**
 * The arc that shows how long writes of `leader` wait; undefined without a map, or if it would touch no replica, cross
 * a label or leave the stage. With a controller, writes wait for all of `awaited` instead of the nearest replicas.
 */
export function layoutQuorumArc(
  layout: StageLayout,
  config: RunConfig,
  leader: ReplicaId,
  labelWidth: number,
  awaited?: readonly ReplicaId[],
): QuorumArc | undefined {
  const { mapScale: scale, sizes } = layout;
  const centre = layout.replicas.find(({ replicaId }) => replicaId === leader);
  const copies = awaited?.length ?? replicasToAcknowledge(config.cluster);
  const voters = layout.replicas.flatMap(({ replicaId, own }) => (own === undefined ? [replicaId] : []));
  const waits = replicationDelays(config, leader, awaited ?? voters)[copies - 1];
  if (scale === undefined || centre === undefined || waits === undefined || waits * scale < MIN_DISTANCE)
    return undefined;
  const radius = sizes.reach + sizes.linkGap + waits * scale;
  if (!touchesReplica(layout, centre, radius)) return undefined;
  const at = (angle: number): Point => ({
    x: centre.x + radius * Math.cos(angle),
    y: centre.y + radius * Math.sin(angle),
  });
  const starts = Array.from({ length: 72 }, (_, step) => (step * Math.PI) / 36);
  for (const share of LENGTH_SHARES) {
    const span = share * Math.min(WIDEST, LENGTH / radius);
    const arcs = starts.flatMap((start) =>
      [start, start + span].map((end): QuorumArc & { readonly cost: number } => {
        const label = labelCentre(at(end), labelWidth, end === start ? at(start - 0.1) : at(end + 0.1));
        const points = Array.from({ length: STEPS + 1 }, (_, part) => at(start + (span * part) / STEPS));
        const arc = { copies, waits, radius, from: at(start), to: at(start + span), label };
        return { ...arc, cost: costOf(layout, points, label, labelWidth) };
      }),
    );
    const { cost, ...best } = arcs.reduce((least, next) => (next.cost < least.cost ? next : least));
    if (cost < COST.hidden) return best;
  }
  return undefined;
}

const COST = { hidden: 4e3, covered: 300, link: 120, far: 0.4 };

/** Centre of a text that begins at the end of the arc and continues in its direction. */
function labelCentre(end: Point, width: number, onwards: Point): Point {
  const [right, down] = [onwards.x - end.x, onwards.y - end.y];
  const far = Math.hypot(right, down) || 1;
  return { x: end.x + (right / far) * (width / 2 + 8), y: end.y + (down / far) * 18 };
}

function costOf(
  { taken, replicas, regions, sizes }: StageLayout,
  points: readonly Point[],
  label: Point,
  width: number,
): number {
  const box = boxCentredAt(label, { width, height: 22 });
  if (!isBoxFree(box, taken)) return COST.hidden;
  const obstacles = { ...taken, walls: [], discs: [] };
  if (points.some((point) => !isBoxFree(boxCentredAt(point, { width: 4, height: 4 }), obstacles))) return COST.hidden;
  const measureGap = (point: Point): number => Math.min(...replicas.map((replica) => distance(replica, point)));
  if (points.every((point) => measureGap(point) > sizes.reach + MAX_GAP)) return COST.hidden;
  const covered = points.filter(
    (point) => !isBoxFree(boxCentredAt(point, { width: 4, height: 4 }), { ...taken, walls: [] }),
  );
  // Prefer an arc close to a replica.
  const middle = points[STEPS / 2] ?? label;
  const nearest = measureGap(middle);
  const borders = regions.filter((region) => overlapArea(region.box, box) > 0 && !encloses(region.box, box));
  return (
    (covered.length + borders.length) * COST.covered + countLinksUnder(box, taken) * COST.link + nearest * COST.far
  );
}
