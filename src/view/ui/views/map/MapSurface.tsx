/** Hosts the main map's canvas and keyboard controls, and shows a status message while there is nothing to draw. */

import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { assertDefined } from "../../../../base/assert.ts";
import { plural } from "../../../../base/formatText.ts";
import { displayName } from "../../../names/shownNames.ts";
import { selectMarkedResult } from "../../../store/search/searchPanel.ts";
import { PHONE_VIEWPORT } from "../../shared/browser/breakpoints.ts";
import { useViewState } from "../../shared/hooks/appContext.ts";
import { InteractiveMap } from "./interactiveMap.ts";
import type { MapRenderer } from "./mapRenderer.ts";
import type { MapScene } from "./mapScene.ts";
import type { MapLoadStatus } from "./mapStore.ts";

const PAN_KEYS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-0.15, 0],
  ArrowRight: [0.15, 0],
  ArrowUp: [0, -0.15],
  ArrowDown: [0, 0.15],
};

function handleKey(map: InteractiveMap, key: string): boolean {
  const pan = PAN_KEYS[key];
  if (pan !== undefined) map.panBy(...pan);
  else if (key === "+" || key === "=") map.zoomBy(1.5);
  else if (key === "-") map.zoomBy(1 / 1.5);
  else if (key === "0" || key === "Home") map.resetView();
  else if (key === "Enter") map.chooseMiddle();
  else return false;
  return true;
}

export function describeMapStatus(stage: MapLoadStatus, isEmpty: boolean): string | undefined {
  switch (stage.kind) {
    case "asking":
      return "Loading items…";
    case "layingOut":
      return `Laying out ${plural(stage.itemCount, "item")}…`;
    case "failed":
      return `The map cannot be drawn: ${stage.problem}`;
    case "shown":
      return isEmpty ? "Nothing is stored, so there is nothing to map." : undefined;
  }
}

interface MapSurfaceProps {
  readonly scene: MapScene;
  readonly renderer: MapRenderer;
  readonly onMap: (map: InteractiveMap | undefined) => void;
  readonly map: InteractiveMap | undefined;
  /** A sentence about the effect of the keys 1 to 9, for screen readers. */
  readonly shortcutHint: string;
}

export function MapSurface({ scene, renderer, map, onMap, shortcutHint }: MapSurfaceProps) {
  const surface = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const stage = useStore(scene.store, (state) => state.loadStatus);
  const zoom = useStore(scene.store, (state) => state.zoom);
  const shownReplica = useStore(scene.store, (state) => state.shownReplica);
  const isDown = useViewState(({ replicas }) =>
    replicas.some((candidate) => candidate.replicaId === shownReplica && !candidate.alive),
  );
  useEffect(() => {
    const created = new InteractiveMap({
      scene,
      renderer,
      surface: assertDefined(surface.current, "the map's surface"),
      canvas: assertDefined(canvas.current, "the map's canvas"),
    });
    onMap(created);
    return () => {
      created.destroy();
      onMap(undefined);
    };
  }, [scene, renderer, onMap]);
  const mark = useViewState((state) => (selectMarkedResult(state) === undefined ? undefined : state.mapMark));
  // A newly marked result may be outside a zoomed map, or outside a phone's screen.
  useEffect(() => {
    if (mark === undefined || map === undefined) return;
    map.resetView();
    if (!matchMedia(PHONE_VIEWPORT).matches) return;
    requestAnimationFrame(() => surface.current?.scrollIntoView({ block: "nearest" }));
  }, [map, mark]);
  const text =
    isDown && shownReplica !== "all"
      ? `${displayName(shownReplica)} is down, so it has nothing in memory.`
      : describeMapStatus(stage, scene.model.size === 0);
  const onKey = (event: React.KeyboardEvent) => {
    if (map === undefined || event.ctrlKey || event.metaKey || event.altKey || !handleKey(map, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div className="map-large fill-parent">
      <div
        className="map-surface fill-parent"
        ref={surface}
        role="application"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: an application takes every key itself
        tabIndex={0}
        aria-label="Main map"
        aria-description={`Arrow keys pan, plus and minus zoom, 0 fits the map to the view, and Enter searches from the item in the centre. ${shortcutHint} The items are listed after the map.`}
        onKeyDown={onKey}
      >
        <canvas className="block full-width full-height" ref={canvas} />
        <span className="map-middle" aria-hidden="true" />
      </div>
      {text === undefined ? null : (
        <div className="map-state fill-parent muted stack gap-0 text-centre pad-y-4 pad-x-4">
          <p role="status">{text}</p>
          {stage.kind === "layingOut" ? <progress max={1} value={stage.progress} aria-label="Layout progress" /> : null}
        </div>
      )}
      <p className="sr-only" role="status">
        {zoom === 1 ? "" : `Zoomed in ${Math.round(zoom * 10) / 10} times`}
      </p>
    </div>
  );
}
