import { countFailures } from "../../../../model/protocol/requests/requests.ts";
import type { WriteListName } from "../../../store/layout/dialogs.ts";
import { selectFailures } from "../../../store/requests/failedRequests.ts";
import type { ViewState } from "../../../store/viewStore.ts";
import { selectLossFigures } from "../../../store/writes/lostWrites.ts";

/** How many writes each list has to account for, according to the counters. */
export function countListedWrites(state: ViewState): Readonly<Record<WriteListName, number>> {
  const { lost, omittedLate, atRisk } = selectLossFigures(state);
  return { lost: lost + omittedLate + atRisk, failed: countFailures(selectFailures(state, "writes")) };
}
