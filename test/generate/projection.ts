/** Computes where each product lies on the page's map, so that similar products are neighbours. */
import { createHash, feedFloat, hashText } from "../../src/base/hash.ts";
import { datasetByName } from "../../src/data/datasets/dataset.ts";
import type { StoredProjection } from "../../src/data/projection/productPositions.ts";
import { measureNeighbourPreservation, NARROW_SPACING, projectTo2d } from "../../src/data/projection/umap.ts";
import type { ShopEmbedding } from "../../src/model/protocol/config/config.ts";
import type { DatasetContent } from "../../src/model/protocol/dataset.ts";

/** Number of seeds that are tried. The map that keeps most neighbours together is used. */
const SEED_COUNT = 8;

/** The vectors of the products at the beginning of a run, in one array, and the names of the products. */
interface ShopVectors {
  readonly names: readonly string[];
  readonly rows: Float32Array;
  readonly dimension: number;
}

/**
 * The vectors and names of the products in a dataset, as they are at the beginning of a run. Later versions, which
 * writes can give a product, are omitted.
 */
export function vectorsOf({ items, dimension }: DatasetContent): ShopVectors {
  const first = items.flatMap(({ drafts }) => drafts.slice(0, 1));
  const rows = new Float32Array(first.length * dimension);
  for (const [at, { embedding }] of first.entries()) rows.set(embedding, at * dimension);
  return { names: first.map(({ payload }) => payload.name), rows, dimension };
}

/** The vectors and names of the shop's products, embedded by letters or by meaning. */
export function shopVectors(embedding: ShopEmbedding): ShopVectors {
  const letters = datasetByName("products");
  return vectorsOf(embedding === "meaning" ? (letters.byMeaning ?? letters) : letters);
}

/** Digest of the vectors. It changes when any vector does, so that an outdated map is noticed. */
export function digestVectors({ rows }: ShopVectors): string {
  const hash = createHash();
  for (const value of rows) feedFloat(hash, value);
  return hashText(hash);
}

function arranged({ rows, dimension }: ShopVectors, seed: number): Float64Array {
  const work = projectTo2d(rows, dimension, NARROW_SPACING, seed);
  let step = work.next();
  while (step.done !== true) step = work.next();
  return step.value;
}

type Place = readonly [x: number, y: number];

/** Size of the map on a desktop, in map units, and the corners in which the page shows words and small maps instead. */
const MAP_SIZE = { width: 190, height: 100 } as const;
const CORNERS = [
  { left: -Infinity, top: -Infinity, right: 94, bottom: 29 },
  { left: 128, top: 77, right: Infinity, bottom: Infinity },
  { left: 160, top: -Infinity, right: Infinity, bottom: 8 },
] as const;

/** The shortest way from a place into the free part of the map; 0, 0 if the place is already there. */
function offsetToFreeArea([x, y]: Place): Place {
  const [inX, inY] = [Math.min(MAP_SIZE.width, Math.max(0, x)) - x, Math.min(MAP_SIZE.height, Math.max(0, y)) - y];
  if (inX !== 0 || inY !== 0) return [inX, inY];
  for (const { left, top, right, bottom } of CORNERS) {
    if (x <= left || x >= right || y <= top || y >= bottom) continue;
    const ways: readonly Place[] = [
      [right - x, 0],
      [left - x, 0],
      [0, bottom - y],
      [0, top - y],
    ];
    const length = ([across, down]: Place) => Math.hypot(across, down);
    return ways.toSorted((one, other) => length(one) - length(other))[0] ?? [0, 0];
  }
  return [0, 0];
}

/** Distance, in map units, within which neighbours move together; and the largest number of steps. */
const NEIGHBOUR_RADIUS = 14;
const STEPS = 240;

/** Moves places into the free part of the map. Neighbours move together, so that they stay neighbours. */
function pushIntoFreeArea(places: readonly Place[]): readonly Place[] {
  let now = places;
  for (let step = 0; step < STEPS; step += 1) {
    const pushes = now.map(offsetToFreeArea);
    const pushed = pushes.flatMap((push, at) => (push[0] === 0 && push[1] === 0 ? [] : [at]));
    if (pushed.length === 0) break;
    now = now.map(([x, y], at) => {
      let [alongX, alongY, all] = [0, 0, 0.5];
      for (const other of pushed) {
        const [otherX, otherY] = now[other] ?? [x, y];
        const weight = Math.exp(-(((x - otherX) ** 2 + (y - otherY) ** 2) / NEIGHBOUR_RADIUS ** 2));
        alongX += weight * (pushes[other]?.[0] ?? 0);
        alongY += weight * (pushes[other]?.[1] ?? 0);
        all += weight;
      }
      const own = pushes[at] ?? [0, 0];
      return [x + 0.3 * (alongX / all) + 0.05 * own[0], y + 0.3 * (alongY / all) + 0.05 * own[1]];
    });
    now = separatePoints(now);
  }
  return now;
}

/** Smallest distance between two products in map units, so that each can be seen and pressed. */
const MIN_SPACING = 2.9;

function separatePoints(places: readonly Place[]): readonly Place[] {
  const moved = places.map(([x, y]): [number, number] => [x, y]);
  for (const [at, one] of moved.entries()) {
    for (const other of moved.slice(at + 1)) {
      const [x, y] = [other[0] - one[0], other[1] - one[1]];
      const way = Math.hypot(x, y);
      if (way >= MIN_SPACING || way === 0) continue;
      const push = (MIN_SPACING - way) / way / 3;
      one[0] -= x * push;
      one[1] -= y * push;
      other[0] += x * push;
      other[1] += y * push;
    }
  }
  return moved;
}

/** Share of a coordinate that depends on a product's rank alone: it narrows empty areas and widens crowded ones. */
const RANK_WEIGHT = 0.6;

/** Maps `values` onto 0 to `most`, preserving their order. A higher {@link RANK_WEIGHT} spaces them more evenly. */
function evened(values: readonly number[], most: number): readonly number[] {
  const [least, greatest] = [Math.min(...values), Math.max(...values)];
  const order = [...values.keys()].toSorted((one, other) => (values[one] ?? 0) - (values[other] ?? 0));
  const ranks = new Map(order.map((at, rank) => [at, rank / (values.length - 1)]));
  return values.map((value, at) => {
    const share = (value - least) / (greatest - least);
    return most * (RANK_WEIGHT * (ranks.get(at) ?? 0) + (1 - RANK_WEIGHT) * share);
  });
}

/** Turns and stretches the map so that it fills the free area and few places lie outside. */
function rotateToFit(places: Float64Array): readonly Place[] {
  const each = Array.from(
    { length: places.length / 2 },
    (_, at): Place => [places[2 * at] ?? 0, places[2 * at + 1] ?? 0],
  );
  let best: { readonly places: readonly Place[]; readonly outside: number } | undefined;
  for (let turn = 0; turn < 48; turn += 1) {
    const angle = (2 * Math.PI * turn) / 24;
    const mirror = turn < 24 ? 1 : -1;
    const turned = each.map(([x, y]): Place => {
      const across = mirror * x;
      return [across * Math.cos(angle) - y * Math.sin(angle), across * Math.sin(angle) + y * Math.cos(angle)];
    });
    const [xs, ys] = [turned.map(([x]) => x), turned.map(([, y]) => y)];
    const [across, down] = [evened(xs, MAP_SIZE.width), evened(ys, MAP_SIZE.height)];
    const fitted = turned.map((_, at): Place => [across[at] ?? 0, down[at] ?? 0]);
    const outside = fitted.reduce((sum, place) => sum + Math.hypot(...offsetToFreeArea(place)), 0);
    if (best === undefined || outside < best.outside) best = { places: fitted, outside };
  }
  return best?.places ?? each;
}

/** The place of each product on the map. Several maps are tried, and the best is used. */
export function computeProjection(vectors: ShopVectors): StoredProjection {
  let best: { readonly kept: number; readonly places: readonly number[] } | undefined;
  for (let seed = 1; seed <= SEED_COUNT; seed += 1) {
    const inRoom = pushIntoFreeArea(rotateToFit(arranged(vectors, seed)));
    const places = inRoom.flat().map((value) => Math.round(value * 10) / 10);
    const kept = measureNeighbourPreservation(vectors.rows, vectors.dimension, places);
    if (best === undefined || kept > best.kept) best = { kept, places };
  }
  return {
    digest: digestVectors(vectors),
    kept: Math.round((best?.kept ?? 0) * 1_000) / 1_000,
    places: best?.places ?? [],
  };
}
