import { intention } from "../../../controllers/intentions/intention.ts";
import type { StoredRunSummary } from "../../../storage/storedRun.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import { describeStoredHistory, notifyAboutRestoredRun } from "./historyNotice.ts";
import { openRunContent } from "./runContent.ts";
import { MissingVectorsError, type RunSaver } from "./runSaver.ts";

/** Opens a saved run. With `isNew`, it gets a new autosave and undo returns to the previous run. */
export const openSavedRun = intention(
  async (turn, saver: RunSaver, { id, name }: Pick<StoredRunSummary, "id" | "name">, isNew: boolean): Promise<void> => {
    const { notify, notifyInFull } = turn.store.getState();
    try {
      const content = await saver.load(id);
      if (isNew) await saver.autosave();
      const opened = await saver.withAutosavePaused(async () => {
        if (isNew) await saver.renew();
        const openedRun = await openRunContent(turn, content, isNew);
        // The stored run must not be overwritten by the autosave of the run that stays open.
        if (!openedRun?.isOpen && !isNew) await saver.renew();
        return openedRun;
      });
      if (!opened?.isOpen) return;
      const { history } = opened;
      if (!isNew) return notifyAboutRestoredRun(turn, content, history);
      const change = describeStoredHistory(content, history);
      if (change === undefined) notify(`Opened “${name}”. Your previous run was saved.`, "undo");
      else notifyInFull(`Opened “${name}”. ${change}`, "undo");
    } catch (error) {
      if (!(error instanceof MissingVectorsError)) throw error;
      const resume = (): Promise<void> => openSavedRun(turn, saver, { id, name }, isNew);
      const isOpened = await openWithVectors(turn, { sourceName: `“${name}”`, data: error.requiredDataset, resume });
      // The stored run must not be overwritten either while a dialog asks for its vectors.
      if (!isOpened && !isNew) await saver.renew();
    }
  },
);
