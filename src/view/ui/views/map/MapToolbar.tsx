/** The embedding map's zoom and list buttons. */
import { List, Minus, Plus, Scan } from "lucide-react";
import { useStore } from "zustand";
import { IconButton } from "../../shared/controls/IconButton.tsx";
import type { InteractiveMap } from "./interactiveMap.ts";
import type { MapScene } from "./mapScene.ts";

export function MapToolbar({ scene, map }: { readonly scene: MapScene; readonly map: InteractiveMap | undefined }) {
  const showsList = useStore(scene.store, (state) => state.showsList);
  return (
    <div className="map-tools flex gap-0" data-over="">
      <IconButton name="Zoom in" Icon={Plus} onClick={() => map?.zoomBy(1.5)} />
      <IconButton name="Zoom out" Icon={Minus} onClick={() => map?.zoomBy(1 / 1.5)} />
      <IconButton name="Fit to view" Icon={Scan} onClick={() => map?.resetView()} />
      <IconButton
        name="List the items"
        Icon={List}
        aria-pressed={showsList}
        onClick={() => scene.store.setState({ showsList: !showsList })}
      />
    </div>
  );
}
