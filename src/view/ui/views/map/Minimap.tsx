/** One replica's minimap. Missing items are holes large enough to see from the back of a classroom. */

import { type ReactNode, useEffect, useRef } from "react";
import { useStore } from "zustand";
import { assertDefined } from "../../../../base/assert.ts";
import type { ReplicaId } from "../../../../base/ids.ts";
import { fitExtent } from "../../../layout/search/mapLayout.ts";
import { displayName } from "../../../names/shownNames.ts";
import { formatCount } from "../../../store/format.ts";
import { CanvasSurface } from "../../drawing/figures/canvasSurface.ts";
import type { MapModel } from "../../drawing/vectors/mapModel.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { ITEM_STATE_LABELS, STATES_WITH_ICONS } from "./itemStateIcons.ts";
import { describeReplicaGaps } from "./itemStateText.ts";
import { MAP_RESOLUTION, MapCanvas } from "./mapCanvas.ts";
import type { MapScene } from "./mapScene.ts";

const ICON_RADIUS = 3;
const MARGIN_PX = 6;

/** Repaints the minimap on every change until the returned function is called. */
function watchAndPaint(scene: MapScene, replica: ReplicaId, canvas: HTMLCanvasElement): () => void {
  let map: MapCanvas;
  let paintedKey = "";
  const resize = () => {
    const { size, resolution, palette } = surface;
    // Normal items are pale on a small map, so that missing and wrong items stand out.
    map = new MapCanvas(
      canvas,
      { size, resolution, palette: { ...palette, lineStrong: palette.settled } },
      ICON_RADIUS,
    );
    paintedKey = "";
    scene.repaint();
  };
  const paint = (model: MapModel) => {
    const { width, height } = map;
    if (!model.isLaidOut) return false;
    // When the large map moves, the small one stays the same and need not be drawn again.
    const key = model.keyOf(replica);
    if (key === paintedKey) return false;
    paintedKey = key;
    map.paint(model.pointsOf(replica), fitExtent(model.extent, width, height, MARGIN_PX, model.isColourMap), false);
    return false;
  };
  const surface = new CanvasSurface(canvas, resize, { maxPixelRatio: MAP_RESOLUTION });
  resize();
  const stop = scene.listen(paint);
  return () => {
    surface.destroy();
    stop();
  };
}

function describeMinimap(model: MapModel, replicaId: ReplicaId, isAlive: boolean): string {
  if (!isAlive) return `Map of ${displayName(replicaId)}: down`;
  const descriptions = STATES_WITH_ICONS.flatMap((itemState) => {
    const count = model.countOf(replicaId, itemState);
    return count === 0 ? [] : [`${formatCount(count)} ${ITEM_STATE_LABELS[itemState]}`];
  });
  return `Map of ${displayName(replicaId)}: ${descriptions.length === 0 ? "nothing" : descriptions.join(", ")}`;
}

interface MinimapProps {
  readonly scene: MapScene;
  readonly replicaId: ReplicaId;
}

function useMinimapState({ scene, replicaId }: MinimapProps): { readonly alive: boolean; readonly isLarge: boolean } {
  const alive = useViewState(({ replicas }) =>
    replicas.some((replica) => replica.replicaId === replicaId && replica.alive),
  );
  const isLarge = useStore(scene.store, ({ shownReplica }) => shownReplica === replicaId);
  // Makes React render again for each version of the model, from which the numbers of missing items are read.
  useStore(scene.store, (state) => state.version);
  return { alive, isLarge };
}

export function Minimap({ scene, replicaId }: MinimapProps): ReactNode {
  const canvas = useRef<HTMLCanvasElement>(null);
  const { alive, isLarge } = useMinimapState({ scene, replicaId });
  useEffect(
    () => watchAndPaint(scene, replicaId, assertDefined(canvas.current, "a small map's canvas")),
    [scene, replicaId],
  );
  return (
    <canvas
      className="map-small block box"
      ref={canvas}
      role="img"
      aria-label={describeMinimap(scene.model, replicaId, alive)}
      data-alive={alive}
      data-large={isLarge ? "" : undefined}
    />
  );
}

export function MinimapButton({ scene, replicaId }: MinimapProps): ReactNode {
  const { alive, isLarge } = useMinimapState({ scene, replicaId });
  const gapsText = describeReplicaGaps(scene.model, { replicaId, alive });
  return (
    <button
      type="button"
      className="map-small-name text-main"
      aria-pressed={isLarge}
      title="Show this replica on the main map"
      onClick={() => scene.choose(replicaId)}
    >
      <span className="sr-only">{displayName(replicaId)}’s map:</span>{" "}
      <span className={gapsText.includes("lost") ? "lost strong" : undefined}>{gapsText}</span>
    </button>
  );
}
