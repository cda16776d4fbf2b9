/** Sends a client search to the sharded cluster whenever the user submits a query. */
import { useEffect, useRef } from "react";
import { sendSearch } from "../../../../controllers/search.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

/** The `panel` leaves sending to the `map` while that is open. The example query is not the user's, and is not sent. */
export function useSearchOnQueryChange(place: "map" | "panel"): void {
  const services = useServices();
  const query = useView((state) => state.query);
  const last = useRef(query);
  useEffect(() => {
    if (last.current === query) return;
    last.current = query;
    const isResponsible = place === "map" || services.store.getState().picture !== "map";
    if (isResponsible && query.isExample !== true) void sendSearch(services);
  }, [services, query, place]);
}
