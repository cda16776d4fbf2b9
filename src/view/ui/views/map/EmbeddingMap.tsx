/**
 * The embedding map view: similar items are close together, and an item that a replica lacks is a hole in its map.
 * React renders only the containers and text. {@link InteractiveMap} and the minimaps paint the canvases.
 */

import type { ReplicaPair } from "../../../../model/protocol/search/searchComparison.ts";
import { findDisagreeingReplicas } from "../../../store/search/searchPair.ts";
import { Button } from "../../shared/controls/Button.tsx";
import { useReplicaIds } from "../../shared/hooks/useReplicaIds.ts";
import { SearchPair } from "./SearchPair.tsx";
import "./map.css";
import { Columns2 } from "lucide-react";
import { type ReactNode, useMemo, useState } from "react";
import { useStore } from "zustand";
import { selectLessonProgress, selectScenePair } from "../../../store/lessons/lessonProgress.ts";
import { ClockedSection } from "../../shared/controls/ClockedSection.tsx";
import { CloseViewButton } from "../../shared/controls/CloseViewButton.tsx";
import { useServices, useViewState } from "../../shared/hooks/appContext.ts";
import { useReportViewReady } from "../../shared/hooks/useViewReady.ts";
import { CompactCluster } from "../parts/compactCluster/CompactCluster.tsx";
import type { InteractiveMap } from "./interactiveMap.ts";
import { MapFooter } from "./MapFooter.tsx";
import { ClusterMapHeader, LessonMapHeader } from "./MapHeader.tsx";
import { MapList } from "./MapList.tsx";
import { MapSurface } from "./MapSurface.tsx";
import { MapToolbar } from "./MapToolbar.tsx";
import { createReplicaMapRenderer } from "./mapRenderer.ts";
import type { MapScene } from "./mapScene.ts";
import { NearestNames } from "./NearestNames.tsx";
import { ReplicaMinimaps } from "./ReplicaMinimaps.tsx";
import { searchFromMap } from "./searchFromMap.ts";
import { useMapScene } from "./useMapScene.ts";

interface MapProps {
  readonly scene: MapScene;
  /** True in a lesson, which has its own explanation of the map. */
  readonly isLesson: boolean;
}

function SingleMap({ scene, isLesson }: MapProps): ReactNode {
  const [map, setMap] = useState<InteractiveMap>();
  const renderer = useMemo(() => createReplicaMapRenderer(scene), [scene]);
  useReportViewReady(true);
  const searchAt = (position: number) => {
    searchFromMap(scene, { kind: "item", position });
    scene.services.store.getState().showSearch();
  };
  return (
    <div className="map-body" data-overlaid={isLesson ? "" : undefined}>
      {isLesson ? <LessonMapHeader scene={scene} /> : <ClusterMapHeader scene={scene} />}
      <MapSurface
        scene={scene}
        renderer={renderer}
        map={map}
        onMap={setMap}
        shortcutHint="Keys 1 to 9 select a replica."
        key={String(isLesson)}
      />
      <NearestNames scene={scene} isInLesson={isLesson} getOverlay={renderer.getOverlay} isUserSearch />
      {isLesson ? null : (
        <>
          <MapToolbar scene={scene} map={map} />
          <MapFooter scene={scene} />
        </>
      )}
      <MapList scene={scene} onAsk={searchAt} />
    </div>
  );
}

/** Switches between one map and the searches of two replicas. It starts with two that disagree, if there are any. */
function PairButton({ isPressed }: { readonly isPressed: boolean }): ReactNode {
  const { store } = useServices();
  const [first, second] = useReplicaIds();
  if (first === undefined || second === undefined) return null;
  const toggle = (): void => {
    const { comparison, mapReplica, chooseMapPair } = store.getState();
    const pair: ReplicaPair = [first, mapReplica === undefined || mapReplica === first ? second : mapReplica];
    chooseMapPair(isPressed ? undefined : ((comparison && findDisagreeingReplicas(comparison)) ?? pair));
  };
  return (
    <Button className="map-pair-button inverts" title="Compare replicas" aria-pressed={isPressed} onClick={toggle}>
      <Columns2 size={18} aria-hidden="true" />
      <span>Compare replicas</span>
    </Button>
  );
}

function MapScreen({ scene }: { readonly scene: MapScene }): ReactNode {
  const showsList = useStore(scene.store, (state) => state.showsList);
  const isLesson = useViewState((state) => selectLessonProgress(state) !== undefined);
  const wantedPair = useViewState((state) => (isLesson ? selectScenePair(state) : state.mapPair));
  const ids = useReplicaIds();
  const pair = wantedPair?.every((id) => ids.includes(id)) ? wantedPair : undefined;
  return (
    <ClockedSection className="map fill-parent" aria-label="Embedding map" data-listed={showsList ? "" : undefined}>
      {isLesson && pair !== undefined ? null : (
        <div className="compact-bar">
          {isLesson || pair !== undefined ? <CompactCluster /> : <ReplicaMinimaps scene={scene} />}
          {isLesson ? null : (
            <>
              <PairButton isPressed={pair !== undefined} />
              <CloseViewButton />
            </>
          )}
        </div>
      )}
      {pair === undefined ? (
        <SingleMap scene={scene} isLesson={isLesson} />
      ) : (
        <SearchPair scene={scene} pair={pair} isLesson={isLesson} />
      )}
    </ClockedSection>
  );
}

export default function EmbeddingMap(): ReactNode {
  const scene = useMapScene();
  return scene === undefined ? null : <MapScreen scene={scene} />;
}
