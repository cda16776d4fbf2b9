/** Keeps track of the suggested lecture that Next lesson follows. The browser's history entry has it for a reload. */
import { readEntryField, writeEntry } from "../../../storage/historyEntry.ts";
import type { AppServices } from "../../shared/hooks/appContext.ts";

const ENTRY_KEY = "replicascope-followed-lecture";

/** Undefined returns to the order of the catalog. Choosing a lecture, even the same one, restarts the timetable's clock. */
export function followLecture({ store }: AppServices, name: string | undefined): void {
  if (name === undefined && store.getState().followedLecture === undefined) return;
  store.getState().followLecture(name);
  writeEntry({ [ENTRY_KEY]: name });
}

export function restoreFollowedLecture(services: AppServices): void {
  const name = readEntryField(ENTRY_KEY);
  if (typeof name === "string") followLecture(services, name);
}
