/** Tells the user that a file from an older model may have another history now. */

import {
  compareHistory,
  describeHistoryChange,
  type HistoryMatch,
} from "../../../../data/scenarios/upgrade/historyMatch.ts";
import type { RunInputs, RunMoment } from "../../../../model/protocol/session.ts";
import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { LoadedScenario } from "../../../store/lessons/lessonState.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

/** Replays the file in the background, because the open run plays on and may start before the file's end. */
async function compareOlderFile(services: AppServices, inputs: RunInputs, end: RunMoment): Promise<HistoryMatch> {
  return compareHistory(end.hash, end.hash && (await services.computeHashAt(inputs, end)));
}

export async function notifyAboutOlderFile(services: AppServices, scenario: LoadedScenario | undefined): Promise<void> {
  if (scenario?.olderEnd === undefined) return;
  const { name, inputs, olderEnd } = scenario;
  const match = await notifyOnError(services, () => compareOlderFile(services, inputs, olderEnd));
  const { notice, notifyInFull, notifyUntilDismissed, scenario: openScenario } = services.store.getState();
  if (match === undefined || openScenario !== scenario) return;
  const change = describeHistoryChange(match, true);
  // Students in a lesson and the readers of an embedded run are told only of a known difference.
  const isForReaders = scenario.lesson !== undefined || isEmbedded(location.search);
  if (change === undefined || (match === "unknown" && isForReaders)) return;
  if (notice?.isSticky === true) notifyUntilDismissed(`${notice.text} ${change}`);
  else notifyInFull(`Opened “${name}”. ${change}`, notice?.action);
}
