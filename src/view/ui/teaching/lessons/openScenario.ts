/** Opens the run in a scenario file, which may be a lesson or a puzzle. */

import type { RunContent } from "../../../../data/link/runContent.ts";
import type { ImportedDataset } from "../../../../model/protocol/dataset.ts";
import { type Intention, intention } from "../../../controllers/intentions/intention.ts";
import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import { notifyAboutOlderFile } from "../../files/scenarios/olderFileNotice.ts";
import {
  loadWordVectorsIfNeeded,
  parseScenarioRun,
  type ScenarioOverrides,
} from "../../files/scenarios/scenarioFiles.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

interface OpenOptions extends ScenarioOverrides {
  /** Opens the content of a link. Without it, a file from Share plays like any scenario. */
  readonly openSharedRun?: Intention<[content: RunContent, isNew: boolean], boolean>;
}

/** Resolves to the scenario, unless the file opens like a link, has an error or needs vectors first. */
const openInTurn = intention(async (turn, text: string, name: string, choices: OpenOptions) => {
  const { notify, notifyUntilDismissed } = turn.store.getState();
  await loadWordVectorsIfNeeded(text);
  const result = parseScenarioRun(text, name, choices);
  if ("problem" in result) {
    const resume = (data: ImportedDataset) => openScenario(turn, text, name, { ...choices, data });
    if (result.requiredDataset === undefined) notify(result.problem);
    else await openWithVectors(turn, { sourceName: `“${name}”`, data: result.requiredDataset, resume });
    return undefined;
  }
  if (result.shared && choices.openSharedRun) return void (await choices.openSharedRun(turn, result.shared, true));
  await playLesson(turn, result);
  // Readers of an embedded run cannot fix the file, so do not warn them.
  const isShown = turn.store.getState().scenario === result && !isEmbedded(location.search);
  if (isShown && result.warning !== undefined) notifyUntilDismissed(result.warning);
  return result;
});

/** Opens the run in a scenario file, after asking for vectors that it needs. After an error the open run stays. */
export async function openScenario(
  services: AppServices,
  text: string,
  name: string,
  choices: OpenOptions = {},
): Promise<void> {
  // The comparison replays the whole file, so it must not hold up the run or the next action.
  await notifyAboutOlderFile(services, await openInTurn(services, text, name, choices));
}
