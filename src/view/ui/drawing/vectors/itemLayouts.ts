/** The layouts of items that the embedding map and the stage have in common. */
import { getProductPositions } from "../../../../data/projection/productPositions.ts";
import type { ShopEmbedding } from "../../../../model/protocol/config/config.ts";
import { type DatasetName, isImportedDataset } from "../../../../model/protocol/dataset.ts";
import type { PcaPlane } from "../../../layout/search/pca.ts";
import type { MapModel, PositionLookup } from "./mapModel.ts";

interface Arrangement {
  readonly ids: readonly string[];
  /** Two for each id. */
  readonly coordinates: Float64Array;
}

type ItemLayout = { readonly plane: PcaPlane } | Arrangement;

let sharedLayout: { readonly digest: string; readonly layout: ItemLayout } | undefined;

/** Keeps the latest layout of imported vectors, so that the stage shows what the map showed without computing it. */
export function shareLayout(dataset: DatasetName | undefined, layout: ItemLayout): void {
  if (dataset !== undefined && isImportedDataset(dataset)) sharedLayout = { digest: dataset.digest, layout };
}

export function findSharedLayout(dataset: DatasetName): ItemLayout | undefined {
  return isImportedDataset(dataset) && sharedLayout?.digest === dataset.digest ? sharedLayout.layout : undefined;
}

function toLookup({ ids, coordinates }: Arrangement): PositionLookup {
  const positions = new Map(ids.map((id, position) => [id, position]));
  return (id) => {
    const position = positions.get(id);
    return position === undefined ? undefined : [coordinates[2 * position] ?? 0, coordinates[2 * position + 1] ?? 0];
  };
}

export function applyLayout(model: MapModel, layout: ItemLayout): void {
  if ("plane" in layout) model.layOut(layout.plane);
  else model.arrange(toLookup(layout), layout.coordinates);
}

/**
 * Gives the built-in products their precomputed positions, and returns the share of neighbours that those preserve.
 * Returns undefined, and does nothing, unless most items are such products.
 */
export function arrangeProducts(model: MapModel, embedding: ShopEmbedding | undefined): number | undefined {
  const { positionOf, preservedShare, coordinates } = getProductPositions(embedding ?? "letters");
  const byProductName: PositionLookup = (_, { name }) => positionOf(name);
  if (2 * model.countArranged(byProductName) <= model.size) return undefined;
  model.arrange(byProductName, coordinates);
  return preservedShare;
}
