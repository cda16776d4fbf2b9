/** The large map with its keys, and a text in its place while there is nothing to show. */
import { useEffect, useRef } from "react";
import { useStore } from "zustand";
import { present } from "../../../base/assert.ts";
import { nameOf } from "../../../base/ids.ts";
import { plural } from "../../store/format.ts";
import { useView } from "../appContext.ts";
import { LargeMap } from "./largeMap.ts";
import type { MapLook } from "./mapLook.ts";
import type { MapScene } from "./mapScene.ts";
import type { MapStage } from "./mapStore.ts";

const PAN_KEYS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-0.15, 0],
  ArrowRight: [0.15, 0],
  ArrowUp: [0, -0.15],
  ArrowDown: [0, 0.15],
};

function pressed(map: LargeMap, key: string): boolean {
  const pan = PAN_KEYS[key];
  if (pan !== undefined) map.panBy(...pan);
  else if (key === "+" || key === "=") map.zoomBy(1.5);
  else if (key === "-") map.zoomBy(1 / 1.5);
  else if (key === "0" || key === "Home") map.home();
  else if (key === "Enter") map.chooseMiddle();
  else return false;
  return true;
}

function stageWords(stage: MapStage, isEmpty: boolean): string | undefined {
  switch (stage.kind) {
    case "asking":
      return "Asking what there is to map …";
    case "laying":
      return `Laying out ${plural(stage.items, "item")} …`;
    case "failed":
      return `The map cannot be drawn: ${stage.problem}`;
    case "shown":
      return isEmpty ? "Nothing is stored, so there is nothing to map." : undefined;
  }
}

interface MapSurfaceProps {
  readonly scene: MapScene;
  readonly look: MapLook;
  readonly onMap: (map: LargeMap | undefined) => void;
  readonly map: LargeMap | undefined;
  /** A sentence about the effect of the keys 1 to 9, for screen readers. */
  readonly digits: string;
}

export function MapSurface({ scene, look, map, onMap, digits }: MapSurfaceProps) {
  const surface = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const stage = useStore(scene.store, (state) => state.stage);
  const zoom = useStore(scene.store, (state) => state.zoom);
  const large = useStore(scene.store, (state) => state.large);
  const isDown = useView(({ replicas }) => replicas.some((known) => known.replicaId === large && !known.alive));
  useEffect(() => {
    const made = new LargeMap({
      scene,
      look,
      surface: present(surface.current, "the map's surface"),
      canvas: present(canvas.current, "the map's canvas"),
    });
    onMap(made);
    return () => {
      made.destroy();
      onMap(undefined);
    };
  }, [scene, look, onMap]);
  const words =
    isDown && large !== "all"
      ? `${nameOf(large)} is down: its memory is gone.`
      : stageWords(stage, scene.model.size === 0);
  const onKey = (event: React.KeyboardEvent) => {
    if (map === undefined || event.ctrlKey || event.metaKey || event.altKey || !pressed(map, event.key)) return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <div className="map-large cover">
      <div
        className="map-surface cover"
        ref={surface}
        role="application"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: an application takes every key itself
        tabIndex={0}
        aria-label="Large map"
        aria-description={`Arrow keys move the map, plus and minus zoom, 0 shows all of it, Enter searches from the item in the middle. ${digits} The items are in the list that follows.`}
        onKeyDown={onKey}
      >
        <canvas className="block wide tall" ref={canvas} />
        <span className="map-middle" aria-hidden="true" />
      </div>
      {words === undefined ? null : (
        <div className="map-state cover quiet rows gap-0 to-middle pad-y-4 pad-x-4">
          <p role="status">{words}</p>
          {stage.kind === "laying" ? (
            <progress max={1} value={stage.share} aria-label="Share of the layout that is done" />
          ) : null}
        </div>
      )}
      <p className="only-read" role="status">
        {zoom === 1 ? "" : `Zoomed in ${Math.round(zoom * 10) / 10} times`}
      </p>
    </div>
  );
}
