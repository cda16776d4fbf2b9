import type { Micros } from "../../../base/units.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { selectStoryHistory } from "../storyHistory.ts";

/** For each item that has lost an acknowledged write before the playhead, the time of its last loss. */
export function findLossTimes(
  state: Pick<ViewState, "eventFeed" | "extent" | "reportedAtRisk">,
): ReadonlyMap<string, Micros> {
  const idsAtRisk = new Set(state.reportedAtRisk);
  return new Map(
    selectStoryHistory(state).events.flatMap(({ at, fact }) =>
      fact.kind === "writeLost" && !idsAtRisk.has(fact.requestId) ? [[fact.id, at] as const] : [],
    ),
  );
}
