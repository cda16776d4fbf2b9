/** Sends a client search to the sharded cluster whenever the user submits a query. */
import { useEffect, useRef } from "react";
import { sendSearch } from "../../../../controllers/sendSearch.ts";
import { useServices, useView } from "../../../shared/hooks/appContext.ts";

/** The `panel` leaves sending to the `map` while that is open. The example query is not the user's, and is not sent. */
export function useSearchOnQueryChange(place: "map" | "panel"): void {
  const services = useServices();
  const question = useView((state) => state.question);
  const last = useRef(question);
  useEffect(() => {
    if (last.current === question) return;
    last.current = question;
    const isResponsible = place === "map" || services.store.getState().picture !== "map";
    if (isResponsible && question.isUsual !== true) void sendSearch(services, question);
  }, [services, question, place]);
}
