/** The shared objects of all maps, as long as the view is on the page. */
import { useEffect, useState } from "react";
import { useServices } from "../appContext.ts";
import { MapScene } from "./mapScene.ts";
import { createMapStore } from "./mapStore.ts";

/** Creates the objects that all maps on the page share, and closes them together with the view. */
export function useMapScene(): MapScene | undefined {
  const services = useServices();
  const [scene, setScene] = useState<MapScene>();
  useEffect(() => {
    const made = new MapScene(services, createMapStore());
    setScene(made);
    return () => made.close();
  }, [services]);
  return scene;
}
