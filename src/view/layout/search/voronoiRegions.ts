/** Divides the coloured area of a map into regions. Each pixel belongs to the region of the nearest point. */
import { Delaunay } from "d3";
import type { Point, Segment } from "../geometry.ts";

export interface RegionPoint extends Point {
  readonly region: number;
}

/** A straight part of the border between two regions. */
interface Border extends Segment {
  readonly between: readonly [number, number];
}

/** The methods of a canvas that draw a path. */
type Path = Pick<CanvasPath, "moveTo" | "lineTo" | "closePath">;

interface MapRegions {
  readonly borders: readonly Border[];
  /** The connected pieces of all regions, the largest first. Each piece is a list of indices of points. */
  readonly pieces: readonly (readonly number[])[];
  /** Draws the cells of all points of a region, as a clipping path for its area. */
  readonly drawCells: (region: number, path: Path) => void;
}

/** Two points whose cells have a common edge, and the ends of this edge. */
interface SharedEdge {
  readonly points: readonly [number, number];
  /** Distances along the edge from the middle between the two points. They can be infinite. */
  readonly from: number;
  readonly to: number;
}

function findSharedEdges(
  points: readonly Point[],
  delaunay: Delaunay<unknown>,
  centres: Float64Array,
): readonly SharedEdge[] {
  const { triangles, halfedges } = delaunay;
  const found: SharedEdge[] = [];
  for (const [edge, opposite] of halfedges.entries()) {
    if (opposite >= 0 && opposite < edge) continue;
    const corner = edge - (edge % 3);
    const [one, other] = [triangles[edge] ?? 0, triangles[corner + ((edge + 1) % 3)] ?? 0];
    const third = points[triangles[corner + ((edge + 2) % 3)] ?? 0];
    const [a, b] = [points[one], points[other]];
    if (a === undefined || b === undefined || third === undefined) continue;
    const long = Math.hypot(b.x - a.x, b.y - a.y);
    const alongRight = ({ x, y }: Point) =>
      ((y - (a.y + b.y) / 2) * (b.x - a.x) - (x - (a.x + b.x) / 2) * (b.y - a.y)) / long;
    const centreOfEdge = (at: number) => {
      const triangle = Math.floor(at / 3);
      return alongRight({ x: centres[2 * triangle] ?? 0, y: centres[2 * triangle + 1] ?? 0 });
    };
    const here = centreOfEdge(edge);
    // At the outer boundary there is no triangle on the other side, so the edge has no end there.
    const there = opposite >= 0 ? centreOfEdge(opposite) : alongRight(third) > 0 ? -Infinity : Infinity;
    found.push({ points: [one, other], from: Math.min(here, there), to: Math.max(here, there) });
  }
  return found;
}

/** The part of the edge between two cells that is at most `reach` pixels from both points; undefined without one. */
function borderOf(a: RegionPoint, b: RegionPoint, { from, to }: SharedEdge, reach: number): Border | undefined {
  const long = Math.hypot(b.x - a.x, b.y - a.y);
  if (long >= 2 * reach) return undefined;
  const most = Math.sqrt(reach * reach - (long * long) / 4);
  const [begin, end] = [Math.max(from, -most), Math.min(to, most)];
  if (begin >= end) return undefined;
  const at = (step: number) => ({
    x: (a.x + b.x) / 2 - ((b.y - a.y) / long) * step,
    y: (a.y + b.y) / 2 + ((b.x - a.x) / long) * step,
  });
  return { a: at(begin), b: at(end), between: [a.region, b.region] };
}

/** The groups of points that `pairs` connect, as lists of indices, the largest group first. */
function connectedComponents(
  count: number,
  pairs: readonly (readonly [number, number])[],
): readonly (readonly number[])[] {
  const leads = Array.from({ length: count }, (_, at) => at);
  const leadOf = (at: number): number => {
    let lead = at;
    while (leads[lead] !== lead) lead = leads[lead] ?? lead;
    leads[at] = lead;
    return lead;
  };
  for (const [one, other] of pairs) leads[leadOf(one)] = leadOf(other);
  const pieces = new Map<number, number[]>();
  for (let at = 0; at < count; at += 1) {
    const lead = leadOf(at);
    const known = pieces.get(lead);
    if (known === undefined) pieces.set(lead, [at]);
    else known.push(at);
  }
  return [...pieces.values()].sort((one, other) => other.length - one.length);
}

/** Cells per row of the grid in {@link filterBorderPoints}. */
const GRID_STRIDE = 100_000;

/**
 * Keeps only the points near another region. {@link computeVoronoiRegions} finds the same borders from these much
 * faster, because most points lie deep inside their region.
 */
export function filterBorderPoints<Item extends RegionPoint>(points: readonly Item[], reach: number): readonly Item[] {
  const side = 2 * reach;
  const squareOf = ({ x, y }: Point) => Math.floor(y / side) * GRID_STRIDE + Math.floor(x / side);
  /** The region of all points in each square; undefined if they belong to several regions. */
  const regions = new Map<number, number | undefined>();
  for (const point of points) {
    const square = squareOf(point);
    regions.set(square, regions.get(square) === point.region || !regions.has(square) ? point.region : undefined);
  }
  const around = [-1, 0, 1].flatMap((down) => [-1, 0, 1].map((right) => down * GRID_STRIDE + right));
  return points.filter((point) => {
    const square = squareOf(point);
    return around.some((step) => regions.has(square + step) && regions.get(square + step) !== point.region);
  });
}

/** The borders and connected pieces of the regions. The coloured area ends `reach` pixels from each point. */
export function computeVoronoiRegions(points: readonly RegionPoint[], reach: number): MapRegions {
  const delaunay = Delaunay.from(
    points,
    ({ x }) => x,
    ({ y }) => y,
  );
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const bounds: [number, number, number, number] = [
    Math.min(...xs, 0) - reach - 1,
    Math.min(...ys, 0) - reach - 1,
    Math.max(...xs, 0) + reach + 1,
    Math.max(...ys, 0) + reach + 1,
  ];
  const voronoi = delaunay.voronoi(bounds);
  const borders: Border[] = [];
  const pairs: (readonly [number, number])[] = [];
  for (const meeting of findSharedEdges(points, delaunay, voronoi.circumcenters)) {
    const [one, other] = meeting.points;
    const [a, b] = [points[one], points[other]];
    if (a === undefined || b === undefined) continue;
    const border = borderOf(a, b, meeting, reach);
    if (border === undefined) continue;
    if (a.region === b.region) pairs.push([one, other]);
    else borders.push(border);
  }
  // The triangulation contains only the first of several points at one position.
  for (const [at, edge] of delaunay.inedges.entries()) {
    const point = points[at];
    if (edge >= 0 || point === undefined) continue;
    const first = delaunay.find(point.x, point.y);
    if (points[first]?.region === point.region) pairs.push([at, first]);
  }
  return {
    borders,
    pieces: connectedComponents(points.length, pairs),
    drawCells: (region, path) => {
      for (const [at, point] of points.entries()) if (point.region === region) voronoi.renderCell(at, path);
    },
  };
}
