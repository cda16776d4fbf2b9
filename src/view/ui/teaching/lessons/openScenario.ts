/** Opens the run in a scenario file, which may be a lesson or a puzzle. */

import type { ImportedDataset } from "../../../../model/protocol/dataset.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import {
  loadWordVectorsIfNeeded,
  parseScenarioRun,
  type ScenarioOverrides,
} from "../../files/scenarios/scenarioFiles.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { playLesson } from "./lessonPlayback.ts";

/** Opens the run in a scenario file, after asking for vectors that it needs. After an error the open run stays. */
export async function openScenario(
  services: AppServices,
  text: string,
  name: string,
  choices: ScenarioOverrides = {},
): Promise<void> {
  const { notify, notifyUntilDismissed } = services.store.getState();
  await loadWordVectorsIfNeeded(text);
  const found = parseScenarioRun(text, name, choices);
  if (!("problem" in found)) {
    await playLesson(services, found);
    // Readers of an embedded run cannot fix the file, so do not warn them.
    const isShown = services.store.getState().scenario === found && !isEmbedded(location.search);
    return isShown && found.warning !== undefined ? notifyUntilDismissed(found.warning) : undefined;
  }
  if (found.wanted === undefined) return notify(found.problem);
  const goOn = (data: ImportedDataset) => openScenario(services, text, name, { ...choices, data });
  await openWithVectors(services, { by: `“${name}”`, data: found.wanted, goOn });
}
