/** Ties a `MapScene` to the lifetime of a component. */
import { useEffect, useState } from "react";
import { useServices } from "../../shared/hooks/appContext.ts";
import { MapScene } from "./mapScene.ts";
import { createMapStore } from "./mapStore.ts";

/** Returns undefined on the first render. */
export function useMapScene(): MapScene | undefined {
  const services = useServices();
  const [scene, setScene] = useState<MapScene>();
  useEffect(() => {
    const created = new MapScene(services, createMapStore());
    setScene(created);
    return () => created.close();
  }, [services]);
  return scene;
}
