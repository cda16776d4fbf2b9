import { notifyOnError } from "../../../controllers/notifyOnError.ts";
import type { StoredRunSummary } from "../../../storage/storedRun.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";
import { describeStoredHistory, notifyAboutRestoredRun } from "./historyNotice.ts";
import { openRunContent } from "./runContent.ts";
import { MissingVectorsError, type RunSaver } from "./runSaver.ts";

/** Opens a saved run. With `isNew`, it gets a new autosave and undo returns to the previous run. */
export async function openSavedRun(
  services: AppServices,
  saver: RunSaver,
  { id, name }: Pick<StoredRunSummary, "id" | "name">,
  isNew: boolean,
): Promise<void> {
  const { notify, notifyInFull } = services.store.getState();
  try {
    const content = await saver.load(id);
    if (isNew) await saver.autosave();
    const { isOpen, history } = await saver.withAutosavePaused(async () => {
      if (isNew) await saver.renew();
      const openedRun = await openRunContent(services, content, isNew);
      // The stored run must not be overwritten by the autosave of the run that stays open.
      if (!openedRun.isOpen && !isNew) await saver.renew();
      return openedRun;
    });
    if (!isOpen) return;
    if (!isNew) return notifyAboutRestoredRun(services, content, history);
    const change = describeStoredHistory(content, history);
    if (change === undefined) notify(`Opened “${name}”. Your previous run was saved.`, "undo");
    else notifyInFull(`Opened “${name}”. ${change}`, "undo");
  } catch (error) {
    if (!(error instanceof MissingVectorsError)) throw error;
    const resume = async () => {
      await notifyOnError(services, () => openSavedRun(services, saver, { id, name }, isNew));
    };
    const isOpened = await openWithVectors(services, { sourceName: `“${name}”`, data: error.requiredDataset, resume });
    // The stored run must not be overwritten either while a dialog asks for its vectors.
    if (!isOpened && !isNew) await saver.renew();
  }
}
