/** The positions of products on the embedding map, precomputed by `test/generate/writeProjection.ts`. */
import type { ShopEmbedding } from "../../model/protocol/config/config.ts";
import kept from "./shopPlaces.json" with { type: "json" };

interface ProductPositions {
  /** The coordinates of a product by its name, so that it keeps its place when its price or description changes. */
  readonly positionOf: (name: string) => readonly [number, number] | undefined;
  /** Two coordinates for each product. */
  readonly coordinates: Float64Array;
  /** Share of each product's five nearest products that are among its ten nearest places on the map. */
  readonly preservedShare: number;
}

/** The part of the stored file for one kind of embedding. */
export interface StoredProjection {
  /** Digest of the embeddings from which the places were computed. */
  readonly digest: string;
  readonly kept: number;
  /** Two coordinates for each product, in the order of `names`. */
  readonly places: readonly number[];
}

const positionByName = new Map(kept.names.map((name, position) => [name, position]));

/** The whole stored file. A test compares it with the current catalogue. */
export const productPositionsFile: { readonly names: readonly string[] } & Readonly<
  Record<ShopEmbedding, StoredProjection>
> = kept;

export function getProductPositions(embedding: ShopEmbedding): ProductPositions {
  const { places, kept: preservedShare } = productPositionsFile[embedding];
  return {
    positionOf: (name) => {
      const position = positionByName.get(name);
      const [x, y] = position === undefined ? [] : places.slice(2 * position, 2 * position + 2);
      return x === undefined || y === undefined ? undefined : [x, y];
    },
    coordinates: Float64Array.from(places),
    preservedShare,
  };
}
