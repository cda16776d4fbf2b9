/**
 * Shows write latency on a region map as an arc around the leader that reaches the furthest replica a write waits for.
 */
import type { ReplicaId } from "../../../base/ids.ts";
import type { RunConfig } from "../../../model/protocol/config/config.ts";
import { replicasToAcknowledge } from "../../../model/protocol/config/effectiveConfig.ts";
import { replicationDelays } from "../../../model/protocol/network/roundTrips.ts";
import { type Box, boxCentredAt, direction, distance, encloses, overlapArea, type Point } from "../geometry.ts";
import { countLinksUnder, isBoxFree } from "../stage/freeSpace.ts";
import type { StageLayout } from "../stage/stageLayout.ts";
import { flattenPath } from "./linkPaths.ts";

/** An arc around the leader, clockwise from `from` to `to`. */
interface QuorumArc {
  /** How long it takes until enough replicas have stored a write, in microseconds. */
  readonly quorumDelay: number;
  readonly radius: number;
  readonly from: Point;
  readonly to: Point;
  /** The two lines of text beside the arc. */
  readonly label: Box;
}

/** No arc is drawn if the required replicas are closer to the leader than this. */
const MIN_DISTANCE = 20;
/** Length of the arc, and the largest part of a circle that it may cover. */
const ARC_LENGTH_PX = 230;
const MAX_ARC_ANGLE = Math.PI / 2;
/** Where the whole arc has no room, these shorter ones are tried in turn. */
const LENGTH_FRACTIONS = [1, 1 / 2, 1 / 4];
const ARC_SEGMENTS = 24;
const LABEL_HEIGHT = 34;
/** An arc that passes no replica within this distance would not show what it measures. */
const MAX_GAP = 60;

/**
 * The arc counts as touching a replica within this distance, since replicas of one region are not exactly equidistant.
 */
const TOUCH_TOLERANCE = 14;

function touchesReplica({ replicas, sizes }: StageLayout, centre: Point, radius: number): boolean {
  const edge = sizes.outerRadius + sizes.linkGap;
  return replicas.some((replica) => Math.abs(distance(centre, replica) - edge - radius) <= TOUCH_TOLERANCE);
}

/**
 * The arc that shows how long writes of `leader` wait; undefined without a map, or if it would touch no replica, cross
 * a label or leave the stage. With a controller, writes wait for all of `awaitedReplicas` instead of the nearest replicas.
 */
export function layoutQuorumArc(
  layout: StageLayout,
  config: RunConfig,
  leader: ReplicaId,
  labelWidth: number,
  awaitedReplicas?: readonly ReplicaId[],
): QuorumArc | undefined {
  const { mapScale: scale, sizes } = layout;
  const centre = layout.replicas.find(({ replicaId }) => replicaId === leader);
  const quorumSize = awaitedReplicas?.length ?? replicasToAcknowledge(config.cluster);
  const voters = layout.replicas.flatMap(({ replicaId, offRingSizes }) =>
    offRingSizes === undefined ? [replicaId] : [],
  );
  const quorumDelay = replicationDelays(config, leader, awaitedReplicas ?? voters)[quorumSize - 1];
  if (scale === undefined || centre === undefined || quorumDelay === undefined || quorumDelay * scale < MIN_DISTANCE)
    return undefined;
  const radius = sizes.outerRadius + sizes.linkGap + quorumDelay * scale;
  if (!touchesReplica(layout, centre, radius)) return undefined;
  const pointAtAngle = (angle: number): Point => ({
    x: centre.x + radius * Math.cos(angle),
    y: centre.y + radius * Math.sin(angle),
  });
  // The clients' writes pass here, although no link is drawn.
  const routes = layout.clients.flatMap(({ clientId }) => layout.pathBetween(clientId, leader) ?? []);
  const obstacles = { ...layout.obstacles, links: [...layout.obstacles.links, ...routes.flatMap(flattenPath)] };
  const starts = Array.from({ length: 72 }, (_, step) => (step * Math.PI) / 36);
  for (const fraction of LENGTH_FRACTIONS) {
    const span = fraction * Math.min(MAX_ARC_ANGLE, ARC_LENGTH_PX / radius);
    const arcs = starts.flatMap((start) =>
      [start, start + span].map((end): QuorumArc & { readonly cost: number } => {
        const label = placeLabel(
          pointAtAngle(end),
          labelWidth,
          end === start ? pointAtAngle(start - 0.1) : pointAtAngle(end + 0.1),
        );
        const points = Array.from({ length: ARC_SEGMENTS + 1 }, (_, step) =>
          pointAtAngle(start + (span * step) / ARC_SEGMENTS),
        );
        const arc = {
          quorumDelay,
          radius,
          from: pointAtAngle(start),
          to: pointAtAngle(start + span),
          label,
        };
        return { ...arc, cost: arcCost({ ...layout, obstacles }, points, label) };
      }),
    );
    const { cost, ...bestArc } = arcs.reduce((cheapest, next) => (next.cost < cheapest.cost ? next : cheapest));
    if (cost < COST_WEIGHTS.hidden) return bestArc;
  }
  return undefined;
}

const COST_WEIGHTS = { hidden: 4e3, covered: 300, link: 400, far: 0.4 };

/** The box of a text that begins at the end of the arc and continues in its direction. */
function placeLabel(end: Point, width: number, nextPoint: Point): Box {
  const { x, y } = direction(end, nextPoint);
  const centre = { x: end.x + x * (width / 2 + 8), y: end.y + y * (LABEL_HEIGHT / 2 + 8) };
  return boxCentredAt(centre, { width, height: LABEL_HEIGHT });
}

function arcCost(
  { obstacles: taken, replicas, regions, sizes }: StageLayout,
  points: readonly Point[],
  box: Box,
): number {
  if (!isBoxFree(box, taken)) return COST_WEIGHTS.hidden;
  const obstacles = { ...taken, partitionLines: [], discs: [] };
  if (points.some((point) => !isBoxFree(boxCentredAt(point, { width: 4, height: 4 }), obstacles)))
    return COST_WEIGHTS.hidden;
  const measureGap = (point: Point): number => Math.min(...replicas.map((replica) => distance(replica, point)));
  if (points.every((point) => measureGap(point) > sizes.outerRadius + MAX_GAP)) return COST_WEIGHTS.hidden;
  const coveredPoints = points.filter(
    (point) => !isBoxFree(boxCentredAt(point, { width: 4, height: 4 }), { ...taken, partitionLines: [] }),
  );
  // Prefer an arc close to a replica.
  const middle = points[ARC_SEGMENTS / 2] ?? box;
  const nearest = measureGap(middle);
  const borders = regions.filter((region) => overlapArea(region.box, box) > 0 && !encloses(region.box, box));
  return (
    (coveredPoints.length + borders.length) * COST_WEIGHTS.covered +
    countLinksUnder(box, taken) * COST_WEIGHTS.link +
    nearest * COST_WEIGHTS.far
  );
}
