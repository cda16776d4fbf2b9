/** Sends a client search to the sharded cluster whenever the user changes the query. */
import { useEffect, useRef } from "react";
import { searchAllShards } from "../../../../controllers/shardedSearch.ts";
import { canAutoSearch, isStorefrontOpen } from "../../../../controllers/storefront.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

/**
 * The customer `window` also searches when it opens, since earlier results may be stale. The `panel` leaves searching
 * to the window or the `map` while either is open.
 */
export function useSearchOnQueryChange(place: "window" | "map" | "panel"): void {
  const services = useServices();
  const { store } = services;
  const question = useView((state) => state.question);
  const last = useRef(question);
  const isNew = useRef(place === "window");
  useEffect(() => {
    const state = store.getState();
    const asksNow = isNew.current && canAutoSearch(state);
    isNew.current = false;
    if (last.current === question && !asksNow) return;
    last.current = question;
    const isOther = isStorefrontOpen(state) || state.picture === "map";
    if (place !== "panel" || !isOther) void searchAllShards(services, question, asksNow || question.isUsual);
  }, [services, store, question, place]);
}
