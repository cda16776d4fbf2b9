/** Opens the run in a scenario file, which may be a lesson or a puzzle. */

import type { ImportedDataset } from "../../../../model/protocol/dataset.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import { playLesson } from "../../../controllers/lessons/lessonPlayback.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import { notifyAboutOlderFile } from "../../files/scenarios/olderFileNotice.ts";
import {
  loadWordVectorsIfNeeded,
  parseScenarioRun,
  type ScenarioOverrides,
} from "../../files/scenarios/scenarioFiles.ts";
import { isEmbedded } from "../../shared/browser/embedUrl.ts";

/** Opens the run in a scenario file, after asking for vectors that it needs. After an error the open run stays. */
export const openScenario = intention(
  async (turn, text: string, name: string, choices: ScenarioOverrides = {}): Promise<void> => {
    const { notify, notifyUntilDismissed } = turn.store.getState();
    await loadWordVectorsIfNeeded(text);
    const result = parseScenarioRun(text, name, choices);
    if (!("problem" in result)) {
      await playLesson(turn, result);
      // Readers of an embedded run cannot fix the file, so do not warn them.
      const isShown = turn.store.getState().scenario === result && !isEmbedded(location.search);
      if (isShown && result.warning !== undefined) notifyUntilDismissed(result.warning);
      return notifyAboutOlderFile(turn, result);
    }
    if (result.requiredDataset === undefined) return notify(result.problem);
    const resume = (data: ImportedDataset) => openScenario(turn, text, name, { ...choices, data });
    await openWithVectors(turn, { sourceName: `“${name}”`, data: result.requiredDataset, resume });
  },
);
