/** The map of a cluster. React renders containers and texts; {@link LargeMap} and the small maps draw. */
import "./map.css";
import { useEffect, useMemo, useState } from "react";
import { useStore } from "zustand";
import { playOf } from "../../store/course.ts";
import { useView } from "../appContext.ts";
import { usePictureStands } from "../awaitedPicture.ts";
import { askFrom } from "./askFromMap.ts";
import type { LargeMap } from "./largeMap.ts";
import { MapFoot } from "./MapFoot.tsx";
import { MapList } from "./MapList.tsx";
import { MapServers } from "./MapServers.tsx";
import { MapSurface } from "./MapSurface.tsx";
import { MapTools } from "./MapTools.tsx";
import { LessonMapWords, MapWords } from "./MapWords.tsx";
import { lookOfCopies, type MapLook } from "./mapLook.ts";
import type { MapScene } from "./mapScene.ts";
import { NearestNames } from "./NearestNames.tsx";
import { useMapScene } from "./useMapScene.ts";

/** Moves close to a lesson's search while two embedding models are in use, so that old and new points can be told apart. */
function CloseLook({ scene, look, map }: { readonly scene: MapScene; readonly look: MapLook; readonly map: LargeMap }) {
  // The place of the search depends on these values.
  useView((state) => state.question);
  useView((state) => state.comparison);
  useStore(scene.store, (state) => state.version);
  const { x, y } = (scene.model.reembedded.size === 0 ? undefined : look.asked(scene.model)?.cross) ?? {};
  useEffect(() => map.lookAt(x === undefined || y === undefined ? undefined : { x, y }), [map, x, y]);
  return null;
}

function MapScreen({ scene }: { readonly scene: MapScene }) {
  const [map, setMap] = useState<LargeMap>();
  const look = useMemo(() => lookOfCopies(scene), [scene]);
  const showsList = useStore(scene.store, (state) => state.showsList);
  // A lesson has its own explanation of the map.
  const isTold = useView((state) => playOf(state) !== undefined);
  const ask = (position: number) => {
    askFrom(scene, { kind: "item", position });
    scene.services.store.getState().setPanel("search");
  };
  return (
    <section className="map cover" aria-label="Map of what the replicas hold" data-listed={showsList ? "" : undefined}>
      {isTold ? <LessonMapWords scene={scene} /> : <MapWords scene={scene} />}
      <MapSurface
        scene={scene}
        look={look}
        map={map}
        onMap={setMap}
        digits="1 to 9 choose a server."
        key={String(isTold)}
      />
      <NearestNames scene={scene} isTold={isTold} asked={look.asked} isOwn />
      {isTold && map !== undefined ? <CloseLook scene={scene} look={look} map={map} /> : null}
      {isTold ? null : (
        <>
          <MapTools scene={scene} map={map} />
          <MapServers scene={scene} />
          <MapFoot scene={scene} />
        </>
      )}
      <MapList scene={scene} onAsk={ask} />
    </section>
  );
}

export default function MapPicture() {
  const scene = useMapScene();
  usePictureStands(scene !== undefined);
  return scene === undefined ? null : <MapScreen scene={scene} />;
}
