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
  const sharedEdges: SharedEdge[] = [];
  for (const [edge, opposite] of halfedges.entries()) {
    if (opposite >= 0 && opposite < edge) continue;
    const corner = edge - (edge % 3);
    const [first, second] = [triangles[edge] ?? 0, triangles[corner + ((edge + 1) % 3)] ?? 0];
    const third = points[triangles[corner + ((edge + 2) % 3)] ?? 0];
    const [a, b] = [points[first], points[second]];
    if (a === undefined || b === undefined || third === undefined) continue;
    const length = Math.hypot(b.x - a.x, b.y - a.y);
    const offsetAlongBisector = ({ x, y }: Point) =>
      ((y - (a.y + b.y) / 2) * (b.x - a.x) - (x - (a.x + b.x) / 2) * (b.y - a.y)) / length;
    const centreOfEdge = (edgeIndex: number) => {
      const triangle = Math.floor(edgeIndex / 3);
      return offsetAlongBisector({ x: centres[2 * triangle] ?? 0, y: centres[2 * triangle + 1] ?? 0 });
    };
    const ownCentre = centreOfEdge(edge);
    // At the outer boundary there is no triangle on the other side, so the edge has no end there.
    const oppositeCentre =
      opposite >= 0 ? centreOfEdge(opposite) : offsetAlongBisector(third) > 0 ? -Infinity : Infinity;
    sharedEdges.push({
      points: [first, second],
      from: Math.min(ownCentre, oppositeCentre),
      to: Math.max(ownCentre, oppositeCentre),
    });
  }
  return sharedEdges;
}

/** The part of the edge between two cells that is at most `regionRadius` pixels from both points; undefined without one. */
function borderOf(a: RegionPoint, b: RegionPoint, { from, to }: SharedEdge, regionRadius: number): Border | undefined {
  const length = Math.hypot(b.x - a.x, b.y - a.y);
  if (length >= 2 * regionRadius) return undefined;
  const maxOffset = Math.sqrt(regionRadius * regionRadius - (length * length) / 4);
  const [begin, end] = [Math.max(from, -maxOffset), Math.min(to, maxOffset)];
  if (begin >= end) return undefined;
  const pointOnBisector = (step: number) => ({
    x: (a.x + b.x) / 2 - ((b.y - a.y) / length) * step,
    y: (a.y + b.y) / 2 + ((b.x - a.x) / length) * step,
  });
  return { a: pointOnBisector(begin), b: pointOnBisector(end), between: [a.region, b.region] };
}

/** The groups of points that `pairs` connect, as lists of indices, the largest group first. */
function connectedComponents(
  count: number,
  pairs: readonly (readonly [number, number])[],
): readonly (readonly number[])[] {
  const parents = Array.from({ length: count }, (_, index) => index);
  const findRoot = (node: number): number => {
    let root = node;
    while (parents[root] !== root) root = parents[root] ?? root;
    parents[node] = root;
    return root;
  };
  for (const [first, second] of pairs) parents[findRoot(first)] = findRoot(second);
  const piecesByRoot = new Map<number, number[]>();
  for (let index = 0; index < count; index += 1) {
    const root = findRoot(index);
    const piece = piecesByRoot.get(root);
    if (piece === undefined) piecesByRoot.set(root, [index]);
    else piece.push(index);
  }
  return [...piecesByRoot.values()].sort((a, b) => b.length - a.length);
}

/** Cells per row of the grid in {@link filterBorderPoints}. */
const GRID_STRIDE = 100_000;

/**
 * Keeps only the points near another region. {@link computeVoronoiRegions} finds the same borders from these much
 * faster, because most points lie deep inside their region.
 */
export function filterBorderPoints<Item extends RegionPoint>(
  points: readonly Item[],
  regionRadius: number,
): readonly Item[] {
  const cellSize = 2 * regionRadius;
  const squareOf = ({ x, y }: Point) => Math.floor(y / cellSize) * GRID_STRIDE + Math.floor(x / cellSize);
  /** The region of all points in each square; undefined if they belong to several regions. */
  const regions = new Map<number, number | undefined>();
  for (const point of points) {
    const square = squareOf(point);
    regions.set(square, regions.get(square) === point.region || !regions.has(square) ? point.region : undefined);
  }
  const neighbourOffsets = [-1, 0, 1].flatMap((row) => [-1, 0, 1].map((right) => row * GRID_STRIDE + right));
  return points.filter((point) => {
    const square = squareOf(point);
    return neighbourOffsets.some((step) => regions.has(square + step) && regions.get(square + step) !== point.region);
  });
}

/** The borders and connected pieces of the regions. The coloured area ends `regionRadius` pixels from each point. */
export function computeVoronoiRegions(points: readonly RegionPoint[], regionRadius: number): MapRegions {
  const delaunay = Delaunay.from(
    points,
    ({ x }) => x,
    ({ y }) => y,
  );
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  const bounds: [number, number, number, number] = [
    Math.min(...xs, 0) - regionRadius - 1,
    Math.min(...ys, 0) - regionRadius - 1,
    Math.max(...xs, 0) + regionRadius + 1,
    Math.max(...ys, 0) + regionRadius + 1,
  ];
  const voronoi = delaunay.voronoi(bounds);
  const borders: Border[] = [];
  const pairs: (readonly [number, number])[] = [];
  for (const sharedEdge of findSharedEdges(points, delaunay, voronoi.circumcenters)) {
    const [first, second] = sharedEdge.points;
    const [a, b] = [points[first], points[second]];
    if (a === undefined || b === undefined) continue;
    const border = borderOf(a, b, sharedEdge, regionRadius);
    if (border === undefined) continue;
    if (a.region === b.region) pairs.push([first, second]);
    else borders.push(border);
  }
  // The triangulation contains only the first of several points at one position.
  for (const [index, edge] of delaunay.inedges.entries()) {
    const point = points[index];
    if (edge >= 0 || point === undefined) continue;
    const first = delaunay.find(point.x, point.y);
    if (points[first]?.region === point.region) pairs.push([index, first]);
  }
  return {
    borders,
    pieces: connectedComponents(points.length, pairs),
    drawCells: (region, path) => {
      for (const [index, point] of points.entries()) if (point.region === region) voronoi.renderCell(index, path);
    },
  };
}
