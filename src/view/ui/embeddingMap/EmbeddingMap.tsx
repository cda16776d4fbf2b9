/**
 * The embedding map view: similar items are close together, and an item that a replica lacks is a hole in its map.
 * React renders only the containers and text. {@link InteractiveMap} and the minimaps paint the canvases.
 */
import "./map.css";
import { useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { selectLessonProgress } from "../../store/lessonProgress.ts";
import { CompactCluster } from "../compactCluster/CompactCluster.tsx";
import { ClockedSection } from "../controls/ClockedSection.tsx";
import { CloseViewButton } from "../controls/CloseViewButton.tsx";
import { useView } from "../hooks/appContext.ts";
import { useReportViewReady } from "../hooks/useViewReady.ts";
import type { InteractiveMap } from "./interactiveMap.ts";
import { MapFooter } from "./MapFooter.tsx";
import { ClusterMapHeader, LessonMapHeader } from "./MapHeader.tsx";
import { MapList } from "./MapList.tsx";
import { MapSurface } from "./MapSurface.tsx";
import { MapToolbar } from "./MapToolbar.tsx";
import { createReplicaMapRenderer, type MapRenderer } from "./mapRenderer.ts";
import type { MapScene } from "./mapScene.ts";
import { NearestNames } from "./NearestNames.tsx";
import { ReplicaMinimaps } from "./ReplicaMinimaps.tsx";
import { searchFromMap } from "./searchFromMap.ts";
import { useMapScene } from "./useMapScene.ts";

/** Moves close to a lesson's search while two embedding models are in use, so that old and new points can be told apart. */
function ZoomToQuery({
  scene,
  look,
  map,
}: {
  readonly scene: MapScene;
  readonly look: MapRenderer;
  readonly map: InteractiveMap;
}) {
  // Subscribe to the state that the query's position depends on.
  useView((state) => state.question);
  useView((state) => state.comparison);
  useStore(scene.store, (state) => state.version);
  const { x, y } = (scene.model.reembedded.size === 0 ? undefined : look.asked(scene.model)?.cross) ?? {};
  useEffect(() => map.lookAt(x === undefined || y === undefined ? undefined : { x, y }), [map, x, y]);
  return null;
}

function MapScreen({ scene }: { readonly scene: MapScene }) {
  const [map, setMap] = useState<InteractiveMap>();
  const look = useMemo(() => createReplicaMapRenderer(scene), [scene]);
  const showsList = useStore(scene.store, (state) => state.showsList);
  // A lesson has its own explanation of the map.
  const isTold = useView((state) => selectLessonProgress(state) !== undefined);
  const ask = (position: number) => {
    searchFromMap(scene, { kind: "item", position });
    scene.services.store.getState().setPanel("search");
  };
  return (
    <ClockedSection className="map cover" aria-label="Embedding map" data-listed={showsList ? "" : undefined}>
      <div className="compact-bar">
        {isTold ? <CompactCluster /> : <ReplicaMinimaps scene={scene} />}
        {isTold ? null : <CloseViewButton />}
      </div>
      <div className="map-body" data-overlaid={isTold ? "" : undefined}>
        {isTold ? <LessonMapHeader scene={scene} /> : <ClusterMapHeader scene={scene} />}
        <MapSurface
          scene={scene}
          look={look}
          map={map}
          onMap={setMap}
          digits="Keys 1 to 9 select a replica."
          key={String(isTold)}
        />
        <NearestNames scene={scene} isTold={isTold} asked={look.asked} isOwn />
        {isTold && map !== undefined ? <ZoomToQuery scene={scene} look={look} map={map} /> : null}
        {isTold ? null : (
          <>
            <MapToolbar scene={scene} map={map} />
            <MapFooter scene={scene} />
          </>
        )}
        <MapList scene={scene} onAsk={ask} />
      </div>
    </ClockedSection>
  );
}

export default function EmbeddingMap() {
  const scene = useMapScene();
  useReportViewReady(scene !== undefined);
  return scene === undefined ? null : <MapScreen scene={scene} />;
}
