import { selectEventsAtRisk } from "../../../../store/timeline/timelineMarks.ts";
import { useView } from "../../../shared/hooks/appContext.ts";

/** Returns a test for an item with the mark "lost": true if its write still awaits the rollback. */
export function useIsAtRisk(): (id: string) => boolean {
  const events = useView(selectEventsAtRisk);
  return (id) => events.some(({ fact }) => fact.kind === "writeLost" && fact.id === id);
}
