/** Sentences about turning points for screen readers. This code is loaded with the first announcement. */
import { formatClock } from "../../../base/instants.ts";
import type { ClusterEvent } from "../../../model/protocol/events.ts";
import { feedRows, rowWords } from "../../store/feedRows.ts";
import type { ViewState } from "../../store/viewStore.ts";
import { wordContextOf } from "../wordContext.ts";

export { requestNews } from "./ownNews.ts";

/** A sentence for each turning point of the run, the oldest first. */
export function tellTurns(turns: readonly ClusterEvent[], state: () => ViewState): readonly string[] {
  const context = wordContextOf(state);
  return feedRows(turns).map((row) => {
    const words = rowWords(row, context);
    return row.kind !== "losses" ? words : `${words}, at ${formatClock(row.losses[0].at)}`;
  });
}
