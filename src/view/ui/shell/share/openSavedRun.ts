import { capitalize } from "../../../../base/formatText.ts";
import { parseRunDocument } from "../../../../data/link/runDocument.ts";
import { intention } from "../../../controllers/intentions/intention.ts";
import type { StoredRun } from "../../../storage/storedWork.ts";
import { openWithVectors } from "../../files/importVectors/storedVectors.ts";
import { describeStoredHistory, notifyAboutRestoredRun } from "./historyNotice.ts";
import { openRunContent } from "./runContent.ts";

/** Opens a saved run. With `isNew`, undo returns to the previous run. */
export const openSavedRun = intention(async (turn, run: StoredRun, isNew: boolean): Promise<void> => {
  const { notify, notifyInFull } = turn.store.getState();
  const name = run.kind === "named" ? `“${run.name}”` : "the autosave";
  const parsed = parseRunDocument(run.text);
  if (!parsed.ok) {
    if (parsed.missingDataset === undefined) return turn.refuse(`The saved run cannot be opened. ${parsed.problem}`);
    const resume = (): Promise<void> => openSavedRun(turn, run, isNew);
    await openWithVectors(turn, { sourceName: capitalize(name), data: parsed.missingDataset, resume });
    return;
  }
  const opened = await openRunContent(turn, parsed.content, isNew);
  if (!opened?.isOpen) return;
  if (!isNew) return notifyAboutRestoredRun(turn, parsed.content, opened.history);
  const change = describeStoredHistory(parsed.content, opened.history);
  if (change === undefined) notify(`Opened ${name}. Your previous run is kept.`, "undo");
  else notifyInFull(`Opened ${name}. ${change}`, "undo");
});
