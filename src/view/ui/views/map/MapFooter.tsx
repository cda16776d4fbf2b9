/** The embedding map's footer: the legend, layout progress, and how well the map preserves neighbours. */

import type { ReactNode } from "react";
import { useStore } from "zustand";
import type { ReplicaItemState } from "../../../../model/protocol/replication/replicaContents.ts";
import { formatCount, formatPercent } from "../../../store/format.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { ItemStateIcon } from "./ItemStateIcon.tsx";
import { ITEM_STATE_LABELS, STATES_WITH_ICONS } from "./itemStateIcons.ts";
import type { MapScene } from "./mapScene.ts";
import type { ArrangementStatus } from "./mapStore.ts";
import { describeSpaces } from "./paintSpaces.ts";

function describeAccuracy(
  { isColourMap, isArranged, plane, spaces }: MapModel,
  arrangement: ArrangementStatus,
): string {
  if (spaces !== undefined) return "Each model has its own space. A query is similar only to items in the same space.";
  if (isColourMap) return "Left to right: hue, with greys on the left. Top to bottom: light to dark.";
  if (isArranged && arrangement.kind === "arranged")
    return `On average, ${formatPercent(Math.round(arrangement.keptFraction * 100) / 100)} of an item’s five nearest neighbours are among its ten nearest on the map.`;
  if (plane === undefined) return "";
  const [first, second] = plane.varianceFractions;
  const shownVariance = Math.round((first + second) * 1_000) / 1_000;
  return `These two principal components explain ${formatPercent(shownVariance)} of the variance.`;
}

/** The states that the plain drawing explains. The others come and go with every write. */
const PERSISTENT_STATES: readonly ReplicaItemState[] = [
  "unsearchable",
  "missing",
  "outdated",
  "ghost",
  "atRisk",
  "lost",
];

function Legend({ scene }: { readonly scene: MapScene }) {
  const showsProtocolMarks = useViewState((state) => state.showsProtocolMarks);
  const replicas = scene.model.holdings?.replicas ?? [];
  const usedStates = STATES_WITH_ICONS.filter(
    (itemState) =>
      (showsProtocolMarks || PERSISTENT_STATES.includes(itemState)) &&
      replicas.some(({ replicaId }) => scene.model.countOf(replicaId, itemState) > 0),
  );
  // If there are only normal items, no legend is needed.
  if (usedStates.every((itemState) => itemState === "held")) return null;
  return (
    <ul className="gap-4 flex wrap" aria-label="Map legend">
      {usedStates.map((itemState) => (
        <li key={itemState} className="row">
          <ItemStateIcon itemState={itemState} />
          {ITEM_STATE_LABELS[itemState]}
        </li>
      ))}
    </ul>
  );
}

/** Says in words what the frames of the two embedding spaces show. */
export function SpacesNote({ scene }: { readonly scene: MapScene }): ReactNode {
  useStore(scene.store, (state) => state.version);
  if (scene.model.spaces === undefined) return null;
  return <p className="sr-only">The map draws two embedding spaces apart. {describeSpaces(scene.model).join(". ")}.</p>;
}

/** Shows the progress of the neighbour-preserving layout, with a cancel button. */
export function ArrangementProgress({ scene }: { readonly scene: MapScene }) {
  const arrangement = useStore(scene.store, (state) => state.arrangement);
  if (arrangement.kind === "failed") return <p role="status">Could not refine the layout: {arrangement.problem}</p>;
  if (arrangement.kind === "cancelled") return <p role="status">The map is unchanged.</p>;
  if (arrangement.kind !== "working") return null;
  return (
    <div className="row gap-3" role="status">
      Refining the layout…
      <progress
        max={1}
        aria-label="Progress"
        {...(arrangement.progress === 0 ? {} : { value: arrangement.progress })}
      />
      <Button onClick={scene.cancelArranging}>Cancel</Button>
    </div>
  );
}

export function MapFooter({ scene }: { readonly scene: MapScene }) {
  useStore(scene.store, (state) => state.version);
  const arrangement = useStore(scene.store, (state) => state.arrangement);
  const showsProtocolMarks = useViewState((state) => state.showsProtocolMarks);
  const { model } = scene;
  return (
    <div className="map-foot muted" data-over="">
      <p>Each replica has its own map. Select one above to enlarge it.</p>
      <Legend scene={scene} />
      <SpacesNote scene={scene} />
      <ArrangementProgress scene={scene} />
      <p>
        {showsProtocolMarks && model.dimension > 2 && !model.isColourMap
          ? `An embedding has ${formatCount(model.dimension)} dimensions. The map shows two. `
          : ""}
        {describeAccuracy(model, arrangement).replace(" %", "\u00a0%")}
      </p>
    </div>
  );
}
