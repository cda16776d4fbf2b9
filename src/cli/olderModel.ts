/** Tells the user of `sim` or the library that a file from an older model may have another history now. */
import type { Scenario } from "../data/scenarios/scenario.ts";
import { compareHistory, describeHistoryChange } from "../data/upgrade/historyMatch.ts";
import type { Report } from "./publicTypes.ts";

export function warnAboutOlderModel({ olderEnd }: Scenario, { runHash }: Report): readonly string[] {
  if (olderEnd === undefined) return [];
  const change = describeHistoryChange(compareHistory(olderEnd.hash, runHash), true);
  return change === undefined ? [] : [`The file was upgraded. ${change}`];
}
