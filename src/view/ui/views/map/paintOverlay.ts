/** Paints what lies over the main map's points: the search, the marked and hovered items, and all labels. */

import type { Box, Point } from "../../../layout/geometry.ts";
import { arrangeMapLabels } from "../../../layout/search/arrangeMapLabels.ts";
import type { PlacedMapLabel } from "../../../layout/search/mapLabels.ts";
import { itemPositionPx, type MapTransform } from "../../../layout/search/mapLayout.ts";
import { selectSceneItem } from "../../../store/lessons/lessonProgress.ts";
import { selectMarkedResult } from "../../../store/search/searchPanel.ts";
import { BASELINE_RATIO } from "./areaLabels.ts";
import { type MapItemLabel, measureItemLabel, paintCallout, paintItemLabel, paintRing } from "./itemLabels.ts";
import type { MapRenderer } from "./mapRenderer.ts";
import type { MapScene } from "./mapScene.ts";
import { type MapPaintContext, paintCross, paintQueryConnector, paintQueryNeighbours } from "./paintQuery.ts";
import type { HighlightedItem } from "./queryOverlay.ts";

/** The opacity of categories' names beside a search. */
const QUIET_OPACITY = 0.66;

/** Positions are in CSS pixels. */
interface Overlay {
  readonly transform: MapTransform;
  readonly cross: Point | undefined;
  readonly highlights: readonly HighlightedItem[];
  readonly areas: readonly PlacedMapLabel[];
  /** Other texts that lie over the map. */
  readonly occupiedBoxes: readonly Box[];
  /** The start of the dotted line to the cross, if there is one. */
  readonly queryTextEnd: Point | undefined;
}

export function paintOverlay(
  context: MapPaintContext,
  { model, store, services }: MapScene,
  renderer: MapRenderer,
  { transform, cross, highlights, areas, occupiedBoxes, queryTextEnd }: Overlay,
): void {
  const state = services.store.getState();
  const measure = (item: HighlightedItem): MapItemLabel =>
    measureItemLabel(context, item, itemPositionPx(model.coordinates, item.position, transform));
  const neighbours = highlights.map(measure);
  const findNeighbour = (position: number): HighlightedItem | undefined =>
    highlights.find((item) => item.position === position);
  const ringedItems = [selectSceneItem(state) ?? selectMarkedResult(state), state.pointedItem].map((id) => {
    const position = id === undefined ? undefined : model.indexById.get(id);
    if (position === undefined) return undefined;
    return measure(
      findNeighbour(position) ?? {
        position,
        name: model.nameAt(position),
        note: renderer.noteOf(model, position),
        tone: "ink",
      },
    );
  });
  const [marked, hovered] = ringedItems;
  const results = neighbours.filter(({ isUnlabelled }) => isUnlabelled !== true);
  const needsAreas = renderer.names.needsAllNames;
  const labels = arrangeMapLabels(
    { cross, results, marked, hovered, areas, needsAreas },
    { ...context, occupiedBoxes },
  );

  context.canvas.globalAlpha = cross === undefined || needsAreas ? 1 : QUIET_OPACITY;
  for (const { name, x, y, height } of labels.areas)
    renderer.names.paint(context, name, { x, y: y + height * BASELINE_RATIO });
  context.canvas.globalAlpha = 1;
  for (const label of labels.items) paintCallout(context, label);
  if (cross !== undefined) {
    if (queryTextEnd !== undefined)
      paintQueryConnector(context, queryTextEnd, cross, [...labels.areas, ...labels.items.map(({ box }) => box)]);
    paintQueryNeighbours(context, cross, neighbours, (item) => renderer.paintHighlight(context, model, item));
    paintCross(context, cross);
  }
  for (const item of ringedItems.filter((label) => label !== undefined)) {
    const { position } = item;
    paintRing(
      context,
      item,
      findNeighbour(position) ? undefined : model.itemStateAt(store.getState().shownReplica, position),
    );
  }
  for (const label of labels.items) {
    const isRinged = ringedItems.some((item) => item?.position === label.position);
    paintItemLabel(context, label, isRinged);
  }
}
