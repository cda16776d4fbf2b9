/** The parts of the large map that differ between a map of replicas and a map of all shards of a store. */
import type { Fit } from "../../layout/mapLayout.ts";
import { type AskedOnMap, askedOnMap, type LitItem } from "./askedOnMap.ts";
import { NAMES_BY_KIND, type NameStyle } from "./islandNames.ts";
import { type MapModel, type Points, REEMBEDDED } from "./mapModel.ts";
import type { MapScene } from "./mapScene.ts";
import { type Paper, paintNeighbour } from "./paintAsked.ts";
import { paintSearchPath } from "./paintWay.ts";
import { standingWords } from "./standingWords.ts";

export interface MapLook {
  readonly names: NameStyle;
  readonly points: (model: MapModel) => Points;
  readonly asked: (model: MapModel) => AskedOnMap | undefined;
  /** Draws what belongs above the points and below the search, such as the path through an approximate index. */
  readonly paintBetween?: (paper: Paper, model: MapModel, fit: Fit) => void;
  /** Draws one of the nearest items at the point 0, 0. */
  readonly paintLit: (paper: Paper, model: MapModel, item: LitItem) => void;
  readonly noteOf: (model: MapModel, position: number) => string;
}

/** The look of a map that shows all replicas of a cluster, or the one that a person has chosen. */
export function lookOfCopies({ store, services }: MapScene): MapLook {
  const shown = () => store.getState().large;
  return {
    names: NAMES_BY_KIND,
    points: (model) => model.pointsOf(shown()),
    asked: (model) => {
      const { question, comparison } = services.store.getState();
      return askedOnMap(model, shown(), { question, comparison, dropped: store.getState().dropped });
    },
    paintBetween: (paper, model, fit) => {
      const { way } = services.store.getState();
      if (way !== undefined && (shown() === "all" || shown() === way.replicaId)) {
        paintSearchPath(paper, model, fit, way);
      }
    },
    paintLit: (paper, model, { position, tone }) => {
      const colour = model.reembedded.has(position) ? REEMBEDDED : tone === "ink" ? undefined : paper.colours.amberText;
      paintNeighbour(paper, model.standingAt(shown(), position), colour);
    },
    noteOf: (model, position) => standingWords(model, "all", position),
  };
}
