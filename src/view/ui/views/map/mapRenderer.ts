/** The rendering hooks that differ between the map of one replica group and the map of a sharded cluster. */

import { type MapModel, type MapPoints, REEMBEDDED_COLOUR } from "../../drawing/vectors/mapModel.ts";
import { type AreaLabelStyle, CATEGORY_LABEL_STYLE } from "./areaLabels.ts";
import { describeItemState } from "./itemStateText.ts";
import type { MapScene } from "./mapScene.ts";
import { type MapPaintContext, paintNeighbour } from "./paintQuery.ts";
import { buildQueryOverlay, type HighlightedItem, type QueryOverlay } from "./queryOverlay.ts";

export interface MapRenderer {
  readonly names: AreaLabelStyle;
  readonly points: (model: MapModel) => MapPoints;
  readonly getOverlay: (model: MapModel) => QueryOverlay | undefined;
  /** Draws one of the nearest items at the point 0, 0. */
  readonly paintHighlight: (context: MapPaintContext, model: MapModel, item: HighlightedItem) => void;
  readonly noteOf: (model: MapModel, position: number) => string;
}

/** Renders either all replicas combined or the one that the user selected. */
export function createReplicaMapRenderer({ store, services }: MapScene): MapRenderer {
  const getFilter = () => store.getState().shownReplica;
  return {
    names: CATEGORY_LABEL_STYLE,
    points: (model) => model.pointsOf(getFilter()),
    getOverlay: (model) => {
      const { query, answeredQuery, comparison } = services.store.getState();
      return buildQueryOverlay(model, getFilter(), {
        query,
        answeredQuery,
        comparison,
        droppedMarker: store.getState().droppedMarker,
      });
    },
    paintHighlight: (context, model, { position, tone }) => {
      const colour = model.reembedded.has(position)
        ? REEMBEDDED_COLOUR
        : tone === "ink"
          ? undefined
          : context.colours.amberText;
      paintNeighbour(context, model.itemStateAt(getFilter(), position), colour);
    },
    noteOf: (model, position) => describeItemState(model, "all", position),
  };
}
