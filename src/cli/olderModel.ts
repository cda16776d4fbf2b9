/** Tells the user of `sim` or the library that a file from an older model may have another history now. */
import type { Scenario } from "../data/scenarios/scenario.ts";
import { compareHistory, describeHistoryChange } from "../data/scenarios/upgrade/historyMatch.ts";
import type { Report } from "./publicTypes.ts";

export function warnAboutOlderModel({ olderEnd }: Scenario, { runHash }: Report): readonly string[] {
  if (olderEnd === undefined) return [];
  const match = compareHistory(olderEnd.hash, runHash);
  const change = describeHistoryChange(match, true);
  const cause = match === "other" ? " The cause is a correction of the model, or an edit of the file." : "";
  return change === undefined ? [] : [`The file was upgraded. ${change}${cause}`];
}
