/** Tells the user that a link or a saved run may have another history in today's model. */

import { formatClock } from "../../../../base/formatTime.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { describeHistoryChange, type HistoryMatch } from "../../../../data/scenarios/upgrade/historyMatch.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

/** Undefined if there is no reason to doubt the history of a link or a saved run. */
export function describeStoredHistory(content: RunContent, match: HistoryMatch): string | undefined {
  return describeHistoryChange(match, content.isFromOlderModel === true);
}

/** The notice for a link. A puzzle explains itself, so it has a notice only if its history has changed. */
export function describeSharedRun(content: RunContent, match: HistoryMatch): string | undefined {
  if (content.puzzle !== undefined && match !== "other") return undefined;
  const verdict = match === "same" ? "It matches the original exactly." : describeStoredHistory(content, match);
  return [`Opened a shared run at ${formatClock(content.moment.at)}.`, verdict].join(" ").trimEnd();
}

/** The notice for the tab's autosave, which normally reopens without one. */
export function notifyAboutRestoredRun({ store }: AppServices, content: RunContent, match: HistoryMatch): void {
  const change = describeStoredHistory(content, match);
  if (change !== undefined) store.getState().notify(`Your previous run is open again. ${change}`);
}
