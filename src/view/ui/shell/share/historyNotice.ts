/** Tells the user that a stored run may have another history in today's model. */

import { formatClock } from "../../../../base/formatTime.ts";
import type { RunContent } from "../../../../data/link/runContent.ts";
import { compareHistory, describeHistoryChange, type HistoryMatch } from "../../../../data/upgrade/historyMatch.ts";
import type { RunInputs, RunMoment } from "../../../../model/protocol/session.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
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

/** Replays the file in the background, because the open run plays on and may start before the file's end. */
async function compareOlderFile(services: AppServices, inputs: RunInputs, end: RunMoment): Promise<HistoryMatch> {
  return compareHistory(end.hash, end.hash && (await services.computeHashAt(inputs, end)));
}

/** The notice for a file that an older model exported. */
export async function notifyAboutOlderFile(services: AppServices, scenario: LoadedScenario | undefined): Promise<void> {
  if (scenario?.olderEnd === undefined) return;
  const { name, inputs, olderEnd } = scenario;
  const match = await notifyOnError(services, () => compareOlderFile(services, inputs, olderEnd));
  const { notice, notify, notifyUntilDismissed, scenario: openScenario } = services.store.getState();
  if (match === undefined || openScenario !== scenario) return;
  const change = describeHistoryChange(match, true);
  // The readers of an embedded run need no doubt, only a known difference.
  if (change === undefined || (match === "unknown" && isEmbedded(location.search))) return;
  if (notice?.isSticky === true) notifyUntilDismissed(`${notice.text} ${change}`);
  else notify(`Opened “${name}”. ${change}`, notice?.action);
}
