/** Screen reader announcements for key events. This module is loaded when the first one is needed. */
import { formatClock } from "../../../../base/formatTime.ts";
import type { ClusterEvent } from "../../../../model/protocol/events/events.ts";
import { buildFeedRows, describeFeedRow } from "../../../narration/events/feedRows.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { createNarrationContext } from "../../shared/hooks/narrationContext.ts";

export { describeFinishedRequests } from "./requestAnnouncements.ts";

/** Returns the sentences in chronological order. */
export function describeKeyEvents(keyEvents: readonly ClusterEvent[], state: () => ViewState): readonly string[] {
  const context = createNarrationContext(state);
  return buildFeedRows(keyEvents).map((row) => {
    const text = describeFeedRow(row, context);
    return row.kind !== "losses" ? text : `${text}, at ${formatClock(row.losses[0].at)}`;
  });
}
